package timescale

import (
	"distsim/internal/guests"
	"distsim/sim"
)

// A messageCount is the number of messages in the latest run that it has watched, as faults.Model counts them.
type messageCount int

// watch counts from the start of the clients. It leaves out the idle time of guests after their end.
func (n *messageCount) watch(w *sim.World) {
	*n = 0
	w.AddInvariant(sim.ObserveSends(func(w *sim.World, _, _ sim.NodeID, m sim.Message) {
		segment, isSegment := m.(guests.Segment)
		idle := len(w.Internals().Guests()) > 0 && w.Invoked() > 0 && w.ClientsDone()
		if (!isSegment || len(segment.NewData()) > 0) && !w.Internals().State().Holding && !idle {
			*n++
		}
	}))
}

// rounded keeps two significant bits, so that a small change of the system seldom changes the runs of its seeds.
func (n messageCount) rounded() int {
	unit := 1
	for int(n) >= 4*unit {
		unit *= 2
	}
	return int(n) / unit * unit
}
