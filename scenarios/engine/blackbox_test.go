package engine

import (
	"errors"
	"reflect"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/testlevel"
	"distsim/sim"
	"distsim/sim/run"
)

func mustHunt(t *testing.T, h Hunt) *HuntReport {
	t.Helper()
	r, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// alarmed adds an invariant that every run violates.
func alarmed(s *Scenario) *Scenario {
	build := s.Build
	s.Build = func(b *Build) {
		build(b)
		b.World.AddInvariant(sim.Assert("alarm", func(*sim.World, sim.NodeID) error { return errors.New("always") }))
	}
	return s
}

func TestBlackBoxIgnoresInvariants(t *testing.T) {
	h := Hunt{Scenario: alarmed(named("raft-lease")), From: 1, To: 2}
	if r := mustHunt(t, h); len(r.Failures) != 1 || r.Failures[0].Property != "alarm" {
		t.Fatalf("an ordinary hunt found %+v", r.Failures)
	}
	h = Hunt{Scenario: alarmed(named("raft")), From: 1, To: repeatFrom, Drawn: true, BlackBox: true}
	if r := mustHunt(t, h); r.Exit() != 0 || r.Ran != repeatFrom || r.Declared != 0 || !r.BlackBox {
		t.Errorf("a black-box hunt: exit %d after %d seeds, with %+v", r.Exit(), r.Ran, r.Failures)
	}
}

func TestBlackBoxIgnoresWorkThatOnlyNodesShow(t *testing.T) {
	testlevel.Costly(t)
	s := named("twopc")
	build := s.Build
	s.Build = func(b *Build) {
		build(b)
		b.ComesToRest(run.Rest{Bound: time.Second, Open: func(*sim.World) error { return errors.New("n1 still has work") }})
	}
	h := Hunt{Scenario: s, From: 1, To: 2}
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
	s.Declare = func(v Values) Declaration {
		d := declare(v)
		d.Properties = nil
		return d
	}
	for _, crew := range []bool{false, true} {
		h := Hunt{Scenario: s, From: 1, To: 200, Drawn: true, BlackBox: true}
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
		again := mustRun(t, s, x.Plan, Options{})
		if differences, compared := again.Result.Differences(x.Plan.Expect); len(differences) > 0 || !compared {
			t.Errorf("the replay differs: %v", differences)
		}
		if !slices.ContainsFunc(again.Result.Findings, func(f run.Finding) bool { return f.Property == "alarm" }) {
			t.Error("the replay does not show the invariant")
		}
		if reflect.DeepEqual(x.Plan.Faults, mustRun(t, s, seeded(x.Seed), Options{}).Plan.Faults) || !x.Report.drawnFaults {
			t.Errorf("the faults are those of the script: %v", x.Plan.Faults)
		}
	}
}

// Every scenario can be hunted without its script, and none then misses an expected violation.
func TestBlackBoxOfEveryScenario(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range All() {
		if s.Script == nil {
			continue
		}
		if r := mustHunt(t, Hunt{Scenario: s, From: 1, To: 1, Drawn: true, BlackBox: true}); r.Missing > 0 || r.promise != Holds {
			t.Errorf("%s still requires a violation", s.Name)
		}
	}
}

func TestBlackBoxNeedsALocalScenario(t *testing.T) {
	s := &Scenario{Name: "remote", Elsewhere: func(faults.Plan, run.Options) (*run.Result, error) { return nil, errors.New("it ran") }}
	if _, err := (&Hunt{Scenario: s, From: 1, To: 1, BlackBox: true}).Run(t.Context()); !errors.Is(err, errBlackBoxElsewhere) {
		t.Errorf("got %v", err)
	}
}
