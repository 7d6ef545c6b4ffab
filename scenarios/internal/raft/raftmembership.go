package raft

import (
	"distsim/internal/hunt/engine"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/members"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// Leaders keep changing the members of their group, one server at a time or many. The first three servers
// begin.

// raftMembership changes several voters by joint consensus.
func raftMembership() *engine.Scenario {
	s := raftFamily("raft-membership", "membership changes by joint consensus", nil)
	s.Problems, s.Twin = []string{"split-brain"}, "raft-joint-naive"
	s.Params = kit.KVParams("5", 1)
	features{
		fixed:    map[string]string{"changes": "any"},
		defaults: map[string]string{"prevote": "true", "checkquorum": "true", "snapshots": "20", "trailing": "0"},
		draws: kit.Draws{"nodes": kit.Counts(3, 4, 5, 5, 6, 7), "clients": kit.Counts(1, 3, 3, 6), "keys": kit.Counts(1, 4, 4),
			"snapshots": kit.Counts(0, 5, 20, 20), "every": {"30ms", "30ms", "200ms", "200ms", "1s"}},
	}.addTo(s)
	return s
}

// firstVoters are the servers that begin.
func firstVoters(v engine.Values) []sim.NodeID { return kit.Servers(1, min(3, v.Int("nodes"))) }

// raftJointNaive goes over to any configuration at once: the majorities before and after need not have a
// server in common, and each elects a leader.
func raftJointNaive() *engine.Scenario {
	s := raftFamily("raft-joint-naive", "changes without joint consensus: split brain", func(v engine.Values) kv.Config {
		group := raft.Config{Peers: firstVoters(v), Change: members.AtOnce, PreVote: true, CheckQuorum: true}
		group.SnapshotEvery, group.Trailing = v.Int("snapshots"), -1 // who joins gets a snapshot
		return kv.Config{Reshape: v.Duration("every"), Raft: group}
	})
	s.Problems, s.Twin = []string{"split-brain"}, "raft-membership"
	s.Params = append(kit.KVParams("5", 1), kit.SnapshotsParam("20"), everyParam())
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declareRaft(v)
		d.Properties, d.Live = nil, nil
		for _, name := range []string{kit.Linearizable, "raft.one-leader-per-term", "raft.commit-on-disk", "raft.log-matching",
			"raft.leader-completeness", "raft.state-machine-safety", "raft.match-is-true", "panic"} {
			d.Properties = append(d.Properties, engine.Declared{Property: name, Promise: engine.SometimesFails})
		}
		return d
	}
	return s
}
