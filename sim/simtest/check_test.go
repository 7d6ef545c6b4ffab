package simtest

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/sim"
)

// The life of a property's failure: found, shrunk, kept, first next time, replayed,
// fixed.
func TestCheckLeavesTheSmallestPlan(t *testing.T) {
	m := newModule(t)
	first := m.fails(t, "forgetful under any plan", "RAPID_SEED=1",
		"--- FAIL: TestInChild/plans ", "[rapid] failed after ", "[rapid] draw plan: seed ",
		"child_test.go:", ": linearizable violated at ", ", after c1 got ok)",
		"  n1 crashes (for ", "trace hash ",
		"Shrunk counterexample (", " steps, 1 fault, ",
		"SIM_PLAN=testdata/sim/TestInChild/seed-",
		"replay:   SIM_PLAN=testdata/sim/TestInChild/seed-",
	)
	plans := m.plans(t)
	plan := plans[0] // the shrunk one
	if n := strings.Count(first, "Stale read: "); n != 1 {
		t.Errorf("the violation is told %d times, want once:\n%s", n, first)
	}
	again := m.fails(t, "forgetful under any plan", "", "exact replay (trace hash matches)")
	if got := subtests(again); got != plan {
		t.Errorf("next time it ran %q, want the plan alone", got)
	}
	original := m.fails(t, "forgetful under any plan", "SIM_PLAN=testdata/sim/TestInChild/"+plans[1], "exact replay")
	if a, b := hashLine(first), hashLine(original); a == "" || a != b {
		t.Errorf("found with %q, run again with %q", a, b)
	}
	replay := m.fails(t, "forgetful under any plan", "SIM_PLAN=store/testdata/sim/TestInChild/"+plan, "exact replay")
	if got := subtests(replay); got != "replay" {
		t.Errorf("with SIM_PLAN it ran %q, want the replay alone", got)
	}
	fixed := m.passes(t, "durable under any plan", "RAPID_CHECKS=7", plan+" passes now", "[rapid] OK, passed 7 tests", "in 8 plans", "8 plans prove little", "-rapid.checks=3000")
	if got := subtests(fixed); got != strings.Join(plans, " ")+" plans" {
		t.Errorf("after the fix it ran %q, want the plan first, then those of rapid", got)
	}
}

// A run that hangs ends the search: it is told at once, and no other run is started.
func TestHangsEndTheSearch(t *testing.T) {
	testlevel.Costly(t)
	for system, more := range map[string]string{
		"spinning under any plan": "--- FAIL: TestInChild/plans ",
		"spinning when fuzzed":    "not run, because another plan hangs",
	} {
		out := newModule(t).fails(t, system, "RAPID_SEED=1 RAPID_NOFAILFILE=true", more,
			"hang violated at ", "ERROR: look for a loop", "the step of n1 in event ", "not shrunk, because each run would hang: seed ", "child_test.go:", "SIM_PLAN=testdata/sim/")
		if n := strings.Count(out, "hang violated at "); n > 3 {
			t.Errorf("%s: the hang is told %d times:\n%s", system, n, out)
		}
	}
}

// The same seed of rapid finds the same plan, to the bit.
func TestCheckRepeatsItself(t *testing.T) {
	one := newModule(t).fails(t, "forgetful under any plan", "RAPID_SEED=5 RAPID_NOFAILFILE=true")
	two := newModule(t).fails(t, "forgetful under any plan", "RAPID_SEED=5 RAPID_NOFAILFILE=true")
	if a, b := hashLine(one), hashLine(two); a == "" || a != b {
		t.Errorf("one run ends with %q, the other with %q", a, b)
	}
}

// A failure of rapid is shrunk like that of its seed, so it is no longer.
func TestCheckShrinksLikeASeed(t *testing.T) {
	m, other := newModule(t), newModule(t)
	found := m.fails(t, "forgetful under any plan", "RAPID_SEED=2")
	_, checked := m.replayed(t, found)
	_, seeded := other.replayed(t, other.fails(t, "forgetful in a storm", "SIM_SEED="+submatch(t, found, `draw plan: seed (\d+)`)))
	if checked.Expect.Hash != seeded.Expect.Hash {
		t.Errorf("rapid ends with %#v, and its seed with %#v", checked, seeded)
	}
	if out := newModule(t).fails(t, "forgetful under any plan", "RAPID_SEED=2 RAPID_SHRINKTIME=0s"); strings.Contains(out, "-small.yaml") {
		t.Errorf("it is shrunk without time for that:\n%s", out)
	}
}

func TestCheckRefusesWhatItCannotDo(t *testing.T) {
	newModule(t).fails(t, "scripted under any plan", "", "simtest: Config.Script fixes the faults of every run, so there are no plans to generate")
}

// A smaller plan that breaks something else is not what is looked for.
func TestShrinkingHoldsOnToTheProperty(t *testing.T) {
	cfg := storm
	cfg.Faults.Kinds = []faults.Kind{"isolate", "crash"}
	never := func(name string, when func(w *sim.World) bool) sim.Invariant {
		return sim.Assert(name, func(w *sim.World, _ sim.NodeID) error {
			if when(w) {
				return errors.New("so it is")
			}
			return nil
		})
	}
	build := func(w *sim.World) {
		w.AddServer(durable)
		w.AddServer(durable)
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 150 {
				p.Sleep(time.Millisecond) // invariants are looked at after events
			}
		}))
		w.AddServer(durable)
		w.AddInvariant(never("started again", func(w *sim.World) bool { return w.Incarnation(sim.Server(1)) == 2 }))
		w.AddInvariant(never("all alone", func(w *sim.World) bool {
			n1, n2, n3 := sim.Server(1), sim.Server(2), sim.Server(3)
			return !w.Reachable(n1, n2) && !w.Reachable(n2, n3) && !w.Reachable(n1, n3)
		}))
	}
	setRapid(t, "nofailfile", "true")
	wanted := map[string]int{"started again violated": 1, "all alone violated": 2}
	met := map[string]bool{}
	for seed := 1; seed <= 40 && len(met) < len(wanted); seed++ {
		setRapid(t, "seed", fmt.Sprint(1000*seed))
		h := begunSearch(t, cfg, build)
		lists, _ := h.lists(t)
		rapid.Check(&recorder{}, func(t *rapid.T) { h.tryDrawn(t, lists.Draw(t, "plan")) })
		if h.failing == nil {
			continue
		}
		met[h.broken] = true
		if got := len(h.failing.plan.Faults); got != wanted[h.broken] {
			t.Errorf("%s: shrunk to %#v, want %d faults", h.broken, h.failing.plan, wanted[h.broken])
		}
	}
	if len(met) < len(wanted) {
		t.Errorf("met only %v", met)
	}
}
