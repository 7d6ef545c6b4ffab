package engine

import (
	"context"
	"encoding/json"
	"math"
	"reflect"
	"testing"
	"time"

	"distsim/internal/testlevel"
	"distsim/sim"
	"distsim/sim/run"
)

// inBatches is a crew whose batches grow from one seed on, and travel as JSON.
func inBatches(h Hunt) Crew {
	return func(ctx context.Context, enter func(*Batch) (bool, error)) error {
		for from, n := h.From, uint64(0); ; from, n = from+n+1, n+1 {
			sent, err := h.Batch(ctx, from, from+min(n, h.To-from))
			if err != nil {
				return err
			}
			var got Batch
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

func wantSameWithCrew(t *testing.T, h Hunt) {
	t.Helper()
	report := func(h Hunt) (string, int) {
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
	all := All()
	few := []*Scenario{named("raft"), named("split-brain"), named("livelock"), named("twopc"), named("twopc-batch")} // the last three take measures
	for _, s := range testlevel.Pick(t, all[:2], few, all) {
		wantSameWithCrew(t, Hunt{Scenario: s, From: math.MaxUint64 - 4, To: math.MaxUint64, Declared: 2, Drawn: true})
	}
}

func TestCrewFindsTheSameFailures(t *testing.T) {
	s, _ := Find(All(), "figure-8")
	declare := s.Declare
	s.Declare = func(v Values) Declaration {
		d := declare(v)
		d.Properties = nil // so all must hold
		return d
	}
	for from := range uint64(8) {
		wantSameWithCrew(t, Hunt{Scenario: s, From: from, To: 12, Keep: from == 0})
	}
}

// State that runs share is noticed, also if only the very first run differs.
func TestCrewRepeatsTheFirstSeeds(t *testing.T) {
	hunt := func(unsteady time.Duration) *HuntReport {
		var runs time.Duration
		s := &Scenario{Name: "leaky", Declare: func(Values) Declaration { return Declaration{Chaos: time.Second} },
			Config: func(Values) sim.Config { return sim.Config{} },
			Build: func(b *Build) {
				b.World.AddServer(sim.Go(func(p *sim.Proc) { runs++; p.Sleep(min(runs-1, unsteady)) }))
			}}
		h := Hunt{Scenario: s, From: 1, To: 30}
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

func TestMergedPoolsRoundAlike(t *testing.T) {
	testlevel.Costly(t)
	const values = poolExact + 1000
	for _, split := range []int64{10, values / 2, values - 10} {
		var whole pool
		var parts [2]pool
		for v := range int64(values) {
			whole.add(v)
			parts[min(1, v/split)].add(v)
		}
		if parts[0].merge(&parts[1]); !reflect.DeepEqual(parts[0], whole) {
			t.Errorf("split at %d: got %+v, want %+v", split, parts[0].times(values), whole.times(values))
		}
	}
}
