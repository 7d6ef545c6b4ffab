package scenarios_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"distsim/checker"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
)

// A run that never ends does not hold up a hunt whose time is up, and what was found after it is
// not lost.
func TestHuntWithARunThatNeverEnds(t *testing.T) {
	gate := make(chan struct{})
	defer close(gate)
	s := &scenarios.Scenario{
		Name:    "stuck",
		Declare: func(scenarios.Values) scenarios.Declaration { return scenarios.Declaration{Chaos: time.Second} },
		Config:  func(scenarios.Values) sim.Config { return sim.Config{} },
		Build: func(b *scenarios.Build) {
			b.JudgeBy(func() ([]checker.Result, error) {
				r := checker.Result{Property: "odd", Verdict: checker.Holds}
				switch b.World.Seed() {
				case 5:
					<-gate
				case 7, 8:
					r.Verdict = checker.Violated
				}
				return []checker.Result{r}, nil
			})
		},
	}
	var told []uint64
	var last engine.HuntState
	hunt := engine.Hunt{Scenario: s, From: 1, To: 9, Workers: 2, Keep: true, For: 100 * time.Millisecond, Patience: time.Millisecond, Every: time.Millisecond,
		Found: func(x engine.Failure, _ bool) { told = append(told, x.Seed) },
		Save:  func(state engine.HuntState) { last = state }}
	r, err := hunt.Run(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	if r.Covered != "1-4" || !slices.Equal(r.Stuck, []uint64{5}) || !slices.Equal(told, []uint64{7, 8}) || r.Exit() != 1 {
		t.Errorf("covered %s, stuck %v, failures %v, exit %d; want 1-4, 5, 7 and 8, and 1", r.Covered, r.Stuck, told, r.Exit())
	}
	if last.Ran != 4 || last.Over {
		t.Errorf("the hunt is said to be at %d, over %v; want 4, and not", last.Ran, last.Over)
	}
}

func TestAShortHuntRunsItsFirstSeed(t *testing.T) {
	late, cancel := context.WithDeadline(t.Context(), time.Time{})
	defer cancel()
	s, _ := scenarios.Find(scenarios.All(), "split-brain-quorum")
	rep, err := (&engine.Hunt{Scenario: s, From: 1, To: 9, Workers: 2, For: time.Millisecond}).Run(late)
	if err != nil || rep.Ran != 1 {
		t.Errorf("got %+v and %v, want one seed", rep, err)
	}
}
