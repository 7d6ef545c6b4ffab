package raft

import (
	"cmp"
	"slices"

	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/scenarios/engine"
	"distsim/scenarios/internal/kit"
	"distsim/sim/run"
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
	s := raftFamily("raft-snapshot", "a Raft store that compacts its logs", compacting)
	s.Problems = []string{"data-inconsistency"}
	s.Params = kit.Drawing(append(kit.KVParams("5", 1), kit.SnapshotsParam("10"),
		engine.Param{Name: "chunk", Default: "64", Min: 1, Max: 1_000_000, Help: "bytes per snapshot message"},
		engine.Param{Name: "trailing", Default: "0", Max: 1_000_000, Help: "entries kept in memory after compaction, for followers that lag slightly"}),
		kit.Draws{"nodes": kit.Counts(2, 3, 3, 4, 5, 5, 7), "clients": kit.Counts(1, 3, 3, 6), "keys": kit.Counts(1, 4, 4, 10),
			"snapshots": kit.Counts(3, 10, 10, 30), "chunk": kit.Counts(16, 64, 64, 1000), "trailing": kit.Counts(0, 0, 5)})
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		if every := v.Int("snapshots"); every > 0 && every <= 20 && v.Int("ops") >= 100 && v.Int("nodes") >= 3 {
			d.Demand = []run.Demand{{Mark: "snapshot installed"}}
		}
		return d
	}
	return s
}

func compacting(v engine.Values) kv.Config {
	return kv.Config{Raft: raft.Config{SnapshotEvery: v.Int("snapshots"), SnapshotChunk: v.Int("chunk"), Trailing: cmp.Or(v.Int("trailing"), -1)}}
}
