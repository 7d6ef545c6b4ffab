package raft

import (
	"time"

	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/members"
	"distsim/scenarios/engine"
	"distsim/scenarios/internal/kit"
)

// Leaders keep changing the members of their group, one server at a time or many. The first three servers
// begin.

// raftMembership changes several voters by joint consensus.
func raftMembership() *engine.Scenario {
	s := changing("raft-membership", "membership changes by joint consensus", members.Safest)
	s.Twin = "raft-joint-naive"
	s.Params = kit.Drawing(s.Params, kit.Draws{"nodes": kit.Counts(3, 4, 5, 5, 6, 7), "clients": kit.Counts(1, 3, 3, 6), "keys": kit.Counts(1, 4, 4),
		"snapshots": kit.Counts(0, 5, 20, 20), "every": {"50ms", "200ms", "200ms", "1s"}})
	return s
}

// raftJointNaive goes over to any configuration at once: the majorities before and after need not have a
// server in common, and each elects a leader.
func raftJointNaive() *engine.Scenario {
	s := changing("raft-joint-naive", "changes without joint consensus: split brain", members.AtOnce)
	s.Twin = "raft-membership"
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Properties = nil
		for _, name := range []string{kit.Linearizable, "raft.one-leader-per-term", "raft.commit-on-disk", "raft.log-matching",
			"raft.leader-completeness", "raft.state-machine-safety", "raft.match-is-true", "panic"} {
			d.Properties = append(d.Properties, engine.Declared{Property: name, Promise: engine.SometimesFails})
		}
		return d
	}
	return s
}

func changing(name, shows string, change members.Path) *engine.Scenario {
	s := raftFamily(name, shows, func(v engine.Values) kv.Config {
		group := raft.Config{Peers: kit.Servers(1, min(3, v.Int("nodes"))), Change: change, PreVote: true, CheckQuorum: true}
		group.SnapshotEvery, group.Trailing = v.Int("snapshots"), -1 // who joins gets a snapshot
		return kv.Config{Reshape: v.Duration("every"), Raft: group}
	})
	s.Problems = []string{"split-brain"}
	s.Params = append(kit.KVParams("5", 1), kit.SnapshotsParam("20"),
		engine.Param{Name: "every", Kind: engine.Duration, Default: "200ms", Min: int64(time.Millisecond), Max: int64(time.Minute), Help: "time between membership changes"})
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Live = nil // no majority of the servers need be one of the group
		return d
	}
	return s
}
