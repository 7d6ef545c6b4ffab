package raft

import (
	"distsim/checker"
	"distsim/internal/hunt/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
	"distsim/sim/history"
)

// RaftStore is the scenario raft with servers of another implementation; see scenarios.RaftStore.
func RaftStore(name, shows string, servers func(*engine.Build), applied func(*sim.World) func([]history.Op) []int) *engine.Scenario {
	s := raftFamily(name, shows, nil)
	s.Params = append(kit.KVParams("5", 1), workloadParams()...)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Model.Types, d.Model.Moments = nil, nil
		return declareWorkload(d, v)
	}
	s.Build = func(b *engine.Build) {
		servers(b)
		addWorkload(b, b.Values, usualThink, s.Declare(b.Values).Chaos)
	}
	s.Judge = func(_ engine.Values, w *sim.World) ([]checker.Result, error) { return kit.JudgeKeys(w, applied(w)) }
	return s
}
