//go:build linux && (amd64 || arm64)

package withworkers

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sys/unix"

	"distsim/internal/dev/testlevel"
	"distsim/internal/self"
)

// A fixture is the compiled tests of a folder in testdata.
type fixture struct{ dir, binary string }

func compile(t *testing.T, name string) fixture {
	t.Helper()
	testlevel.Costly(t)
	f := fixture{filepath.Join("testdata", name), filepath.Join(t.TempDir(), "test")}
	if out, err := exec.Command("go", "test", "-c", "-vet=off", "-o", f.binary, "./"+f.dir).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return f
}

// elsewhere lets the tests run in a copy of their sources, so that their plans are not written into the repository.
func (f fixture) elsewhere(t *testing.T) fixture {
	t.Helper()
	root := t.TempDir()
	dir := filepath.Join(root, "sim/simtest/internal/withworkers", f.dir)
	err := errors.Join(os.WriteFile(filepath.Join(root, "go.mod"), []byte("module "+self.Module+"\n"), 0o600), os.CopyFS(dir, os.DirFS(f.dir)))
	if err != nil {
		t.Fatal(err)
	}
	return fixture{dir, f.binary}
}

// A call is a test with its flags and variables.
type call struct {
	test      string
	args, env []string
}

// A result is all that a user sees of a call, and what its processes have noted.
type result struct {
	output string
	plans  map[string]string // and logs, by the name of the file
	notes  map[string][]int  // the process of each
}

// command has a pipe at which the test waits for a worker, if meets is set. notes is read after it has ended.
func (f fixture) command(t *testing.T, c call, cores int, meets bool) (_ *exec.Cmd, pipe *os.File, notes func() map[string][]int) {
	t.Helper()
	dir := t.TempDir()
	cmd := exec.Command(f.binary, append([]string{"-test.run=^" + c.test + "$", "-test.timeout=5m"}, c.args...)...)
	cmd.Dir = f.dir
	cmd.Env = append(append(os.Environ(), "DISTSIM_UNTIMED=1", "RAPID_SEED=1", "NOTES="+dir+"/notes", fmt.Sprint("GOMAXPROCS=", cores)), c.env...)
	if meets {
		err := syscall.Mkfifo(dir+"/pipe", 0o600)
		if err == nil {
			pipe, err = os.OpenFile(dir+"/pipe", os.O_RDWR, 0) // it keeps what is written while no process has it open
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { pipe.Close() })
		cmd.Env = append(cmd.Env, "MEET="+pipe.Name())
	}
	return cmd, pipe, func() map[string][]int {
		all := map[string][]int{}
		text, _ := os.ReadFile(dir + "/notes") // there may be none
		for line := range strings.Lines(string(text)) {
			words := strings.Fields(line)
			pid, _ := strconv.Atoi(words[1])
			all[words[0]] = append(all[words[0]], pid)
		}
		return all
	}
}

// ofTheMachine matches what depends on its speed.
var ofTheMachine = regexp.MustCompile(`\(\d+\.\d\ds\)|guest: still compiling .*\n|.* analyzing it takes .*\n`)

func (f fixture) run(t *testing.T, c call, cores int, meets bool) result {
	t.Helper()
	written := filepath.Join(f.dir, "testdata")
	defer os.RemoveAll(written)
	cmd, _, notes := f.command(t, c, cores, meets)
	out, err := cmd.CombinedOutput()
	if err != nil && cmd.ProcessState.ExitCode() != 1 {
		t.Fatalf("%v\n%s", err, out)
	}
	r := result{output: ofTheMachine.ReplaceAllString(string(out), ""), plans: map[string]string{}, notes: notes()}
	plans, _ := fs.Glob(os.DirFS(written), "sim/*/*.yaml")
	logs, _ := fs.Glob(os.DirFS(written), "sim/*/*.log")
	for _, name := range slices.Concat(plans, logs) {
		text, err := os.ReadFile(filepath.Join(written, name))
		if err != nil {
			t.Fatal(err)
		}
		r.plans[name] = string(text)
	}
	for _, pid := range slices.Concat(r.notes["worker"], r.notes["shrinker"]) {
		if syscall.Kill(pid, 0) == nil {
			t.Fatalf("the worker %d has outlived its test", pid)
		}
	}
	return r
}

func (r result) mustEqual(t *testing.T, alone result) {
	t.Helper()
	if r.output != alone.output {
		t.Errorf("the output is\n%s\nbut in one process it is\n%s", r.output, alone.output)
	}
	if !maps.Equal(r.plans, alone.plans) {
		t.Errorf("the plans are\n%v\nbut in one process they are\n%v", r.plans, alone.plans)
	}
}

// mustAgree runs a call on one, two and five cores. With spares, workers must relieve the test of seeds that it does not run again.
func (f fixture) mustAgree(t *testing.T, c call, want string, spares bool) {
	t.Helper()
	alone := f.run(t, c, 1, false)
	if !strings.Contains(alone.output, want) || len(alone.notes["worker"]) > 0 {
		t.Fatalf("want %q and no worker; got the notes %v and\n%s", want, alone.notes, alone.output)
	}
	for _, cores := range []int{2, 5} {
		r := f.run(t, c, cores, true)
		r.mustEqual(t, alone)
		if own, all := len(r.notes["test"]), len(alone.notes["test"]); spares && own >= all {
			t.Errorf("on %d cores the test has run %d of its %d seeds itself", cores, own, all)
		}
		if n := len(slices.Compact(slices.Sorted(slices.Values(r.notes["worker"])))); n > cores {
			t.Errorf("there are %d workers on %d cores", n, cores)
		}
	}
}

// The tests of one fixture write to one folder, so they take turns.
func TestWorkers(t *testing.T) {
	f := compile(t, "hunts").elsewhere(t)
	t.Run("change no result", f.changeNoResult)
	t.Run("shrink to the same plan", f.shrinkAlike)
	t.Run("end at Ctrl-C with a report", f.endWithAReport)
	t.Run("lose no message of a rerun", f.loseNoMessage)
	t.Run("leave a recorder alone", f.leaveRecordersAlone)
	t.Run("end with TestMain", f.endWithTestMain)
	t.Run("die with the test", f.dieWithTheTest)
}

func (f fixture) changeNoResult(t *testing.T) {
	unshrunk := []string{"SIM_SHRINK=0"}
	for _, x := range []struct {
		name   string
		call   call
		want   string
		spares bool
	}{
		{"a pass", call{test: "TestPasses"}, "PASS, no violations in seeds 1-100", true},
		{"a list of seeds", call{test: "TestPasses", env: []string{"SIM_SEEDS=5-30,70-90"}}, "seeds 5-30,70-90", true},
		{"a shard", call{test: "TestPasses", env: []string{"SIM_SHARD=2/2"}}, "shard 2/2", true},
		{"Standard", call{test: "TestStandard"}, "the server n2: in the first 50 runs, no message", true},
		{"rapid", call{test: "TestDrawn"}, "in 200 plans", true},
		{"inputs", call{test: "TestInputs"}, "in 1000 plans with 100 inputs", true},
		{"a table", call{test: "TestInTable"}, "TestInTable/index: PASS", true},
		{"a failure", call{test: "TestFails", env: []string{"SIM_SHRINK=500ms"}}, "seed-20-small.yaml", false},
		{"causes", call{test: "TestFails", env: append(unshrunk, "SIM_KEEP_GOING=1", "SIM_SEEDS=80")}, "after seeds 1-80", true},
		{"a second hunt", call{test: "TestSecondHunt", env: unshrunk}, "violated at 1.811s, seed 20", true},
		{"printed lines", call{test: "TestPrints"}, "world of seed 59", true},
		{"a log", call{test: "TestLogs", args: []string{"-test.v"}}, "world of seed 59", false},
		{"a worker that dies", call{test: "TestWorkerDies"}, "PASS, no violations in seeds 1-60", false},
		{"a set-up that fails", call{test: "TestSetUpFailsInWorker"}, "PASS, no violations in seeds 1-60", false},
		{"a set-up that fails and goes on", call{test: "TestSetUpReportsInWorker"}, "PASS, no violations in seeds 1-60", false},
		{"a set-up that differs", call{test: "TestSetUpDiffersInWorker", env: unshrunk}, "violated at 1.811s, seed 20", false},
	} {
		t.Run(x.name, func(t *testing.T) { f.mustAgree(t, x.call, x.want, x.spares) })
	}
}

func (f fixture) shrinkAlike(t *testing.T) {
	c := call{test: "TestIsHardToShrink", env: []string{"SIM_SEED=20", "SIM_SHRINK=4s"}}
	alone := f.run(t, c, 1, false)
	if !strings.Contains(alone.output, "Tested: the 2 faults (!) are enough") {
		t.Fatalf("want a finished report, got:\n%s", alone.output)
	}
	if n := strings.Count(alone.output, "a world is built"); n != 3 {
		t.Errorf("the output has %d lines of the worlds; want only the 3 of the first run", n)
	}
	for _, cores := range []int{2, 5} {
		r := f.run(t, c, cores, false)
		r.mustEqual(t, alone)
		if len(r.notes["shrinker"]) < 2 {
			t.Errorf("on %d cores, want attempts in several workers; got the notes %v", cores, r.notes)
		}
	}
	c.env = append(c.env, "DIFFERS=1")
	f.run(t, c, 2, false).mustEqual(t, alone)
}

func (f fixture) endWithAReport(t *testing.T) {
	defer os.RemoveAll(filepath.Join(f.dir, "testdata"))
	cmd, _, notes := f.command(t, call{test: "TestIsHardToShrink", env: []string{"SIM_SEED=20", "SIM_SHRINK=10m", "INTERRUPTS=1"}}, 2, false)
	out, err := cmd.CombinedOutput()
	if err == nil || !regexp.MustCompile(`(?s)✗.*the test was interrupted.*replay:`).Match(out) {
		t.Errorf("want the best report so far; got %v and\n%s", err, out)
	}
	for _, pid := range notes()["shrinker"] {
		if worker, err := unix.PidfdOpen(pid, 0); err == nil && !awaitEnd(worker) {
			t.Errorf("the worker %d has outlived its test", pid)
		}
	}
}

func (f fixture) loseNoMessage(t *testing.T) {
	for _, c := range []struct{ env, flag, want string }{
		{"END=error", "-test.v=false", "last words"},
		{"END=error", "-test.v", "last words"},
		{"END=skip", "-test.v", "last words"},
		{"END=exit", "-test.v=false", "last words"},
		{"END=exit PRINTS=1", "-test.v=false", "seed-20-rerun.log"},
	} {
		r := f.run(t, call{test: "TestEndsInARerun", args: []string{c.flag}, env: strings.Fields("SIM_SEED=20 " + c.env)}, 1, false)
		if !strings.Contains(r.output, c.want) || (c.want != "last words") != strings.Contains(r.plans["sim/TestEndsInARerun/seed-20-rerun.log"], "last words") {
			t.Errorf("%s %s: want %q, and the last words in the file if it is named; got the files %v and\n%s", c.env, c.flag, c.want, slices.Collect(maps.Keys(r.plans)), r.output)
		}
	}
	r := f.run(t, call{test: "TestOnTwoGoroutines", env: []string{"SIM_SEED=20", "SIM_SHRINK=0"}}, 2, false)
	if strings.Count(r.output, "FAIL (see above)") != 2 {
		t.Errorf("want both reports, got:\n%s", r.output)
	}
}

func (f fixture) leaveRecordersAlone(t *testing.T) {
	for test, why := range map[string]string{
		"TestCountsLocally":     `code runs after the seeds \(hunts_test.go:\d+\)`,
		"TestCountsForParent":   `code runs after the seeds \(hunts_test.go:\d+\)`,
		"TestCountsForCleanup":  "the test has called t.Cleanup",
		"TestCountsForTestMain": "their callbacks may change the variable total",
	} {
		r := f.run(t, call{test: test, env: []string{"DISTSIM_UNTIMED=", "SIM_SEEDS=10"}}, 2, false)
		if !regexp.MustCompile("the seeds run on one core, since "+why).MatchString(r.output) || r.notes["teardown"] != nil {
			t.Errorf("%s: want no worker, since %s; got the notes %v and\n%s", test, why, r.notes, r.output)
		}
	}
	for _, c := range []call{{env: []string{"SIM_WORKERS=0"}}, {args: []string{"-test.memprofile=" + t.TempDir() + "/profile"}}} {
		c.test = "TestPasses"
		if r := f.run(t, c, 2, false); len(r.notes["test"]) != 100 || len(r.notes) > 1 {
			t.Errorf("%v: want no worker; got the notes %v", c, r.notes)
		}
	}
}

func (f fixture) endWithTestMain(t *testing.T) {
	r := f.run(t, call{test: "TestEndsEarly", env: []string{"SIM_CPU_TIME=2s"}}, 2, true)
	if len(r.notes["teardown"]) == 0 || !strings.HasSuffix(r.output, "PASS\n") {
		t.Errorf("want a pass, and a worker at the end of TestMain; got the notes %v and\n%s", r.notes, r.output)
	}
	r = f.run(t, call{test: "TestPasses", env: []string{"LEAKS=1"}}, 2, true)
	if !regexp.MustCompile(`(?s)--- FAIL.*a worker has failed after its seeds.*found a leak`).MatchString(r.output) {
		t.Errorf("the test hides what a worker has found in TestMain:\n%s", r.output)
	}
}

func (f fixture) dieWithTheTest(t *testing.T) {
	for _, signal := range []os.Signal{syscall.SIGTERM, os.Kill} {
		cmd, pipe, notes := f.command(t, call{test: "TestNeverEnds"}, 2, true)
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		if _, err := pipe.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
		worker, err := unix.PidfdOpen(notes()["worker"][0], 0)
		if err = errors.Join(err, cmd.Process.Signal(signal)); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // it reports the signal
		if !awaitEnd(worker) {
			t.Errorf("a worker has outlived a test that got %v", signal)
		}
	}
}

// awaitEnd reports whether the process of a descriptor ends within a minute.
func awaitEnd(process int) bool {
	defer unix.Close(process)
	for {
		n, err := unix.Poll([]unix.PollFd{{Fd: int32(process), Events: unix.POLLIN}}, 60_000)
		if !errors.Is(err, unix.EINTR) {
			return n == 1
		}
	}
}

func TestWorkersChangeNoResultOfGuests(t *testing.T) {
	f := compile(t, "programs")
	f.mustAgree(t, call{test: "TestGuests"}, "seeds 1-30", true)
	f.mustAgree(t, call{test: "TestShortRunFails", env: []string{"SIM_SHRINK=0"}}, " short runs\n", true)

	c := call{test: "TestGuestsFail", env: []string{"SIM_SEED=11"}}
	alone := f.run(t, c, 1, false)
	if !strings.Contains(alone.output, "Tested: the fault (!) is enough") {
		t.Fatalf("want a finished report, got:\n%s", alone.output)
	}
	for _, cores := range []int{2, 5} {
		r := f.run(t, c, cores, false)
		r.mustEqual(t, alone)
		if len(r.notes["shrinker"]) == 0 {
			t.Errorf("on %d cores, no worker has run a candidate", cores)
		}
	}
}
