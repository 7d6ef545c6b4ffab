package raft

import (
	"slices"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/sim"
)

// Under both rules the script erases the client's write from every log. Only the naive rule has
// committed it before, and large batches hide that.
func TestFigure8OverwritesTheEntry(t *testing.T) {
	testlevel.Costly(t)
	const runs, most = 100, 70
	for _, c := range []struct {
		scenario, batch string
		committed       bool
	}{{"figure-8", "1", true}, {"figure-8-own-term", "1", false}, {"figure-8", "64", false}} {
		erased, lost := 0, 0
		for seed := uint64(1); seed <= runs; seed++ {
			plan := scenariotest.Seeded(seed)
			plan.Params = []faults.Param{{Name: "batch", Value: c.batch}}
			run := scenariotest.MustRun(t, scenariotest.MustFind(t, All(), c.scenario), plan, engine.Options{})
			if !writeErased(run.World) {
				continue
			}
			erased++
			if slices.ContainsFunc(run.World.Violations(), func(v sim.Violation) bool { return v.Property == "raft.state-machine-safety" }) {
				lost++
			}
		}
		if (erased >= most) != (c.batch == "1") || c.committed && lost < most || !c.committed && lost > 0 {
			t.Errorf("%s, batch=%s: the write is erased in %d of %d runs, after a commit in %d", c.scenario, c.batch, erased, runs, lost)
		}
	}
}

// writeErased reports whether entry 2 is of term 2 on every server: the write was of term 1.
func writeErased(w *sim.World) bool {
	return !slices.ContainsFunc(w.Servers(), func(id sim.NodeID) bool {
		term, _ := w.Node(id).(*kv.Server).Group("raft").Entry(2)
		return term != 2
	})
}
