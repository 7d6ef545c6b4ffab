package commit

import (
	"testing"
	"time"

	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

var states = map[status]protocoltest.TxState{
	prepared:  protocoltest.Prepared,
	committed: protocoltest.Committed,
	aborted:   protocoltest.Aborted,
}

var adapter = protocoltest.TwoPhaseCommit{
	Coordinator: newCoordinator,
	Participant: newParticipant,
	Timeout:     voteTimeout,
	Call: func(p *sim.Proc, to sim.NodeID, id history.ID, tx ops.Transaction) ([]int64, protocoltest.TxState) {
		reply, ok := sim.Call[decision](p, to, begin{id, tx.Legs}, 2*voteTimeout)
		if !ok {
			return nil, protocoltest.Unknown
		}
		return reply.Balances, states[reply.Status]
	},
	State: func(node sim.Node, id history.ID) protocoltest.TxState {
		if c, ok := node.(*coordinator); ok {
			return states[c.decided[id].Status]
		}
		return states[node.(*participant).branches[id].Status]
	},
}

func config() simtest.Config {
	return adapter.Config().WithClockSkew(100_000, time.Second)
}

func TestSeeds(t *testing.T) {
	simtest.Run(t, config(), func(_ *testing.T, w *sim.World) { adapter.Build(w) })
}

func TestRapid(t *testing.T) {
	simtest.Check(t, config(), adapter.Build)
}
