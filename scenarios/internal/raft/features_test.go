package raft

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// featured are the scenarios with the shared parameters.
func featured() []*engine.Scenario {
	return slices.DeleteFunc(All(), func(s *engine.Scenario) bool {
		return !slices.ContainsFunc(s.Params, func(p engine.Param) bool { return p.Name == "pace" })
	})
}

// runWith runs a seed with parameters such as "reads=lease pace=bursts".
func runWith(t *testing.T, s *engine.Scenario, plan faults.Plan, params string) *engine.Run {
	t.Helper()
	for p := range strings.FieldsSeq(params) {
		name, value, _ := strings.Cut(p, "=")
		plan.Params = append(plan.Params, faults.Param{Name: name, Value: value})
	}
	return scenariotest.MustRun(t, s, plan, engine.Options{})
}

// Some seed of every hunt has all the features that the scenario does not fix.
func TestHuntsCombineFeatures(t *testing.T) {
	lacks := func(v engine.Value) bool {
		off := []engine.Value{{Name: "handover", Text: "0s"}, {Name: "snapshots", Text: "0"}, {Name: "changes", Text: "none"}, {Name: "script", Text: "true"}}
		return slices.Contains(off, v) || v.Name == "reads" && v.Text != "lease"
	}
	for _, s := range featured() {
		found := false
		for seed := uint64(1); seed <= 500 && !found; seed++ {
			v, err := s.Shape(seed, nil)
			found = err == nil && !slices.ContainsFunc(v, lacks) && s.Declare(v).Model.Allows("crash")
		}
		if !found {
			t.Errorf("%s: none of 500 seeds has all features", s.Name)
		}
	}
}

// Every shared parameter changes the run.
func TestFeaturesTakeEffect(t *testing.T) {
	const base = "ops=100 checkquorum=true snapshots=5 changes=single"
	hash := func(params string) string {
		return runWith(t, raftScenario(), scenariotest.Seeded(1), base+" "+params).Report.TraceHash
	}
	seen := map[string]string{hash(""): "the base"}
	for p := range strings.FieldsSeq("reads=index reads=lease prevote=true checkquorum=false handover=100ms batch=1 window=10 snapshots=0 chunk=16 trailing=0 " +
		"changes=none changes=any every=30ms mix=appends mix=reads mix=rare-writes pace=sparse pace=pauses pace=bursts scale=2") {
		h := hash(p)
		if other, ok := seen[h]; ok {
			t.Errorf("%s gives the same run as %s", p, other)
		}
		seen[h] = p
	}
}

// Even without faults, the writes of these workloads stop for longer than an election timeout.
func TestWorkloadsPauseTheirWrites(t *testing.T) {
	for params, want := range map[string]bool{"pace=steady": false, "pace=pauses": true, "pace=bursts": true, "mix=rare-writes": true} {
		plan := faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}, Calm: true}
		var last, longest time.Duration
		for _, o := range runWith(t, raftScenario(), plan, "clients=1 mix=appends "+params).World.History() {
			if !o.Input.(ops.Op).Kind.ReadOnly() && o.ID.Client == 1 {
				if last > 0 {
					longest = max(longest, o.InvokedAt-last)
				}
				last = o.ReturnedAt
			}
		}
		if got := longest > 400*time.Millisecond; got != want {
			t.Errorf("%s: the longest time without a write is %v", params, longest)
		}
	}
}

// The model of leases has crashes, and no clock that is wrong by more than ppm.
func TestLeaseModel(t *testing.T) {
	n1 := faults.On(sim.Server(1))
	for _, c := range []struct {
		fault  faults.Fault
		inside bool
	}{
		{faults.Crash{Target: n1}, true},
		{faults.ClockDrift{Target: n1, PPM: -200_000}, true},
		{faults.ClockDrift{Target: n1, PPM: -200_001}, false},
		{faults.ClockFreeze{Target: n1}, false},
	} {
		system, _, err := raftLease().System(nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := system.Model.Check([]faults.Entry{{Fault: c.fault, For: time.Second}}); (err == nil) != c.inside {
			t.Errorf("%v: got %v, want inside the model: %t", c.fault, err, c.inside)
		}
	}
}

func TestScriptIsOptional(t *testing.T) {
	for _, s := range []*engine.Scenario{raftLease(), raftSingleChange(), staleReadIndex()} {
		for params, want := range map[string]bool{"script=true": false, "script=false": true} {
			if got := runWith(t, s, scenariotest.Seeded(1), "ops=10 "+params).Result.DrawnFaults; got != want {
				t.Errorf("%s with %s: faults are generated: %t, want %t", s.Name, params, got, want)
			}
		}
	}
}

func TestSweepFeaturesTogether(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range featured() {
		t.Run(s.Name, func(t *testing.T) {
			h := scenariotest.Few(t, 5, 1000, 25)
			h.Scenario, h.Drawn = s, true
			r, err := h.Run(context.Background())
			if err != nil {
				t.Fatal(err)
			}
			if len(r.Failures) > 0 || r.Undecided > 0 {
				t.Errorf("failures: %v; %d inconclusive runs: %s", r.Failures, r.Undecided, r.Reason)
			}
		})
	}
}
