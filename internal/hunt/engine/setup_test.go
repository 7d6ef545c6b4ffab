package engine

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

func TestScenarioIsSetUpAndSettles(t *testing.T) {
	recording := func(name string, after time.Duration) func() sim.Node {
		return sim.Go(func(p *sim.Proc) {
			p.Sleep(after)
			p.Invoke(p.NextOp(), name).OK(true)
		})
	}
	s := &Scenario{
		Name: "phases",
		Declare: func(Values) Declaration {
			return Declaration{Chaos: time.Second, Quiet: time.Second, Settle: time.Minute}
		},
		Build: func(b *Build) { b.World.AddClient(recording("work", 0)) },
		Setup: func(Values) sim.Node { return recording("migrate", 5*time.Second)() },
		Audit: func(Values) sim.Node { return recording("read", 0)() },
	}
	r, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, op := range r.World.History() {
		got = append(got, op.Input.(string)+" at "+op.InvokedAt.String())
	}
	want := []string{"migrate at 5s", "work at 5.001s", "read at 5.001s", "read at 1m5.001s"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
