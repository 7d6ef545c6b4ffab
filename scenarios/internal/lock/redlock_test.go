package lock

import (
	"context"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
)

// What the scripts draw is sound and inside the fault model, for every size.
func TestRedlockScriptsAreSound(t *testing.T) {
	for _, s := range []*engine.Scenario{redlockScenario(), redlockClock(), redlockAmnesia()} {
		for _, nodes := range []string{"3", "4", "5", "9"} {
			v := scenariotest.ValuesOf(t, s, engine.Value{Name: "nodes", Text: nodes})
			for seed := uint64(1); seed <= 300; seed++ {
				plan := s.Script(v, seed)
				if err := s.Declare(v).Model.Check(plan); err != nil {
					t.Fatalf("%s, %s nodes, seed %d: %v", s.Name, nodes, seed, err)
				}
				for _, e := range plan {
					if err := e.Check(); err != nil {
						t.Fatalf("%s, %s nodes, seed %d: %v", s.Name, nodes, seed, err)
					}
				}
			}
		}
	}
}

// declared counts the seeds of a hunt with a declared violation, and complains about others.
func declared(t *testing.T, h engine.Hunt, s *engine.Scenario, set ...engine.Value) int {
	t.Helper()
	h.Scenario, h.Params, h.Keep = s, set, true
	r, err := h.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range r.Failures {
		t.Errorf("%s %v, seed %d: %s: %s", s.Name, set, f.Seed, f.Property, f.Detail)
	}
	return int(r.Declared)
}

// knob is a scenario with parameters set, and in how many percent of its runs a declared
// violation is to be seen.
type knob struct {
	scenario    *engine.Scenario
	set         []engine.Value
	least, most int
}

// check hunts with each knob. Only a knob that allows no violation gets sampled seeds.
func check(t *testing.T, h engine.Hunt, knobs []knob) {
	t.Helper()
	tried := int(h.To - h.From + 1)
	for _, k := range knobs {
		seeds := h
		if k.most > 0 {
			seeds = scenariotest.Fixed(h)
		}
		if got := declared(t, seeds, k.scenario, k.set...); 100*got < k.least*tried || 100*got > k.most*tried {
			t.Errorf("%s %v: violated in %d of %d seeds, want %d%% to %d%%", k.scenario.Name, k.set, got, tried, k.least, k.most)
		}
	}
}

// Nothing but what a scenario is about makes the difference, and one knob mends it.
func TestSweepRedlockKnobs(t *testing.T) {
	testlevel.Costly(t)
	check(t, scenariotest.Few(t, 20, 1000, 20), []knob{
		{redlockClock(), nil, 50, 95},
		{redlockClock(), []engine.Value{{Name: "step", Text: "10ms"}}, 0, 10},
		{redlockAmnesia(), nil, 50, 95},
		{redlockAmnesia(), []engine.Value{{Name: "restart", Text: "1s"}}, 0, 0},
		{redlockScenario(), nil, 0, 0},
		{redlockScenario(), []engine.Value{{Name: "restart", Text: "0s"}}, 25, 90},
		{redlockScenario(), []engine.Value{{Name: "drift", Text: "50000"}}, 10, 60},
	})
}

// Who only draws from the declared fault models finds it too.
func TestSweepRedlockRandomHunts(t *testing.T) {
	testlevel.Costly(t)
	if testing.Short() && !sweep.On() {
		t.Skip("half the seeds show nothing")
	}
	h := engine.Hunt{From: 1, To: testlevel.Pick[uint64](t, 240, 240, 20_000), Workers: 2}
	for _, s := range []*engine.Scenario{redlockClock(), redlockAmnesia()} {
		s.Script = nil
		got := declared(t, h, s)
		t.Logf("%s: violated in %d drawn plans", s.Name, got)
		if got == 0 {
			t.Errorf("%s: no drawn plan of seeds %d to %d violates it", s.Name, h.From, h.To)
		}
	}
}

// Redlock too needs a small part of its bound.
func TestSweepRedlockProgressBound(t *testing.T) {
	grantedSoon(t, scenariotest.Few(t, 15, 1500, 30), redlockScenario())
}

// A mutant of the promise: no majority of the nodes is well, and nobody gets the lock.
func TestRedlockStallsWithoutAMajority(t *testing.T) {
	s := redlockScenario()
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Live.Core, d.Live.Bound = faults.AnyOf(v.Int("nodes")/2), 20*time.Second
		return d
	}
	for seed := uint64(1); seed <= 5; seed++ {
		if r := scenariotest.MustRun(t, s, scenariotest.Seeded(seed), engine.Options{}).Report; r.Verdict != "stalled" {
			t.Errorf("seed %d: %s, want stalled", seed, r.Verdict)
		}
	}
}
