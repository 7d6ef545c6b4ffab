package maelstrom_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
)

// bad is an echo server in Go, or one that speaks the lockstep protocol itself, with a defect.
func bad(defect string) solution {
	return solution{challenge: "1", bin: "testdata/maelstrom/bad", flags: "--time-limit 1", args: []string{defect}}
}

func badLockstep(defect, file string) solution {
	return solution{challenge: "1", bin: "testdata/maelstrom/bad/lockstep.sh", flags: "--time-limit 1 --lockstep", args: []string{defect, file}}
}

func TestBadProgramsGetASentenceAndTheirLog(t *testing.T) {
	needs(t, "bash")
	const log = "The last log lines of n0:\n  starting\n"
	for defect, want := range map[string]string{
		"silent":         "n0 did not answer init with init_ok within 10s",
		"print":          "n0 printed a line that is not JSON (logs belong on standard error): got an echo",
		"exit":           "n0: bad exited with status 3",
		"panic":          "n0: assignment to entry in nil map",
		"storm":          "n0 is in a message storm",
		"stranger":       `n0 sent a message to "n7"`,
		"extra key":      `it has the key "debug", which Maelstrom does not allow in echo_ok`,
		"no in_reply_to": "without in_reply_to",
	} {
		t.Run(defect, func(t *testing.T) { bad(defect).fails(t, false, want, log) })
	}
	badLockstep("", "").passes(t, 1, 1)
	badLockstep("exit", "").fails(t, false, "ended unexpectedly: exit status 3", "handling an echo")
}

func TestSweepProgramsWithoutEndAreStopped(t *testing.T) {
	sweep.Only(t)
	needs(t, "bash")
	bad("long line").fails(t, false, "printed a line of more than 16 MiB", "handling an echo")
	badLockstep("long-line", "").fails(t, false, "printed a line of more than 16 MiB", "handling an echo")
	hangSoon(t) // to print those lines can take longer
	bad("spin").isTooSlow(t, "is in a busy loop", "handling an echo", "main.misbehave")
	badLockstep("spin", os.DevNull).isTooSlow(t, "is in a busy loop", "handling an echo")
}

func TestTroubleOfTheRealMachineIsAnError(t *testing.T) {
	needs(t, "bash")
	notExecutable := badLockstep("", "")
	notExecutable.bin = "go.mod"
	for want, s := range map[string]solution{
		"was ended from outside": badLockstep("killed", ""), "ran out of real memory": badLockstep("no-memory", ""), "cannot start": notExecutable,
	} {
		if out, status := simctl(t, s.command(t, "--seeds", "1")...); status != 2 || !strings.Contains(out, want) || strings.Contains(out, "FAIL") {
			t.Errorf("exit status %d, want 2 and %q:\n%s", status, want, out)
		}
	}
}

func TestAFailureThatDoesNotRepeatIsReportedAsSuch(t *testing.T) {
	needs(t, "bash")
	out, status := simctl(t, badLockstep("unrepeatable", filepath.Join(t.TempDir(), "calls")).command(t, "--seeds", "1")...)
	if status != 1 || !strings.Contains(out, "DOES NOT REPEAT") {
		t.Errorf("exit status %d:\n%s", status, out)
	}
}

func TestOtherCommandsTakeThePlanOfAFailure(t *testing.T) {
	needs(t)
	out := bad("wrong payload").fails(t, true, `but got "hello" back`, "echo(", "(via n0)", "All messages of the shrunk run", `n0 → c5  echo_ok echo="hello"`)
	plan := regexp.MustCompile(`replay (\S+-small\.yaml)`).FindStringSubmatch(out)
	if plan == nil {
		t.Fatal("the report names no shrunk plan")
	}
	data, err := os.ReadFile(plan[1])
	if err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?s)bin: testdata/maelstrom/bad,.*hash: "?\w{32}.*echo: \{node: n0`).Match(data) {
		t.Errorf("the plan lacks the program, its hash or Maelstrom's names:\n%s", data)
	}
	if out, _ := simctl(t, "replay", plan[1], "--trace"); !strings.Contains(out, "Exact replay") || !strings.Contains(out, "n0") {
		t.Errorf("replay printed:\n%s", out)
	}
	if page, err := os.ReadFile(strings.TrimSuffix(plan[1], ".yaml") + ".html"); err != nil || len(page) == 0 {
		t.Errorf("there is no report: %v", err)
	}
	edited := func(old, new string) string {
		path := filepath.Join(t.TempDir(), "edited.yaml")
		if err := os.WriteFile(path, []byte(strings.Replace(string(data), old, new, 1)), 0o666); err != nil {
			t.Fatal(err)
		}
		return path
	}
	if out, status := simctl(t, "fixed", edited("wrong payload", "none")); status != 0 {
		t.Errorf("fixed, without the defect: exit status %d:\n%s", status, out)
	}
	for want, path := range map[string]string{
		"outside the working directory": edited("testdata/maelstrom/bad", "../bad"),
		"there is no node n4":           edited("node: n0", "node: n4"),
	} {
		if out, status := simctl(t, "replay", path); status != 2 || !strings.Contains(out, want) {
			t.Errorf("exit status %d, want 2 and %q:\n%s", status, want, out)
		}
	}
}

func TestNemesesAndLogs(t *testing.T) {
	needs(t)
	s := solution{challenge: "1", bin: "testdata/maelstrom/bad", flags: "--node-count 2 --time-limit 3 --nemesis-interval 0.5 --nemesis partition,kill,pause"}
	cmd := command(s.command(t, "--json", "--seeds", "1", "--log-stderr", "--log-net-send")...)
	var log strings.Builder
	cmd.Stderr = &log
	out, _ := cmd.Output()
	var report struct {
		Verdict string
		Failure struct {
			Property string
			Repeats  bool
		}
	}
	if err := json.Unmarshal(out, &report); err != nil || report.Verdict != "fail" || report.Failure.Property != "echoed" || !report.Failure.Repeats {
		t.Errorf("want an echo that a killed node does not answer; got %v:\n%s", err, out)
	}
	if strings.Count(log.String(), "starting") < 3 || !strings.Contains(log.String(), "send c5 → n0 echo echo=") {
		t.Errorf("want a restart and the messages in the log:\n%s", &log)
	}
}

func TestMistakesInTheCommandAreRefused(t *testing.T) {
	needs(t)
	dir := t.TempDir()
	for name, content := range map[string]string{"node.zip": "PK\x03\x04", "Cargo.toml": ""} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	for flags, want := range map[string]string{
		"":                                    "--bin is missing",
		"--bin nothing":                       "there is no such file or folder",
		"--bin docs":                          "the folder has no Go files",
		"--bin DIR":                           "run cargo build",
		"--bin DIR/node.zip":                  "not a kind of program that can be run deterministically",
		"--bin x -w brodcast":                 `did you mean "broadcast"?`,
		"--bin x --concurrency 2m":            "--concurrency 2m: want 1 to 1000 clients",
		"--bin x --rate NaN":                  "--rate NaN: want operations per second",
		"--bin x --time-limit 0":              "--time-limit 0: want",
		"--bin x --availability most":         "want total, or a number from 0 to 1",
		"--bin x --nemesis partition,meteor":  "want some of kill, partition, pause",
		"--bin x --consistency-models causal": "want some of read-uncommitted",
	} {
		out, status := simctl(t, strings.Fields("maelstrom test "+strings.ReplaceAll(flags, "DIR", dir))...)
		if status != 2 || !strings.Contains(out, want) {
			t.Errorf("%s: exit status %d, want 2 and %q:\n%s", flags, status, want, out)
		}
	}
}
