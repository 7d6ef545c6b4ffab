package raft

import (
	"testing"
	"time"

	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

var adapter = protocoltest.Raft{
	Server:  newServer,
	Timeout: maxElection,
	Call: func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
		reply, ok := sim.Call[response](p, to, command{id, op}, maxElection)
		return reply.Result, ok && reply.OK
	},
	State: func(node sim.Node) protocoltest.RaftState {
		s := node.(*server)
		return protocoltest.RaftState{
			Term:          s.term,
			VotedFor:      s.vote,
			Leader:        s.role == leader,
			CommitIndex:   s.commit,
			LastIndex:     s.lastIndex(),
			SnapshotIndex: s.snap.Index,
			TermAt:        s.termAt,
		}
	},
	ReadsLocally: func(node sim.Node) bool { return node.(*server).readsLocally() },
}

func config() simtest.Config {
	return adapter.Config().WithClockSkew(maxDriftPPM, time.Second)
}

func TestSeeds(t *testing.T) {
	simtest.Run(t, config(), func(_ *testing.T, w *sim.World) { adapter.Build(w) })
}

func TestRapid(t *testing.T) {
	simtest.Check(t, config(), adapter.Build)
}
