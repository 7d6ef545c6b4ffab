package simtest

import (
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
	"distsim/sim/history"
)

// absent looks at a node that there is not.
func absent() func(w *sim.World) error {
	return Asserts(func(t T, w *sim.World) { View(t, w, sim.Server(9)).Want("role", "leader") })
}

// A panic of Check or Judge is told as one of a step is: with its stack, a plan and a
// replay, and the same at every replay.
func TestPanicsOfCheckAndJudge(t *testing.T) {
	testlevel.Costly(t)
	for system, want := range map[string][]string{
		"panicking check": {"sim: there is no node n9; this world has n1, c1", "simtest.View("},
		"panicking judge": {"index out of range [0] with length 0", "simtest.firstResult("},
	} {
		m := newModule(t)
		first := m.fails(t, system, "", append(want, "child_test.go:", "(panic)", "    stack:\n",
			"original: seed-1.yaml", "replay:   SIM_PLAN=testdata/sim/TestInChild/seed-1-small.yaml")...)
		first, _, _ = strings.Cut(first, "To accept a cause") // whose name begins with the property
		for _, tell := range []string{"goroutine ", "simtest.(*trial).guarded", "panic: "} {
			if strings.Contains(first, tell) {
				t.Errorf("%s tells more than the code under test: %q in\n%s", system, tell, first)
			}
		}
		m.fails(t, system, "SIM_PLAN=testdata/sim/TestInChild/seed-1.yaml", "panic violated at ", "exact replay")
	}
	newModule(t).fails(t, "panicking under any plan", "RAPID_SEED=1 RAPID_NOFAILFILE=true", "(panic)", "SIM_PLAN=testdata/sim/TestInChild/seed-", "simtest.View(")
}

// After a panic neither the world nor the history is worth judging.
func TestPanicIsTheOnlyFinding(t *testing.T) {
	cfg := judging(absent(), func([]history.Op) ([]checker.Result, error) { return nil, errors.New("half a history") })
	o := Try(cfg, 1, func(w *sim.World) { serve(func() sim.Node { return grumpy{} })(nil, w) })
	if len(o.Findings) != 1 || o.Findings[0].Detail != "three is too many" {
		t.Errorf("findings: %v, want the panic of the server alone", o.Findings)
	}
}

// firstResult takes a history apart that is empty.
func firstResult([]history.Op) ([]checker.Result, error) {
	var results []checker.Result
	return results, errors.New(results[0].Detail)
}

// What ends a test by itself, testing's or rapid's, is no panic.
func TestEndsThatAreNoPanics(t *testing.T) {
	output := newModule(t).fails(t, "check that ends the test", "SIM_SEED=1", "the check has had enough", "test violated at ")
	if strings.Contains(output, "panic violated") || strings.Contains(output, "(panic)") {
		t.Errorf("t.Fatal is told as a panic:\n%s", output)
	}
	setRapid(t, "nofailfile", "true")
	var notes recorder
	rapid.Check(&notes, func(rt *rapid.T) {
		cfg := calm()
		cfg.Check = func(*sim.World) error { rt.Fatalf("enough of rapid"); return nil }
		Try(cfg, 1, func(w *sim.World) { serve(durable)(nil, w) })
	})
	contains(t, notes.String(), "enough of rapid")
	if strings.Contains(notes.String(), "panic") {
		t.Errorf("rapid's own end is told as a panic:\n%v", &notes)
	}
}

// judging is calm with a Check or Judge.
func judging(check func(w *sim.World) error, judge Judge) Config {
	cfg := calm()
	cfg.Check, cfg.Judge = check, judge
	return cfg
}

// checkThatEnds fails the test that runs it.
func checkThatEnds() system {
	var current *testing.T
	return system{
		cfg: judging(func(*sim.World) error { current.Fatalf("the check has had enough"); return nil }, nil),
		build: func(t *testing.T, w *sim.World) {
			current = t
			serve(durable)(t, w)
		},
	}
}
