package raftmirror

import (
	"fmt"
	"time"

	"distsim/internal/kernel/role"
	"distsim/sim"
)

// An election is a leader, and when a state has first shown it.
type election struct {
	leader sim.NodeID
	term   uint64
	at     time.Duration
}

// leaseIsExclusive is violated if a leader shows a lease after the election of a later term. An earlier state proves nothing,
// since the server may have given up its lease since then.
func (g *Sampled) leaseIsExclusive() sim.Invariant {
	return sim.Assert("lease-is-exclusive", func(_ *sim.World, id sim.NodeID) error {
		if !id.IsServer() {
			return nil
		}
		server, won := g.servers.Of(id), g.elected
		s := server.latest
		if !s.hasLease || s.role != role.Leader {
			return nil
		}
		if server.state.Printed { // a line may be far older than its write
			g.cannotCheckOnce(`lease-is-exclusive, since the field "readLease" is printed; name it with State.Type`)
			return nil
		}
		if s.term < won.term && server.state.At > won.at {
			return fmt.Errorf("%v still relies on its lease of term %d, although %v was elected in term %d", id, s.term, won.leader, won.term)
		}
		return nil
	})
}
