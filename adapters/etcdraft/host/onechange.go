package host

import (
	"fmt"

	pb "go.etcd.io/raft/v3/raftpb"

	"distsim/sim"
)

// oneChange is the invariant that a leader's log has at most one change of members that is not applied. Two
// may lead to a group whose majorities need not have a server in common with those before them.
const oneChange = part + ".one-change-at-a-time"

func changesInTurn() sim.Invariant {
	return sim.Assert(oneChange, func(w *sim.World, node sim.NodeID) error {
		s, ok := w.Node(node).(*Server)
		if !ok || s.Leads() == 0 {
			return nil
		}
		if open := changes(s.group.log.all[s.group.applied+1:]); len(open) > 1 {
			return fmt.Errorf("%v, leader of term %d, has two unapplied membership changes in its log, entries %d and %d", node, s.Leads(), open[0], open[1])
		}
		return nil
	})
}

// changes are the indexes of the entries that change the members.
func changes(entries []*pb.Entry) (at []uint64) {
	for _, e := range entries {
		if e.GetType() != pb.EntryNormal {
			at = append(at, e.GetIndex())
		}
	}
	return at
}
