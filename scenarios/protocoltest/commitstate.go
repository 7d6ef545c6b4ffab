package protocoltest

import (
	"fmt"
	"slices"

	"distsim/nodes/twopc/bank"
	"distsim/nodes/twopc/invariant"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// commitGroup is what the mirrors of one world share.
type commitGroup struct {
	world  *sim.World
	owners map[string]sim.NodeID
	read   func(sim.Node, history.ID) TxState
	shown  [Aborted + 1]bool

	transfers []transfer
	scanned   int // operations of the history
}

// transfer is a transaction that writes at several participants. Others may skip a phase, so only the checker sees them.
type transfer struct {
	id           history.ID
	participants []sim.NodeID
}

func commitInvariants(w *sim.World, owners map[string]sim.NodeID, read func(sim.Node, history.ID) TxState) []sim.Invariant {
	g := &commitGroup{world: w, owners: owners, read: read}
	rules := invariant.All(invariant.System{Node: func(id sim.NodeID) invariant.Node {
		return &commitMirror{group: g, server: w.Node(id)}
	}})
	rules = except(rules, "twopc.no-needless-abort", "twopc.no-stray-lock", "twopc.saved-before-said")
	distributed := func(input any) bool { return len(g.writers(input)) > 1 }
	return append(rules, stateShown(distributed, g.missing))
}

func (g *commitGroup) missing() string {
	switch {
	case !g.shown[Prepared]:
		return "Prepared"
	case !g.shown[Committed]:
		return "Committed"
	}
	return ""
}

// writers lists the participants at which an operation changes a balance.
func (g *commitGroup) writers(input any) (all []sim.NodeID) {
	tx, _ := input.(ops.Transaction)
	for _, leg := range tx.Legs {
		if owner := g.owners[leg.Account]; leg.Amount != 0 && !slices.Contains(all, owner) {
			all = append(all, owner)
		}
	}
	return all
}

// begun lists the transfers that clients have invoked.
func (g *commitGroup) begun() []transfer {
	for ; g.scanned < g.world.Invoked(); g.scanned++ {
		op := g.world.PeekHistory()[g.scanned]
		if writers := g.writers(op.Input); len(writers) > 1 {
			g.transfers = append(g.transfers, transfer{op.ID, writers})
		}
	}
	return g.transfers
}

// commitMirror turns the states of one incarnation of a server into changes, for the invariants.
type commitMirror struct {
	group   *commitGroup
	server  sim.Node
	states  []TxState // of each transfer
	changes []invariant.Change
}

// forgotten is a decision that a server has dropped. A late copy of a request may then prepare and abort it without harm.
const forgotten = Aborted + 1

var invariantStates = [...]invariant.State{Prepared: invariant.Prepared, Committed: invariant.Committed, Aborted: invariant.Aborted}

func (m *commitMirror) Changes() []invariant.Change {
	for i, t := range m.group.begun() {
		if i == len(m.states) {
			m.states = append(m.states, Unknown)
		}
		m.states[i] = m.follow(t, m.states[i])
	}
	return m.changes
}

// follow returns the state of a transfer, and notes a change.
func (m *commitMirror) follow(t transfer, was TxState) TxState {
	now := m.group.read(m.server, t.id)
	require(now <= Aborted, "TwoPhaseCommit.State must return Unknown, Prepared, Committed or Aborted")
	m.group.shown[now] = true
	switch {
	case was == forgotten, now == Unknown && was >= Committed:
		return forgotten
	case now != was && now != Unknown:
		tx := bank.Tx{Process: t.id.Client, N: t.id.N}
		m.changes = append(m.changes, invariant.Change{Tx: tx, State: invariantStates[now], Of: t.participants})
	}
	return now
}

// noneInDoubt names a participant that still waits for a decision.
func (c TwoPhaseCommit) noneInDoubt(w *sim.World) error {
	h := w.PeekHistory()
	for n := range c.Participants {
		id := sim.Server(2 + n)
		server := w.Node(id)
		for i := range h {
			if server != nil && c.State(server, h[i].ID) == Prepared {
				return fmt.Errorf("%v is still in doubt about %v", id, h[i].ID)
			}
		}
	}
	return nil
}
