package engine_test

import (
	"errors"
	"reflect"
	"slices"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

func mustHunt(t *testing.T, h engine.Hunt) *engine.HuntReport {
	t.Helper()
	r, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// alarmed adds an invariant that every run violates.
func alarmed(s *engine.Scenario) *engine.Scenario {
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		b.World.AddInvariant(sim.Assert("alarm", func(*sim.World, sim.NodeID) error { return errors.New("always") }))
	}
	return s
}

func TestBlackBoxIgnoresInvariants(t *testing.T) {
	h := engine.Hunt{Scenario: alarmed(named("raft-lease")), From: 1, To: 2}
	if r := mustHunt(t, h); len(r.Failures) != 1 || r.Failures[0].Property != "alarm" {
		t.Fatalf("an ordinary hunt found %+v", r.Failures)
	}
	const repeatFrom = 20 // with so many seeds a hunt repeats its first
	h = engine.Hunt{Scenario: alarmed(named("raft")), From: 1, To: repeatFrom, Drawn: true, BlackBox: true}
	if r := mustHunt(t, h); r.Exit() != 0 || r.Ran != repeatFrom || r.Declared != 0 || !r.BlackBox {
		t.Errorf("a black-box hunt: exit %d after %d seeds, with %+v", r.Exit(), r.Ran, r.Failures)
	}
}

func TestBlackBoxIgnoresWorkThatOnlyNodesShow(t *testing.T) {
	testlevel.Costly(t)
	s := named("twopc")
	build := s.Build
	s.Build = func(b *engine.Build) {
		build(b)
		b.ComesToRest(run.Rest{Bound: time.Second, Open: func(*sim.World) error { return errors.New("n1 still has work") }})
	}
	h := engine.Hunt{Scenario: s, From: 1, To: 2}
	if r := mustHunt(t, h); len(r.Failures) != 1 || r.Failures[0].Property != run.RestProperty {
		t.Fatalf("an ordinary hunt found %+v", r.Failures)
	}
	h.BlackBox = true
	if r := mustHunt(t, h); len(r.Failures) > 0 || r.Ran != 2 {
		t.Errorf("a black-box hunt found %+v in %d seeds", r.Failures, r.Ran)
	}
}

// The checker's violations count. Their plans have generated faults, and replay as they expect, invariants included.
func TestBlackBoxPlansReplay(t *testing.T) {
	s := alarmed(named("split-brain"))
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties = nil
		return d
	}
	for _, crew := range []bool{false, true} {
		h := engine.Hunt{Scenario: s, From: 1, To: 200, Drawn: true, BlackBox: true}
		if crew {
			h.Crew = inBatches(h)
		}
		r := mustHunt(t, h)
		if len(r.Failures) != 1 || r.Failures[0].Property != "linearizable" || r.Failures[0].Replay != nil {
			t.Fatalf("crew %t: got %+v, want a violation of linearizable that only its plan repeats", crew, r.Failures)
		}
		x := &r.Failures[0]
		if err := h.Again(x); err != nil {
			t.Fatal(err)
		}
		again := mustRun(t, s, x.Plan, engine.Options{})
		if differences, compared := again.Result.Differences(x.Plan.Expect); len(differences) > 0 || !compared {
			t.Errorf("the replay differs: %v", differences)
		}
		if !slices.ContainsFunc(again.Result.Findings, func(f run.Finding) bool { return f.Property == "alarm" }) {
			t.Error("the replay does not show the invariant")
		}
		if reflect.DeepEqual(x.Plan.Faults, mustRun(t, s, seeded(x.Seed), engine.Options{}).Plan.Faults) {
			t.Errorf("the faults are those of the script: %v", x.Plan.Faults)
		}
	}
}

// Every scenario can be hunted without its script, and none then misses an expected violation.
func TestBlackBoxOfEveryScenario(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range scenarios.All() {
		if s.Script == nil {
			continue
		}
		h := engine.Hunt{Scenario: s, From: 1, To: 1, Drawn: true, BlackBox: true}
		h.Simctl.Shard = hunt.Shard{Index: 1, Count: 2} // a shard's report says what the whole hunt expects
		if r := mustHunt(t, h); r.Missing > 0 || r.Shards[0].Expects {
			t.Errorf("%s still requires a violation", s.Name)
		}
	}
}
