package raft

import (
	"context"
	"reflect"
	"strings"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
)

// Over the same faults a leader that answers from memory gives old values in
// most runs, and one that asks a quorum first never does.
func TestStaleReadTwins(t *testing.T) {
	testlevel.Costly(t)
	const seeds = 60
	stale := 0
	for seed := uint64(1); seed <= seeds; seed++ {
		plan := faults.Plan{Version: faults.Version, Seed: seed}
		broken, fixed := scenariotest.MustRun(t, staleRead(), plan, engine.Options{}), scenariotest.MustRun(t, staleReadIndex(), plan, engine.Options{})
		for i := range broken.Plan.Faults {
			if a, b := symbolic(broken.Plan).Faults[i], symbolic(fixed.Plan).Faults[i]; !reflect.DeepEqual(a, b) {
				t.Fatalf("seed %d: the twins have the faults %v and %v", seed, a, b)
			}
		}
		if p, bad := fixed.Report.Violated(); bad {
			t.Errorf("seed %d: %s by index: %s", seed, p.Name, p.Detail)
		}
		p, bad := broken.Report.Violated()
		if !bad {
			continue
		}
		stale++
		if p.Name != kit.Linearizable || !strings.HasPrefix(p.Detail, "stale read: ") {
			t.Errorf("seed %d: %s: %s", seed, p.Name, p.Detail)
		}
	}
	t.Logf("%d of %d seeds have a stale read", stale, seeds)
	if stale < seeds/2 {
		t.Errorf("only %d of %d seeds have a stale read", stale, seeds)
	}
}

// ReadIndex, PreVote and CheckQuorum keep their promises under all faults that
// Raft must survive, in groups of every size.
func TestSweepKnobsOfRaft(t *testing.T) {
	testlevel.Costly(t)
	for _, nodes := range []string{"1", "2", "3", "4", "5"} {
		for _, on := range [][2]string{{"true", "true"}, {"true", "false"}, {"false", "true"}, {"false", "false"}} {
			set := []engine.Value{{Name: "nodes", Text: nodes}, {Name: "reads", Text: "index"}, {Name: "prevote", Text: on[0]}, {Name: "checkquorum", Text: on[1]}}
			r := scenariotest.Hunt(t, 4, 1000, 20, raftScenario(), set...)
			for _, f := range r.Failures {
				t.Errorf("%v, seed %d: %s: %s", set, f.Seed, f.Property, f.Detail)
			}
			if r.Exit() != 0 {
				t.Errorf("%v: exit %d over seeds %s", set, r.Exit(), r.Covered)
			}
		}
	}
}

// What the read scenarios declare fits other parameters too.
func TestSweepStaleReadIndexHoldsForAllParameters(t *testing.T) {
	testlevel.Costly(t)
	h := scenariotest.Seeds(t, 5, 200)
	for _, set := range [][]engine.Value{
		{{Name: "nodes", Text: "3"}}, {{Name: "nodes", Text: "4"}}, {{Name: "nodes", Text: "9"}}, {{Name: "clients", Text: "2"}}, {{Name: "clients", Text: "12"}, {Name: "ops", Text: "1200"}},
		{{Name: "keys", Text: "1"}}, {{Name: "keys", Text: "100"}}, {{Name: "ops", Text: "1"}},
	} {
		for _, s := range []*engine.Scenario{staleRead(), staleReadIndex()} {
			h.Scenario, h.Params = s, set
			if r, err := h.Run(context.Background()); err != nil || len(r.Failures) > 0 || r.Missing > 0 {
				t.Errorf("%s %v: %v, %+v", s.Name, set, err, r)
			}
		}
	}
}
