package protocoltest_test

import (
	"distsim/nodes/kv"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

var myRaft = protocoltest.Raft{
	Server:  func() sim.Node { return &raftServer{} },
	Timeout: electionTimeout,
	Mix:     kv.Mix{Get: 1, Put: 2},
	Call: func(p *sim.Proc, to sim.NodeID, id history.ID, op ops.Op) (ops.Result, bool) {
		reply, ok := sim.Call[response](p, to, command{id, op}, electionTimeout)
		return reply.Result, ok && reply.OK
	},
	State: func(server sim.Node) protocoltest.RaftState {
		s := server.(*raftServer)
		return protocoltest.RaftState{
			Term:        s.term,
			VotedFor:    s.vote,
			Leader:      s.role == "leader",
			CommitIndex: s.commit,
			LastIndex:   uint64(len(s.log)),
			TermAt:      func(index uint64) uint64 { return s.log[index-1].Term },
		}
	},
}
