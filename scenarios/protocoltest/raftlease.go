package protocoltest

import (
	"fmt"

	"distsim/sim"
)

// leaseIsExclusive is violated if a server would read locally although a later term has had a leader (Ongaro's
// thesis, section 6.4.1). A history shows that only if both a write and a read fall into the overlap.
func (r Raft) leaseIsExclusive() sim.Invariant {
	var leader sim.NodeID
	var term uint64
	return sim.Assert("lease-is-exclusive", func(w *sim.World, id sim.NodeID) error {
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
