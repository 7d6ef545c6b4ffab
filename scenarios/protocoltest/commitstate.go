package protocoltest

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/plan/settings"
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
	servers   sim.PerNode[commitServer]
}

// commitServer is what is known of a server over all its incarnations.
type commitServer struct {
	states []TxState // the latest of each transfer

	// A crash in the middle of a step may let a vote out, and hide that step's state.
	// These count the transfers that such a vote could be for.
	unread int // at its latest send, unless its state was read afterwards
	hidden int // at the latest such crash
}

// transfer is a transaction that writes at several participants. Others may skip a phase, so only the checker sees them.
type transfer struct {
	id           history.ID
	participants []sim.NodeID
	committed    bool // at some server
}

func commitInvariants(w *sim.World, owners map[string]sim.NodeID, read func(sim.Node, history.ID) TxState) []sim.Invariant {
	g := &commitGroup{world: w, owners: owners, read: read}
	rules := invariant.All(invariant.System{Node: g.mirror})
	rules = except(rules, "twopc.no-needless-abort", "twopc.no-stray-lock", "twopc.saved-before-said")
	distributed := func(input any) bool { return len(g.writers(input)) > 1 }
	return append(rules, stateShown(distributed, g.missing), sim.ObserveSends(g.onSend))
}

func (g *commitGroup) mirror(id sim.NodeID) invariant.Node {
	known := g.servers.Of(id)
	known.hidden = max(known.hidden, known.unread)
	return &commitMirror{group: g, server: g.world.Node(id), known: known, coordinates: id == sim.Server(1)}
}

func (g *commitGroup) onSend(_ *sim.World, from, _ sim.NodeID, _ sim.Message) {
	g.servers.Of(from).unread = len(g.begun())
}

// visibleVoters lists the participants of transfer i whose yes vote State would have shown.
func (g *commitGroup) visibleVoters(i int) []sim.NodeID {
	return slices.DeleteFunc(slices.Clone(g.transfers[i].participants), func(id sim.NodeID) bool {
		known := g.servers.Of(id)
		return i < max(known.unread, known.hidden)
	})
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
			g.transfers = append(g.transfers, transfer{id: op.ID, participants: writers})
		}
	}
	return g.transfers
}

// commitMirror turns the states of one incarnation of a server into changes, for the invariants.
type commitMirror struct {
	group       *commitGroup
	server      sim.Node
	known       *commitServer
	coordinates bool
	booted      bool // its state has been read
	changes     []invariant.Change
}

// forgotten is a transfer that a server has dropped. A late copy of a request may then prepare and abort it without harm.
const forgotten = Aborted + 1

var invariantStates = [...]invariant.State{Prepared: invariant.Prepared, Committed: invariant.Committed, Aborted: invariant.Aborted}

func (m *commitMirror) Changes() []invariant.Change {
	known := m.known
	known.unread = 0
	for i := range m.group.begun() {
		if i == len(known.states) {
			known.states = append(known.states, Unknown)
		}
		known.states[i] = m.follow(i, known.states[i])
	}
	m.booted = true
	return m.changes
}

// follow returns the state of transfer i, and notes a change.
func (m *commitMirror) follow(i int, was TxState) TxState {
	id := m.group.transfers[i].id
	now := m.group.read(m.server, id)
	require(now <= Aborted, "TwoPhaseCommit.State must return Unknown, Prepared, Committed or Aborted")
	m.group.shown[now] = true
	// What a crash has lost must agree when it is decided again. Only a participant that may have committed is excused.
	lost := !m.booted && (m.coordinates || !m.group.transfers[i].committed)
	switch {
	case was == forgotten, now == Unknown && was != Unknown && !lost:
		return forgotten
	case now == Unknown, now == was && m.booted:
		return now
	}
	change := invariant.Change{Tx: bank.Tx{Process: id.Client, N: id.N}, State: invariantStates[now]}
	if now == Committed {
		m.group.transfers[i].committed = true
		change.Of = m.group.visibleVoters(i)
	}
	m.changes = append(m.changes, change)
	return now
}

// noneInDoubt names a participant that still waits for a decision.
func (c TwoPhaseCommit) noneInDoubt(w *sim.World) error {
	h := w.PeekHistory()
	for n := range cmp.Or(settings.Of(w).Participants, c.Participants) {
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
