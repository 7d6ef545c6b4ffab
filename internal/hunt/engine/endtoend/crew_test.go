package engine_test

import (
	"context"
	"encoding/json"
	"math"
	"testing"
	"time"

	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
	"distsim/sim"
)

// inBatches is a crew whose batches grow from one seed on, and travel as JSON.
func inBatches(h engine.Hunt) engine.Crew {
	return func(ctx context.Context, enter func(*engine.Batch) (bool, error)) error {
		for from, n := h.From, uint64(0); ; from, n = from+n+1, n+1 {
			sent, err := h.Batch(ctx, from, from+min(n, h.To-from))
			if err != nil {
				return err
			}
			var got engine.Batch
			data, _ := json.Marshal(sent)
			if err := json.Unmarshal(data, &got); err != nil {
				return err
			}
			if more, err := enter(&got); !more {
				return err
			}
		}
	}
}

func wantSameWithCrew(t *testing.T, h engine.Hunt) {
	t.Helper()
	report := func(h engine.Hunt) (string, int) {
		r, err := h.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		r.WallNS = 0
		data, _ := json.Marshal(r)
		return string(data), r.Exit()
	}
	want, wantExit := report(h)
	h.Crew = inBatches(h)
	if got, exit := report(h); got != want || exit != wantExit {
		t.Errorf("%s: with a crew, exit %d:\n%s\nwithout, exit %d:\n%s", h.Scenario.Name, exit, got, wantExit, want)
	}
}

func TestSweepCrewChangesNoReport(t *testing.T) {
	all := scenarios.All()
	few := []*engine.Scenario{named("raft"), named("split-brain"), named("livelock"), named("twopc"), named("twopc-batch")} // the last three take measures
	for _, s := range testlevel.Pick(t, all[:2], few, all) {
		wantSameWithCrew(t, engine.Hunt{Scenario: s, From: math.MaxUint64 - 4, To: math.MaxUint64, Declared: 2, Drawn: true})
	}
}

func TestCrewFindsTheSameFailures(t *testing.T) {
	s, _ := engine.Find(scenarios.All(), "figure-8")
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties = nil // so all must hold
		return d
	}
	for from := range uint64(8) {
		wantSameWithCrew(t, engine.Hunt{Scenario: s, From: from, To: 12, Keep: from == 0})
	}
}

// State that runs share is noticed, also if only the very first run differs.
func TestCrewRepeatsTheFirstSeeds(t *testing.T) {
	hunt := func(unsteady time.Duration) *engine.HuntReport {
		var runs time.Duration
		s := &engine.Scenario{Name: "leaky", Declare: func(engine.Values) engine.Declaration { return engine.Declaration{Chaos: time.Second} },
			Config: func(engine.Values) sim.Config { return sim.Config{} },
			Build: func(b *engine.Build) {
				b.World.AddServer(sim.Go(func(p *sim.Proc) { runs++; p.Sleep(min(runs-1, unsteady)) }))
			}}
		h := engine.Hunt{Scenario: s, From: 1, To: 30}
		h.Crew = inBatches(h)
		r, err := h.Run(t.Context())
		if err != nil || r.Ran != 30 || r.Exit() != 1 {
			t.Fatalf("%+v, %v", r, err)
		}
		return r
	}
	if r := hunt(1000); len(r.Failures) != 1 || r.Failures[0].Property != run.DeterministicProperty {
		t.Errorf("every run differs: %+v", r)
	}
	if r := hunt(1); r.Setback == nil || r.Setback.From != 1 {
		t.Errorf("the first run differs: %+v", r)
	}
}
