package invariant

import (
	"fmt"

	"distsim/internal/check/safety"
	"distsim/sim"
)

// DisjointRanges is the invariant disjoint-ranges, for one world: the holders of one worker id issue ids of disjoint
// ranges of milliseconds. It is violated as soon as a duplicate is possible, and not only when two ids meet.
//
// A holder is one incarnation of a server. If that can lose a worker id and get it again, its node needs a method
// Tenure() int, whose result differs from lease to lease. Its answers must then leave while their lease is the latest.
func DisjointRanges(s System) sim.Witness {
	return witness(s.prefix()+"disjoint-ranges", disjoint{})
}

// disjoint has the ranges by datacenter and worker.
type disjoint map[[2]int]*safety.Ranges[holder]

type holder struct {
	server      sim.NodeID
	incarnation uint32
	tenure      int
}

func (disjoint) sees(*sim.World, sim.NodeID) {}

func (d disjoint) judges(w *sim.World, server sim.NodeID, first id, _ int) *sim.Violation {
	by := holder{server: server, incarnation: w.Incarnation(server)}
	if node, ok := w.Node(server).(interface{ Tenure() int }); ok {
		by.tenure = node.Tenure()
	}
	worker := [2]int{first.datacenter(), first.worker()}
	if d[worker] == nil {
		d[worker] = new(safety.Ranges[holder])
	}
	own, other := d[worker].Use(by, first.milli())
	if other == nil {
		return nil
	}
	servers, rival := []sim.NodeID{server, other.Holder.server}, other.Holder.server.String()
	if other.Holder.server == server {
		servers, rival = only(server), fmt.Sprintf("an earlier incarnation or lease of %v", server)
	}
	return violation(servers, "%v issues %v, so as that worker it has used milliseconds %d to %d, and %s has used %d to %d", server, first, own.From, own.To, rival, other.From, other.To).
		Titled("two holders of worker %d/%d use overlapping ranges of time", worker[0], worker[1])
}
