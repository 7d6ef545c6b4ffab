package raft

import (
	"fmt"
	"slices"

	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/nodes/raft/quorum"
	"distsim/scenarios/internal/kit"
	"distsim/sim"
)

// exclusiveLeases is the invariant that no other leader can be elected while one holds a lease. A stale
// read also needs a candidate and a client at the right moment, and so is far rarer than a violation.
func exclusiveLeases() sim.Invariant {
	return sim.Assert("raft.lease-is-exclusive", func(w *sim.World, node sim.NodeID) error {
		if !node.IsServer() {
			return nil
		}
		if old := staleLeaseholder(w, node); old != 0 {
			return fmt.Errorf("%v leads term %d while %v still holds its lease of term %d", node, raftOf(w, node).Term(), old, raftOf(w, old).Term())
		}
		for _, id := range w.Servers() {
			if kit.Leads(w, id) && raftOf(w, id).Leased() {
				return votersRefuse(w, id)
			}
		}
		return nil
	})
}

// votersRefuse reports a quorum of a leaseholder's voters that would listen to a candidate.
func votersRefuse(w *sim.World, holder sim.NodeID) error {
	voters := raftOf(w, holder).Members().Voters
	free := slices.DeleteFunc(slices.Clone(voters), func(id sim.NodeID) bool {
		s, ok := w.Node(id).(*kv.Server)
		return !w.Up(id) || !ok || s.Raft() == nil || s.Raft().RefusesCandidates()
	})
	if len(free) < quorum.Size(len(voters)) {
		return nil
	}
	return fmt.Errorf("%d of %d voters would elect another leader while %v holds its lease of term %d", len(free), len(voters), holder, raftOf(w, holder).Term())
}

// staleLeaseholder is a server that holds a lease although node leads a later term; 0 if there is none.
func staleLeaseholder(w *sim.World, node sim.NodeID) sim.NodeID {
	if !kit.Leads(w, node) {
		return 0
	}
	for _, id := range w.Servers() {
		if kit.Leads(w, id) && raftOf(w, id).Term() < raftOf(w, node).Term() && raftOf(w, id).Leased() {
			return id
		}
	}
	return 0
}

func raftOf(w *sim.World, id sim.NodeID) *raft.Node { return w.Node(id).(*kv.Server).Raft() }
