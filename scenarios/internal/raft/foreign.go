package raft

import (
	"time"

	"distsim/checker"
	"distsim/scenarios/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
)

// RaftStore is the scenario raft with servers of another implementation; see scenarios.RaftStore.
func RaftStore(name, shows string, servers func(*engine.Build), applied func(*sim.World) func([]history.Op) []int) *engine.Scenario {
	s := raftFamily(name, shows, nil)
	s.Params = kit.KVParams("5", 1)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Model.Types, d.Model.Moments = nil, nil
		return d
	}
	s.Build = func(b *engine.Build) {
		servers(b)
		kit.AddKVClients(b, sim.Uniform(0, 40*time.Millisecond))
	}
	s.Judge = func(_ engine.Values, w *sim.World) ([]checker.Result, error) { return kit.JudgeKeys(w, applied(w)) }
	return s
}
