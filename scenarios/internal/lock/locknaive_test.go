package lock

import (
	"context"
	"math/rand/v2"
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// naiveLocks are the two, their knobs, and the least that they declare AlwaysFails for.
var naiveLocks = []struct {
	make  func() *engine.Scenario
	right engine.Value
	least []engine.Value
}{
	{lockNaivePut, engine.Value{Name: "take", Text: "if-absent"}, []engine.Value{{Name: "clients", Text: "2"}, {Name: "ops", Text: "10"}}},
	{lockNaiveDelete, engine.Value{Name: "unlock", Text: "compare"}, []engine.Value{{Name: "clients", Text: "3"}, {Name: "ops", Text: "90"}, {Name: "ttl", Text: "1s"}}},
}

// The mistake is all that is wrong: with the one call put right nothing is violated,
// though deletes are as late.
func TestSweepNaiveLocksPutRight(t *testing.T) {
	h := scenariotest.Few(t, 10, 800, 20)
	for _, c := range naiveLocks {
		huntNaiveLock(t, c.make(), h, c.right, engine.Value{Name: "ops", Text: "60"})
	}
}

// Nor is anything when any message may be late. The naive delete shows then too.
func TestSweepNaiveLocksPutRightUnderDelays(t *testing.T) {
	testlevel.Costly(t)
	h := scenariotest.Few(t, 25, 2000, 25)
	for _, c := range naiveLocks {
		s, declare := c.make(), c.make().Declare
		s.Script = nil
		s.Declare = func(v engine.Values) engine.Declaration {
			d := declare(v)
			d.Chaos, d.Model = kit.Seconds(10), faults.Model{Kinds: []faults.Kind{"delay"}, Delay: 2 * v.Duration("ttl")}
			return d
		}
		huntNaiveLock(t, s, h, c.right)
		if fixed := scenariotest.Fixed(h); declared(t, fixed, s) == 0 {
			t.Errorf("%s: under delays none of seeds %d to %d shows the mistake", s.Name, fixed.From, fixed.To)
		}
	}
}

// What they declare always comes in the smallest runs that they declare it for.
func TestSweepSmallestNaiveLocks(t *testing.T) {
	testlevel.Costly(t)
	h := scenariotest.Fixed(scenariotest.Few(t, 15, 800, 20))
	for _, c := range naiveLocks {
		huntNaiveLock(t, c.make(), h, c.least...)
		v, err := c.make().Resolve(c.least)
		if err != nil {
			t.Fatal(err)
		}
		if p := c.make().Declare(v).Promise("lock.one-holder"); p != engine.AlwaysFails {
			t.Errorf("%s: %v is declared, not always", c.make().Name, p)
		}
	}
}

func huntNaiveLock(t *testing.T, s *engine.Scenario, h engine.Hunt, params ...engine.Value) {
	t.Helper()
	h.Scenario, h.Params = s, params
	r, err := h.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	if r.Exit() != 0 || r.Ran != h.To-h.From+1 {
		t.Errorf("%s with %v: exit %d after %d runs: %+v", s.Name, params, r.Exit(), r.Ran, r.Failures)
	}
}

// Shrinking drops listed operations, so clients release locks that they never acquired, and acquire
// locks that they still hold. Correct locks pass that.
func TestSweepLocksPassWithOperationsDropped(t *testing.T) {
	for _, c := range []struct {
		scenario *engine.Scenario
		set      []faults.Param
	}{
		{lockNaivePut(), []faults.Param{{Name: "take", Value: "if-absent"}}},
		{lockNaiveDelete(), []faults.Param{{Name: "unlock", Value: "compare"}}},
		{redlockScenario(), nil}, {lockScenario(), nil}, {lockFencing(), nil},
	} {
		from, to := sweep.Seeds(t, testlevel.Size(1, 4), 300)
		for seed := from; seed <= to; seed++ {
			plan := scenariotest.Seeded(uint64(seed))
			plan.Params = append([]faults.Param{{Name: "ops", Value: "20"}}, c.set...)
			plan, _, err := c.scenario.ListOperations(plan)
			if err != nil {
				t.Fatal(err)
			}
			r := rand.New(rand.NewPCG(plan.Seed, 0))
			plan.Workload.Calls = slices.DeleteFunc(plan.Workload.Calls, func(faults.Call) bool { return r.IntN(2) == 0 })
			if p, bad := scenariotest.MustRun(t, c.scenario, plan, engine.Options{}).Report.Violated(); bad {
				t.Errorf("%s, seed %d: %s: %s", c.scenario.Name, seed, p.Name, p.Detail)
			}
		}
	}
}
