package faults_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// budgeted generates the faults of a club of three, with a budget for restarts. It returns when each server was restarted.
func budgeted(t *testing.T, seed uint64, budget map[uint32]int) (restarts map[sim.NodeID][]sim.Time, timed bool) {
	m := patternsModel()
	m.Kinds = append(m.Kinds, "wipe")
	w := newClub(3, sim.Config{Seed: seed}).world
	settings.Of(w).Boots = budget
	in, err := faults.Generate(m, w, time.Duration(scenesPhase))
	if err != nil {
		t.Fatal(err)
	}
	restarts = map[sim.NodeID][]sim.Time{}
	w.AddInvariant(sim.Observe(func(w *sim.World, id sim.NodeID) {
		if id.IsServer() && int(w.Incarnation(id)) > len(restarts[id])+1 {
			restarts[id] = append(restarts[id], w.Now())
		}
	}))
	finish(w, in)
	return restarts, in.Scenes() == nil
}

func TestEveryPlannerKeepsToTheBudgetOfBoots(t *testing.T) {
	testlevel.Costly(t)
	n1, n2, n3 := sim.Server(1), sim.Server(2), sim.Server(3)
	budget := map[uint32]int{uint32(n1): 2, uint32(n2): 2, uint32(n3): 2}
	exceeds := map[bool]int{} // without the budget, by whether the planner is the timed one
	for seed := range uint64(150) {
		free, timed := budgeted(t, seed, nil)
		limited, _ := budgeted(t, seed, budget)
		most := 4 // one restart, and then all three servers together
		if timed {
			most = 2
		}
		before, after := len(free[n1])+len(free[n2])+len(free[n3]), len(limited[n1])+len(limited[n2])+len(limited[n3])
		if after > most || before > most && after == 0 && !timed {
			t.Errorf("seed %d has %d restarts in place of %d, want 1 to %d", seed, after, before, most)
		}
		if before > most {
			exceeds[timed]++
		}
	}
	if exceeds[true] == 0 || exceeds[false] == 0 {
		t.Errorf("%d timed seeds and %d others needed the budget, want some of each", exceeds[true], exceeds[false])
	}
}

func TestCheapRestartsGoOnThroughoutARun(t *testing.T) {
	costly, cheap := sim.Server(1), sim.Server(2)
	budget := map[uint32]int{uint32(costly): 2, uint32(cheap): 60, uint32(sim.Server(3)): 60}
	both := 0
	for seed := range uint64(150) {
		restarts, timed := budgeted(t, seed, budget)
		if timed {
			continue
		}
		if at := restarts[costly]; len(at) > 2 || len(at) == 2 && at[1] < scenesPhase/3 {
			t.Errorf("seed %d restarts the costly server at %v, want at most two restarts, and one in the first third", seed, at)
		}
		if at := restarts[cheap]; len(restarts[costly]) == 2 && len(at) >= 8 && at[len(at)-1] > scenesPhase*3/4 {
			both++
		}
	}
	if both == 0 {
		t.Error("no seed restarts the costly server twice, and a cheap one often and until the end")
	}
}
