package simtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/text/shell"
)

func TestBreakWithoutADebugger(t *testing.T) {
	m := newModule(t)
	const plan = "SIM_PLAN=testdata/sim/TestInChild/seed-1-small.yaml"
	m.fails(t, "forgetful", "", "debug:    SIM_BREAK=", " "+plan+" dlv test distsim/sim/simtest --init ", " -- -test.run '^TestInChild$'\n")
	if output := m.fails(t, "forgetful", plan+" SIM_BREAK=1", "SIM_BREAK=1: no debugger is attached"); strings.Contains(output, "SIGTRAP") {
		t.Errorf("the test crashed:\n%s", output)
	}
}

// TestSweepDelve runs the printed command with the real Delve, for each way in which a node's code is entered.
func TestSweepDelve(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newDebugged(t)
	found, _ := app.run(t, "go test -v ./store")
	command := submatch(t, found, `debug: +(.*)`)
	replayed, _ := app.run(t, submatch(t, found, `replay: +(.*)`))
	record := func(name string) int {
		n, _ := strconv.Atoi(submatch(t, replayed, name+` began at (\d+)`))
		return n
	}
	at := func(record int) string {
		return regexp.MustCompile(`SIM_BREAK=\d+`).ReplaceAllString(command, fmt.Sprint("SIM_BREAK=", record))
	}

	output := app.stops(t, "cd store && "+command, "sum.Step", "part", "print m", "print *s.total", "next", "next", "continue")
	contains(t, output, "(dlv) distsim/sim.Message(example.com/app/store.add) {N: 7}", "(dlv) 7\n", "seed 1: panic violated at ", "1 worlds, timeout false")
	output = app.stops(t, at(record("Call")), "client", "Call", "next", "print reply")
	contains(t, output, "sim.Message(int) 42\n(dlv) ", "(dlv) 42\n")
	contains(t, app.delve(t, at(record("handler")+1)), fmt.Sprintf("begins no step; use %d, the step of n1 that caused it", record("handler")))
	if !testlevel.Further(t) { // each command links the test again
		return
	}
	output = app.stops(t, at(record("handler")), "(*server).Step", "handler", "print m", "print s.requests == 0")
	contains(t, output, "store.add) {N: 2}", "(dlv) true\n")
	output = app.stops(t, at(record("Sleep")-1), "client", "Sleep", "print len(p.mailbox)") // a delivery to the sleeping Proc
	contains(t, output, "sim.Message(int) 43\n(dlv) 1\n")
	steps := []string{"boot", "Sync", "timeout", "Recv", "RecvTimeout", "silence", "SyncDir"}
	for _, name := range testlevel.Pick(t, nil, steps[:2], steps) {
		output = app.stops(t, at(record(name)), "client", name, "print world.trace.Len")
		contains(t, output, fmt.Sprintf("(dlv) %d\n", record(name)))
	}
	contains(t, app.delve(t, at(100_000)), "SIM_BREAK=100000: the run ends at record ")
}

// TestSweepDelveFromSimctl does the same with the commands of simctl explain.
func TestSweepDelveFromSimctl(t *testing.T) {
	sweep.Only(t)
	t.Parallel()
	app := newDebugged(t)
	const simctl = "go run -mod=mod distsim/cmd/simctl "
	explained := app.mustRun(t, simctl+`explain -v --test "./store.TestStore/it's_(too)_much" -o 'small plan.yaml'`)
	contains(t, app.stops(t, submatch(t, explained, `debug: +(.*)`), "sum.Step", "part"), "store.add) {N: 7}")
	if !testlevel.Further(t) { // the rest compiles all of simctl for the debugger
		return
	}

	app.mustRun(t, "mkdir -p store/testdata/sim && mv 'small plan.yaml' store/testdata/sim")
	explained = app.mustRun(t, simctl+"explain -v 'store/testdata/sim/small plan.yaml'")
	contains(t, app.stops(t, "cd / && "+submatch(t, explained, `debug: +(.*)`), "sum.Step", "part"), "store.add) {N: 7}")

	explained = app.mustRun(t, simctl+"explain split-brain -o 'small plan.yaml' --json")
	command, err := strconv.Unquote(submatch(t, explained, `"debug": (".*")`))
	if err != nil {
		t.Fatal(err)
	}
	output := app.delve(t, command, "print env.w.trace.Len", "continue")
	contains(t, lastStop(t, output), "distsim/nodes/", ").Step() ")
	contains(t, output, "(dlv) "+submatch(t, command, `--break (\d+)`)+"\n", "split-brain, seed ")
}

// debugged is a module, in a directory with a space in its name, whose test fails.
type debugged struct {
	app
	source string
}

func newDebugged(t *testing.T) debugged {
	if _, err := exec.LookPath("dlv"); err != nil {
		t.Fatalf("this sweep needs Delve; .ci/sections shows how to install it: %v", err)
	}
	source, err := os.ReadFile("testdata/debugged/store_test.go")
	if err != nil {
		t.Fatal(err)
	}
	d := debugged{app{dir: filepath.Join(t.TempDir(), "my app")}, string(source)}
	if err := os.Rename(newApp(t).dir, d.dir); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(d.dir, "store", "store_test.go"), d.source)
	d.setUpAsInTheManual(t)
	return d
}

// delve runs a command with input for Delve. It only adds the flag that lets Delve read from a pipe.
func (d debugged) delve(t *testing.T, command string, input ...string) string {
	t.Helper()
	command = strings.Replace(command, " --init ", " --allow-non-terminal-interactive --init ", 1)
	output, _ := d.run(t, fmt.Sprintf("printf %%s %s | { %s; }", shell.Quote(strings.Join(append(input, "quit\n"), "\n")), command))
	return output
}

// stops is delve for a command that must give its first prompt in a function, on the line with a mark.
func (d debugged) stops(t *testing.T, command, function, mark string, input ...string) string {
	t.Helper()
	before, _, _ := strings.Cut(d.source, "// stop: "+mark+"\n")
	output := d.delve(t, command, input...)
	got, line := lastStop(t, output), fmt.Sprintf("store_test.go:%d ", strings.Count(before, "\n")+1)
	if !strings.Contains(got, "example.com/app/store."+function+"() ") || !strings.Contains(got, line) {
		t.Errorf("%s: stopped at %s, want %s at %s\n%s", mark, got, function, line, output)
	}
	return output
}

// lastStop is the position at which Delve gives its first prompt.
func lastStop(t *testing.T, output string) string {
	t.Helper()
	before, _, _ := strings.Cut(output, "(dlv) ")
	return submatch(t, before, `(?s:.*)\n> (.*)`)
}

func submatch(t *testing.T, text, pattern string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("no match of %s in:\n%s", pattern, text)
	}
	return m[1]
}
