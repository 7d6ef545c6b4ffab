package protocoltest

import (
	"fmt"

	"distsim/internal/plan/settings"
	"distsim/sim"
)

const leaseProperty = "lease-is-exclusive"

// checkLease adds the invariant of a lease, or has the summary say which field it lacks.
func checkLease(w *sim.World, adapter string, isSet bool, rule func() sim.Invariant) {
	if isSet {
		w.AddInvariant(rule())
		return
	}
	facts := settings.Of(w)
	facts.Unchecked = append(facts.Unchecked, fmt.Sprintf("%s, since %s.ReadsLocally is not set", leaseProperty, adapter))
}

// leaseIsExclusive is violated if two servers would read locally at once.
func (s Store) leaseIsExclusive() sim.Invariant {
	return sim.Assert(leaseProperty, func(w *sim.World, id sim.NodeID) error {
		holds := func(id sim.NodeID) bool { return w.Up(id) && w.Node(id) != nil && s.ReadsLocally(w.Node(id)) }
		if !id.IsServer() || !holds(id) {
			return nil
		}
		for n := range s.Servers {
			if other := sim.Server(n + 1); other != id && holds(other) {
				return fmt.Errorf("%v and %v both rely on a lease", other, id)
			}
		}
		return nil
	})
}

// leaseIsExclusive is violated if a server would read locally although a later term has had a leader (Ongaro's
// thesis, section 6.4.1). A history shows that only if both a write and a read fall into the overlap.
func (r Raft) leaseIsExclusive() sim.Invariant {
	var leader sim.NodeID
	var term uint64
	return sim.Assert(leaseProperty, func(w *sim.World, id sim.NodeID) error {
		if !id.IsServer() || !w.Up(id) {
			return nil
		}
		if s := r.State(w.Node(id)); s.Leader && s.Term > term {
			leader, term = id, s.Term
		}
		for n := range r.Servers {
			other := sim.Server(n + 1)
			if other == leader || !w.Up(other) || !r.ReadsLocally(w.Node(other)) {
				continue
			}
			if old := r.State(w.Node(other)).Term; old < term {
				return fmt.Errorf("%v still relies on its lease of term %d, although %v was elected in term %d", other, old, leader, term)
			}
		}
		return nil
	})
}
