// These tests use packages that import maelstrom. Next to its internal tests, they would make go test compile those a second time.

package maelstrom_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/cmd/simctl/cli"
	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/guests/stdio"
	"distsim/scenarios"
)

// TestMain doubles as simctl, which names nodes for its whole process.
func TestMain(m *testing.M) {
	if os.Getenv("BE_SIMCTL") != "" {
		if limit, err := time.ParseDuration(os.Getenv("TEST_HANG")); err == nil {
			stdio.Hang = limit
		}
		os.Exit(cli.Main())
	}
	testlevel.Smoke(TestGoMistakeIsFound)
	os.Exit(m.Run())
}

// root is the folder of the repository, where simctl runs.
const root = "../../../../.."

// challenges are the flags that Gossip Glomers gives for each part, and some for the workloads that it lacks.
var challenges = map[string]string{
	"1":  "-w echo --node-count 1 --time-limit 10",
	"2":  "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
	"3a": "-w broadcast --node-count 1 --time-limit 20 --rate 10",
	"3b": "-w broadcast --node-count 5 --time-limit 20 --rate 10",
	"3c": "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition",
	"3d": "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100",
	"3e": "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100",
	"4":  "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
	"5a": "-w kafka --node-count 1 --concurrency 2n --time-limit 20 --rate 1000",
	"5b": "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
	"5c": "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
	"6a": "-w txn-rw-register --node-count 1 --time-limit 20 --rate 1000 --concurrency 2n --consistency-models read-uncommitted --availability total",
	"6b": "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models read-uncommitted --availability total --nemesis partition",
	"6c": "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 --consistency-models read-committed --availability total --nemesis partition",

	"g-set":           "-w g-set --node-count 3 --time-limit 20 --rate 10 --nemesis partition",
	"pn-counter":      "-w pn-counter --node-count 3 --time-limit 20 --rate 10 --nemesis partition",
	"lin-kv":          "-w lin-kv --node-count 3 --concurrency 2n --time-limit 10 --rate 30",
	"txn-list-append": "-w txn-list-append --node-count 2 --time-limit 10 --rate 50",
}

// needs skips a test unless it runs on Linux with some commands. In a sweep they must be there.
func needs(t testing.TB, commands ...string) {
	t.Helper()
	if runtime.GOOS != "linux" || runtime.GOARCH != "amd64" && runtime.GOARCH != "arm64" {
		t.Skip("needs linux/amd64 or linux/arm64")
	}
	for _, name := range commands {
		if _, err := exec.LookPath(name); err != nil {
			testlevel.Missing(t, err)
		}
	}
}

// hangSoon makes one CPU-second a hang, except in a release check. An interpreter needs a part of that to start.
func hangSoon(t *testing.T) { t.Setenv("TEST_HANG", testlevel.Pick(t, "1s", "1s", "")) }

func command(args ...string) *exec.Cmd {
	self, _ := os.Executable() // if it fails, so does the command
	cmd := exec.Command(self, args...)
	cmd.Dir, cmd.Env = root, append(os.Environ(), "BE_SIMCTL=1", "COLUMNS=200")
	return cmd
}

// simctl returns what a command prints on both streams, and its exit status.
func simctl(t *testing.T, args ...string) (string, int) {
	t.Helper()
	cmd := command(args...)
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// A solution is a program for a challenge.
type solution struct {
	challenge string
	bin       string   // relative to root, or absolute
	flags     string   // further ones, which override the challenge's
	args      []string // of the program
}

func (s solution) command(t *testing.T, more ...string) []string {
	return slices.Concat(strings.Fields("maelstrom test "+challenges[s.challenge]+" "+s.flags), []string{"--bin", s.bin, "--out", t.TempDir()}, more, []string{"--"}, s.args)
}

// sized shortens a challenge that has this rate, except in a release check.
func (s solution) sized(t *testing.T, rate int, seconds float64) solution {
	if strings.Contains(challenges[s.challenge]+" ", fmt.Sprintf("--rate %d ", rate)) {
		short := fmt.Sprintf(" --time-limit %g --nemesis-interval %g", seconds, seconds/3)
		s.flags += testlevel.Pick(t, short, short, "")
	}
	return s
}

// seeds are the first and last that a sweep runs. The gate samples at most so many of the whole range. A release check
// runs its first tenth, because all of it takes CPU-hours; DISTSIM_LEVEL=exhaustive asks for that.
func seeds(t *testing.T, whole, sampled int) (from, to int) {
	t.Helper()
	if testlevel.Pick(t, false, false, true) && testlevel.Current() < testlevel.Exhaustive {
		whole /= 10
	}
	return sweep.Few(t, 1, whole, sampled)
}

// explainsAll reports whether every mistake is explained, which takes up to a minute each. The gate explains only
// a few; see isExplained.
func explainsAll(t *testing.T) bool { return testlevel.Pick(t, false, false, true) }

// isExplained shrinks and explains a short run of a broadcast that does not retry.
func (s solution) isExplained(t *testing.T) {
	t.Helper()
	s.flags = "--node-count 2 --time-limit 1 --rate 5 --nemesis-interval 0.3"
	s.fails(t, true, "violates no-lost-item", "shrunk from", "✗")
}

// passes requires some seeds to pass all checks, the extra ones too. It returns the report.
func (s solution) passes(t *testing.T, from, to int) string {
	t.Helper()
	out, status := simctl(t, s.command(t, "--strict", "--no-explain", "--seeds", fmt.Sprintf("%d-%d", from, to))...)
	if status != 0 {
		t.Errorf("exit status %d:\n%s", status, out)
	}
	t.Log(out)
	return out
}

// fails requires a failure within 20 seeds that repeats, and whose report has some texts. It returns the report.
// The failure is explained only if explain is set, as that takes long.
func (s solution) fails(t *testing.T, explain bool, want ...string) string {
	t.Helper()
	return s.exits(t, 1, explain, want...)
}

// isTooSlow is fails for a program that reaches its limit of CPU time.
func (s solution) isTooSlow(t *testing.T, want ...string) {
	t.Helper()
	s.exits(t, 2, false, append(want, "ERROR, a step has reached its limit", "SIM_HANG=")...)
}

func (s solution) exits(t *testing.T, wantStatus int, explain bool, want ...string) string {
	t.Helper()
	hunt := func(seeds string) (string, int) {
		return simctl(t, s.command(t, "--strict", "--seeds", seeds, "-j", "1", fmt.Sprint("--no-explain=", !explain))...)
	}
	out, status := hunt("1") // which mostly fails; a longer hunt would have begun the next seed by then
	if status == 0 {
		out, status = hunt("2-20")
	}
	missing := slices.DeleteFunc(slices.Clone(want), func(text string) bool { return strings.Contains(out, text) })
	if status != wantStatus || len(missing) > 0 || strings.Contains(out, "DOES NOT REPEAT") || !strings.Contains(out, "replay: ") {
		t.Errorf("exit status %d, and the report lacks %q:\n%s", status, missing, out)
	}
	t.Log(out)
	return out
}

// repeats runs some seeds twice, and compares the trace hashes, which cover all that the nodes send.
func (s solution) repeats(t *testing.T, from, to int) {
	t.Helper()
	plan := s.plan()
	for seed := from; seed <= to; seed++ {
		plan.Seed = uint64(seed)
		var hashes [2]uint64
		for i := range hashes {
			run, err := maelstrom.Scenario().Run(plan, scenarios.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if hashes[i] = run.Result.Hash; run.Result.History.OK == 0 || len(run.Result.Findings) > 0 {
				t.Fatalf("seed %d: %d operations succeeded, and the findings are %v", seed, run.Result.History.OK, run.Result.Findings)
			}
		}
		if hashes[0] != hashes[1] {
			t.Errorf("seed %d has the hashes %016x", seed, hashes)
		}
	}
}

// plan has the parameters that the solution's flags stand for.
func (s solution) plan() faults.Plan {
	bin := s.bin
	if !filepath.IsAbs(bin) {
		bin = filepath.Join(root, bin)
	}
	args, _ := json.Marshal(s.args) // strings cannot fail
	values := map[string]string{"bin": bin, "args": string(args)}
	for flag := range slices.Chunk(strings.Fields(challenges[s.challenge]+" "+s.flags), 2) {
		name, long := strings.CutPrefix(flag[0], "--")
		if !long {
			name = "workload"
		}
		values[name] = flag[1] + map[string]string{"time-limit": "s", "nemesis-interval": "s", "latency": "ms"}[name]
	}
	plan := faults.Plan{Version: faults.Version, Scenario: maelstrom.Name}
	for name, value := range values {
		plan.Params = append(plan.Params, faults.Param{Name: name, Value: value})
	}
	return plan
}
