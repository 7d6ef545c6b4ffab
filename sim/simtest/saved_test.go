package simtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"distsim/sim"
)

// A label is a message that names itself.
type label string

func (l label) TypeName() string { return string(l) }

type apology struct{}

// talker sends the message $SAYS at each boot, and $RARELY in one run of twenty. It draws $DRAWS, and panics if $BUG is set.
type talker struct{}

func (talker) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m.(type) {
	case apology: // it is handled, but never sent
		env.Logf("accepted")
	case sim.Boot:
		env.Send(sim.Server(1), label(os.Getenv("SAYS")))
		if env.Intn("mood", 20) == 7 {
			env.Send(sim.Server(1), label(os.Getenv("RARELY")))
		}
		if kind := os.Getenv("DRAWS"); kind != "" {
			env.Intn(kind, 2)
		}
		if os.Getenv("BUG") != "" {
			panic("the bug")
		}
	}
}

func init() {
	systems["talking"] = system{cfg: Config{Seeds: 2}, build: func(_ *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return talker{} })
		w.AddClient(busyFor(time.Millisecond))
	}}
}

const planHead = "version: 1\nscenario: go-test/distsim/sim/simtest.TestInChild\nseed: 1\n"

// save writes a file below testdata/sim.
func (m module) save(t *testing.T, name, text string) {
	t.Helper()
	file := filepath.Join(m.dir, "testdata/sim", name)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	write(t, file, text)
}

func TestAPlanThatNamesWhatTheCodeLacksIsStale(t *testing.T) {
	override := func(typ string) string {
		return "faults: []\noverrides: [{message: {from: n1, to: n1, type: " + typ + ", k: 1}, latency: 1ms}]\n"
	}
	for plan, stale := range map[string]string{
		override("hello"):           "",
		override("sigh"):            "", // only other runs have it
		override("simtest.apology"): "", // no run has it, but the code does
		override("hi"):              `the message "hi"`,
		override("simtest.excuse"):  `the message "simtest.excuse"`,

		"faults: [{filter: {type: hi}, at: 0s}]\n":                                         `the message "hi"`,
		"faults: []\noverrides: [{draw: {node: n1, kind: temper, k: 1}, value: 1}]\n":      `the draw "temper"`,
		"faults: [{crash: {target: n1}, after: {timer: {node: n1, type: alarm, k: 1}}}]\n": `the timer "alarm"`,
	} {
		m := newModule(t)
		m.save(t, "TestInChild/p.yaml", planHead+plan)
		if stale != "" {
			m.fails(t, "talking", "SAYS=hello RARELY=sigh", "p.yaml: the plan is stale", stale, "to record the plan again")
		} else if output := m.passes(t, "talking", "SAYS=hello RARELY=sigh"); strings.Contains(plan, "sigh") {
			contains(t, output, "not applied: override 1")
		}
	}
}

func TestAPlanIsStaleOnceADrawIsRenamed(t *testing.T) {
	m := newModule(t)
	m.fails(t, "talking", "BUG=1 DRAWS=write", "the bug")
	m.fails(t, "talking", "DRAWS=is-write", "seed-1-small.yaml: the plan is stale", "seed-1.yaml: the plan is stale", `the draw "write"`)
	m.passes(t, "talking", "DRAWS=write", "passes now")
	m.passes(t, "talking", "DRAWS=", "passes now")
}

func TestAnUnpinnedPlanMustRun(t *testing.T) {
	m := newModule(t)
	m.save(t, "TestInChild/p.yaml", planHead+"faults: []\nexpect: {verdict: violated}\nunpinned: {seed: 1, faults: [{crash: {target: n7}, at: 1ms}]}\n")
	m.fails(t, "talking", "", "its unpinned plan cannot run", "to record the plan again")
}

func TestAPlanThatNeverRunsIsAnError(t *testing.T) {
	for name, want := range map[string]string{"TestInChild/p.yml": "because of its name", "TestOld/p.yaml": "no test of this package has its folder"} {
		m := newModule(t)
		write(t, filepath.Join(m.dir, "a_test.go"), "func TestInChild(t *testing.T) {}\n")
		m.save(t, name, planHead)
		m.fails(t, "talking", "", "testdata/sim/"+name+" never runs", want)
		m.passes(t, "talking", "SIM_SEED=1")
	}
}

// go test checks a cached result against the files in this log whose paths begin with the module's root.
func TestAPlanOutsideTheModuleIsAnInputOfTheTest(t *testing.T) {
	m, dir := newModule(t), t.TempDir()
	plan, log := filepath.Join(dir, "p.yaml"), filepath.Join(dir, "log")
	write(t, plan, planHead)
	m.flags = []string{"-test.testlogfile=" + log}
	root, _ := filepath.EvalSymlinks(m.root)
	m.passes(t, "talking", "SIM_PLAN="+plan+" PWD="+filepath.Join(root, "store")) // as go test sets it
	text, _ := os.ReadFile(log)
	for line := range strings.Lines(string(text)) {
		file := strings.TrimPrefix(strings.TrimSpace(line), "open ")
		if strings.HasPrefix(file, root+string(filepath.Separator)) && filepath.Base(file) == "p.yaml" && exists(file) {
			return
		}
	}
	t.Errorf("the log lacks the plan below %s:\n%s", root, text)
}
