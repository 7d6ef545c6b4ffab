package timescale

import (
	"maps"
	"slices"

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
		idle := !w.Internals().Evidence().Messages && w.Invoked() > 0 && w.ClientsDone()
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

// peers are the servers that other servers have asked, by the port.
type peers map[string][]sim.NodeID

func (p *peers) watch(w *sim.World) {
	*p = peers{}
	w.AddInvariant(sim.ObserveSends(func(_ *sim.World, from, to sim.NodeID, m sim.Message) {
		segment, ok := m.(guests.Segment)
		if !ok || len(segment.NewData()) == 0 || !from.IsServer() || !to.IsServer() {
			return
		}
		if source, _ := segment.Ends(); source%2 == 1 && !slices.Contains((*p)[segment.TypeName()], to) {
			(*p)[segment.TypeName()] = append((*p)[segment.TypeName()], to)
		}
	}))
}

// areReplicas reports whether three servers or more run one program, and several are asked on one port.
func (p peers) areReplicas(w *sim.World) bool {
	several := slices.ContainsFunc(slices.Collect(maps.Values(p)), func(asked []sim.NodeID) bool { return len(asked) > 1 })
	return several && guests.HasReplicas(w.Internals().Guests(), func(id uint32) bool { return sim.NodeID(id).IsServer() })
}
