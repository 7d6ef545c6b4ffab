package raft

import (
	"slices"

	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios/internal/kit"
)

// snapshotMarks are what servers come to that take snapshots.
func snapshotMarks(v engine.Values) []string {
	if !slices.ContainsFunc(v, func(x engine.Value) bool { return x.Name == "snapshots" }) || v.Int("snapshots") == 0 {
		return nil
	}
	return []string{"snapshot installed"}
}

// raftSnapshot is Raft that compacts its log so often that a server needs a snapshot, in many pieces,
// when it was down or cut off.
func raftSnapshot() *engine.Scenario {
	s := raftFamily("raft-snapshot", "a Raft store that compacts its logs", nil)
	s.Problems = []string{"data-inconsistency"}
	s.Params = kit.KVParams("5", 1)
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		if every := v.Int("snapshots"); every > 0 && every <= 20 && v.Int("ops") >= 100 && v.Int("nodes") >= 3 {
			d.Demand = []run.Demand{{Mark: "snapshot installed"}}
		}
		return d
	}
	features{
		defaults: map[string]string{"snapshots": "10", "chunk": "64", "trailing": "0"},
		draws: kit.Draws{"nodes": kit.Counts(2, 3, 3, 3, 3, 3, 4, 5, 5, 7), "clients": kit.Counts(1, 3, 3, 6, 10), "keys": kit.Counts(1, 4, 4, 10, 30),
			"snapshots": kit.Counts(1, 3, 3, 10, 30), "chunk": kit.Counts(16, 64, 65536, 65536), "trailing": kit.Counts(0, 0, 0, 5)},
	}.addTo(s)
	return s
}
