package faults_test

import (
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
)

type (
	beatDue     struct{}
	electionDue struct{}
	twoTimers   struct{}
)

func (twoTimers) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if _, boots := m.(sim.Boot); boots {
		env.Arm(electionDue{}, 30*time.Millisecond)
		env.Arm(beatDue{}, 20*time.Millisecond)
	}
}

// The chosen timer fires once, and the other keeps its time.
func TestStoriesOfFireTimer(t *testing.T) {
	for name, want := range map[string][]sim.Time{"": {5 * ms, 30 * ms}, "electionDue": {5 * ms, 20 * ms}, "Due": {20 * ms, 30 * ms}} {
		w := sim.New(sim.Config{Records: true})
		w.AddServer(func() sim.Node { return twoTimers{} })
		install(t, w, faults.Entry{At: 5 * ms, Fault: faults.FireTimer{Target: faults.On(n(1)), Type: name}})
		w.RunUntil(50 * ms)
		var got []sim.Time
		for _, r := range w.Trace().Records() {
			if r.Kind == sim.KindTimer {
				got = append(got, r.At)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("type %q: timers fire at %v, want %v", name, got, want)
		}
		if name == "electionDue" {
			wantStory(t, w, "fire_timer")
		}
	}
}
