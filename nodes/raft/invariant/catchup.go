package invariant

import (
	"slices"
	"time"

	"distsim/sim"
)

// receiver is a Node that gets snapshots in pieces.
type receiver interface {
	Node
	Received() uint64 // changes with each piece that it accepts
}

// CatchUp returns the invariant raft.replicas-catch-up for the groups in these parts, for one world: a
// voter that is behind its leader applies an entry or accepts a piece of a snapshot at least once in the
// time given, while the two are healthy. That time must be many heartbeats long.
func CatchUp(within time.Duration, parts ...string) sim.Invariant {
	groups := make([]sim.ReplicaGroup, len(parts))
	var state State
	for i, part := range parts {
		groups[i] = sim.ReplicaGroup{Field: "applied", Read: func(w *sim.World, id sim.NodeID) (sim.Replica, bool) {
			node := find(w, id, part)
			if node == nil {
				return sim.Replica{}, false
			}
			node.Observe(&state)
			return replica(node, &state), true
		}}
		if len(parts) > 1 {
			groups[i].Name, groups[i].Field = part, part+".applied"
		}
	}
	return sim.AssertCatchUp("raft.replicas-catch-up", within, groups...)
}

func replica(node Node, s *State) sim.Replica {
	r := sim.Replica{Position: s.Applied, Term: s.Term, Leads: s.Leads}
	if in, ok := node.(receiver); ok {
		r.Transfer = in.Received()
	}
	if !s.Leads {
		return r
	}
	r.Followers = node.Voters()
	if j, ok := node.(joint); ok && len(j.Outgoing()) > 0 {
		r.Followers = slices.Concat(r.Followers, j.Outgoing())
	}
	return r
}
