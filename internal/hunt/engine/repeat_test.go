package engine

import (
	"strings"
	"testing"
	"time"

	"distsim/internal/hunt"
	"distsim/sim"
)

// spoiled is a scenario whose only client does something once in each run.
func spoiled(deed func(p *sim.Proc)) *Scenario {
	return &Scenario{
		Name:    "spoiled",
		Declare: func(Values) Declaration { return Declaration{Chaos: time.Second, Quiet: time.Second} },
		Build:   func(b *Build) { b.World.AddClient(sim.Go(deed)) },
	}
}

func huntSeeds(t *testing.T, h Hunt) *HuntReport {
	t.Helper()
	rep, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return rep
}

// A hunt ends by running its first seeds again.
func TestHuntFindsLeaks(t *testing.T) {
	runs := 0
	rep := huntSeeds(t, Hunt{Scenario: spoiled(func(p *sim.Proc) { runs++; p.Sleep(time.Duration(min(runs, 25)) * time.Millisecond) }), From: 1, To: 30})
	if len(rep.Failures) != 1 || rep.Failures[0].Property != "deterministic" || !strings.Contains(rep.Failures[0].Detail, "earlier runs left behind") || rep.Exit() != 1 {
		t.Errorf("got %+v, want one failure", rep.Failures)
	}
	if rep := huntSeeds(t, Hunt{Scenario: spoiled(func(p *sim.Proc) { p.Sleep(time.Millisecond) }), From: 1, To: 30}); len(rep.Failures) != 0 {
		t.Errorf("without a leak: %+v", rep.Failures)
	}
}

// A hunt goes on after code that does not return, and ends after a few of those.
func TestHuntEndsAfterAFewHangs(t *testing.T) {
	over := make(chan struct{})
	defer close(over)
	s := spoiled(func(p *sim.Proc) {
		if p.Duration("draw", sim.Uniform(0, 3)) == 0 {
			<-over
		}
	})
	s.Hang = 40 * time.Millisecond
	rep := huntSeeds(t, Hunt{Scenario: s, From: 1, To: 1 << 40, Keep: true})
	if len(rep.Failures) != hunt.MostHangs || rep.Failures[0].Property != "hang" || rep.Exit() != 2 || rep.Failures[0].Report.Exit() != 2 || rep.Ran < hunt.MostHangs || rep.Ran > 100 {
		t.Errorf("after %d runs: %+v, want %d hangs", rep.Ran, rep.Failures, hunt.MostHangs)
	}
}

func TestHuntNoticesAFailureThatRepeatsOnlyOften(t *testing.T) {
	for _, odd := range []int{30, -1} {
		runs := 0
		s := spoiled(func(p *sim.Proc) {
			if runs++; runs == odd {
				p.Sleep(time.Millisecond)
			}
			panic("broken")
		})
		rep := huntSeeds(t, Hunt{Scenario: s, From: 1, To: 1})
		want := map[int]string{30: "deterministic", -1: "panic"}[odd]
		if len(rep.Failures) != 1 || rep.Failures[0].Property != want || rep.Causes[0].Property != want {
			t.Errorf("got %+v, want one violation of %s", rep.Failures, want)
		}
	}
}
