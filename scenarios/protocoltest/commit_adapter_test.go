package protocoltest_test

import (
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

var states = map[string]protocoltest.TxState{
	"prepared":  protocoltest.Prepared,
	"committed": protocoltest.Committed,
	"aborted":   protocoltest.Aborted,
}

var myBank = protocoltest.TwoPhaseCommit{
	Coordinator: func(owners map[string]sim.NodeID) sim.Node { return &coordinator{owners: owners} },
	Participant: func(balances map[string]int64) sim.Node { return &participant{balances: balances} },
	Timeout:     voteTimeout,
	Call: func(p *sim.Proc, to sim.NodeID, id history.ID, tx ops.Transaction) ([]int64, protocoltest.TxState) {
		reply, ok := sim.Call[decision](p, to, begin{id, tx.Legs}, 2*voteTimeout)
		if !ok {
			return nil, protocoltest.Unknown
		}
		return reply.Balances, states[reply.Status]
	},
	State: func(server sim.Node, id history.ID) protocoltest.TxState {
		if c, ok := server.(*coordinator); ok {
			return states[c.decided[id].Status]
		}
		return states[server.(*participant).branches[id].Status]
	},
}
