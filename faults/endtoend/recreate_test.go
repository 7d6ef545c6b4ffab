package faults_test

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/sim"
	"distsim/sim/simtest"
)

// container claims to run an image. The tests of sim/guest/docker run real ones.
type container struct{}

func (container) Program() guests.Program {
	return guests.Program{Name: "web", Native: true, HasImage: true}
}
func (container) Step(*sim.Env, sim.NodeID, sim.Message) {}

func newContainer() sim.Node { return container{} }

func TestStoriesOfRecreate(t *testing.T) {
	w := sim.New(sim.Config{Records: true})
	w.AddServer(guests.Mark(newContainer))
	install(t, w, between(5*ms, 20*ms, faults.Recreate{Target: faults.On(n(1))}))
	w.RunUntil(50 * ms)
	wantStory(t, w, "recreate")
}

func TestRecreateIsGeneratedOnlyOnRequestAndForImages(t *testing.T) {
	targets := func(m faults.Model) (all []string) {
		for seed := range uint64(40) {
			w := nativeWorld(t, seed)
			w.AddServer(guests.Mark(newContainer))
			for _, e := range faultPhase(t, m, w).Resolved() {
				if e.Fault.Kind() == "recreate" {
					all = append(all, aimOf(e))
				}
			}
		}
		return slices.Compact(all)
	}
	m := simtest.Standard().Faults
	m.Patterns = false // which take most seeds from the planner that draws every kind
	if got := targets(m); len(got) > 0 {
		t.Errorf("by default it strikes %v", got)
	}
	m.Kinds = append(m.Kinds, "recreate")
	if got := targets(m); !slices.Equal(got, []string{"n5"}) {
		t.Errorf("it strikes %v, want n5", got)
	}
}
