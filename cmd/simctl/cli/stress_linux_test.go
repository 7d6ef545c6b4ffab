//go:build amd64 || arm64

package cli_test

import (
	"encoding/json"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

func TestStressRefusesBadFlags(t *testing.T) {
	for args, want := range map[string]string{
		"-cover":                 "-cover of go test",
		"-count 0":               "at least 1",
		"-shuffle yes":           "on, off or a number",
		"-skip (":                "--skip: ",
		"-json --json":           "omit one",
		"--env =1":               "NAME=VALUE",
		"-args -test.cpu=2":      "before -args",
		". -j 0":                 "want 1 to 1024",
		". --for 0s":             "positive duration",
		". --timeout 0s":         "positive duration",
		". --stall -1s":          "want 0s to 1h",
		". --stall-at store.go":  "a file and a line number",
		". --run (":              "--run: ",
		". --run A|B/c":          "in parentheses",
		". --seed 1 --seeds 1-2": "omit --seeds",
		". --locale C":           "add --with postgres",
		"--prints off":           "want free or stall",
		"--schedule 0123abcd":    "needs --seed",
		"--seed 1 --schedule x":  "8 hexadecimal digits",
		". --tier real":          "want auto, guest or native",
		"--tier native --late 0": "omit --late",
		". --debug":              "needs --seed",
	} {
		if r := on(t, strings.Fields("stress "+args)...); r.code != 2 || !strings.Contains(r.stderr, want) {
			t.Errorf("stress %s: exit code %d and %q, want 2 and %q", args, r.code, r.stderr, want)
		}
	}
}

// stressed finds a bug, and returns the arguments and the trace hash of its replay.
func stressed(t *testing.T) (in *invocation, replay []string, hash string) {
	t.Helper()
	sweep.Only(t)
	dir, err := filepath.Abs("../internal/stress/testdata")
	if err != nil {
		t.Fatal(err)
	}
	in = &invocation{t: t, dir: dir, real: true}
	r := in.run("stress", "./bugs", "--run", "BugOverdraft", "--json")
	var report struct {
		Version int
		Tests   []struct {
			Failures []struct{ Example struct{ Replay, Hash string } }
		}
	}
	if err := json.Unmarshal([]byte(r.stdout), &report); err != nil || r.code != 1 || report.Version != 1 {
		t.Fatalf("exit code %d, %v\n%s%s", r.code, err, r.stdout, r.stderr)
	}
	e := report.Tests[0].Failures[0].Example
	return in, strings.Fields(strings.ReplaceAll(e.Replay, "'", ""))[1:], e.Hash
}

func TestSweepStressPrintsAnExactReplay(t *testing.T) {
	in, replay, hash := stressed(t)
	if r := in.run(replay...); r.code != 1 || !strings.Contains(r.stdout, "trace hash: "+hash) {
		t.Errorf("%v: exit code %d, want 1 and the hash %s\n%s%s", replay, r.code, hash, r.stdout, r.stderr)
	}
}

func TestSweepStressIsInconclusiveWithoutASupportedTest(t *testing.T) {
	in, _, _ := stressed(t)
	for pattern, want := range map[string]struct {
		code    int
		verdict string
	}{
		"Skips":                    {3, "INCONCLUSIVE, 1 of 1 test skipped"},
		"TakesLong|Skips":          {3, "INCONCLUSIVE, 1 of 2 tests unsupported"},
		"TakesLong|Skips|PassMain": {3, "pass --accept unjudged-test"},
		"TakesLong|Skips|PassMain --accept unjudged-test": {0, "PASS (2 tests not judged), 1 of 3 tests passed"},
		"HiddenWait|Skips|PassMain":                       {3, "INCONCLUSIVE, 1 of 3 tests passed, 1 inconclusive"},
	} {
		r := in.run(strings.Fields("stress ./features --real-machine --seeds 1-2 --timeout 1m --run " + pattern)...)
		if r.code != want.code || !strings.Contains(r.stdout, want.verdict) || !strings.Contains(r.stdout, "skipped: TestSkips") {
			t.Errorf("%s: exit code %d, want %v and the skipped test\n%s%s", pattern, r.code, want, r.stdout, r.stderr)
		}
	}
	if r := in.run("stress", "./features", "--run", "Skips", "--seed", "1"); r.code != 3 {
		t.Errorf("one run that is skipped: exit code %d, want 3\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestSweepStressReplaysUnderDelve(t *testing.T) {
	sweep.Only(t)
	needs(t, "dlv")
	in, replay, hash := stressed(t)
	cmd := exec.Command(simctlPath, append(replay, "--debug")...)
	cmd.Dir, cmd.Stdin = in.dir, strings.NewReader("break check_test.go:29\ncontinue\ncontinue\nexit\n")
	out, _ := cmd.CombinedOutput() // the test fails
	if !regexp.MustCompile(`(?s)TestBugOverdraft\(\).*check_test.go:29 \(hits.*trace hash: ` + hash).Match(out) {
		t.Errorf("want a stop in the test, one at line 29, and the hash %s:\n%s", hash, out)
	}
}

func TestSweepStressComparesTheSchedule(t *testing.T) {
	in, replay, _ := stressed(t)
	if r := in.run(replay...); !strings.Contains(r.stdout, "schedule: the same") {
		t.Errorf("%v: want the same schedule\n%s%s", replay, r.stdout, r.stderr)
	}
	if r := in.run(append(replay, "--stall-at", "none")...); r.code != 0 || !strings.Contains(r.stdout, "schedule: differs") {
		t.Errorf("without the stall: exit code %d, want 0 and another schedule\n%s%s", r.code, r.stdout, r.stderr)
	}
}

func TestSweepStressKeepsEarlierReplays(t *testing.T) {
	in, _, _ := stressed(t)
	replay := strings.Fields("stress ./bugs --run ^TestBugOverdraft$ --seed 23 --stall-at bugs.overdraft.func1+5 --stall 0s")
	const hash = "10504e976637c7b0" // both are from a release without --prints
	r := in.run(replay...)
	if r.code != 1 || !strings.Contains(r.stdout, hash) {
		t.Errorf("exit code %d, want 1 and the hash %s\n%s%s", r.code, hash, r.stdout, r.stderr)
	}
	if r := in.run(append(replay, "--prints", "free")...); r.code > 1 || strings.Contains(r.stdout, hash) {
		t.Errorf("with free prints: exit code %d, want another run\n%s%s", r.code, r.stdout, r.stderr)
	}
}
