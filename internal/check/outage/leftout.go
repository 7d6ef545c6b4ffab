package outage

import (
	"slices"
	"time"

	"distsim/internal/kernel"
	"distsim/sim"
	"distsim/sim/history"
)

// This file is about the waits that the definition of an outage leaves out, although the test may have meant them.

// A LeftOut is a wait for longer than the bound that has not counted as an outage.
type LeftOut struct {
	Client sim.NodeID // 0: there was none
	From   sim.Time
}

// measureLeftOut follows measure. A success proves that the faults allow service. So the wait before it counts if the
// test has scripted those faults, or has two servers and does not say how many it needs.
func (x *Watch) measureLeftOut(from time.Duration, served sim.NodeID) {
	w, n := x.world, x.needs
	isLong := x.bound > 0 && time.Duration(w.Now())-from > x.bound
	if n.Guessed && w.ServerCount() == 2 && (isLong || served != 0) {
		for _, side := range sides(w) {
			switch longest := x.longestWait(from, side, reaches); {
			case n.allow(w, side):
			case reaches(w, served, side) && x.isProven(longest, served):
				x.count(longest, side, served)
			case !slices.ContainsFunc(n.Protected, func(id sim.NodeID) bool { return id.IsServer() && id != side[0] }):
				x.leaveOut(&x.NoMajority, longest)
			}
		}
	}
	if !isLong && (!n.Scripted || served == 0) {
		return
	}
	healthy := func(id sim.NodeID) bool { return w.Internals().Condition(uint32(id)) == kernel.Healthy }
	for _, side := range roughSides(w) {
		longest, enough := x.longestWait(from, side, touches), n.allow(w, side)
		succeeds := n.Scripted && touches(w, served, side)
		switch {
		case succeeds && (enough || n.Guessed && x.isProven(longest, served)):
			x.count(longest, side, served)
		case succeeds && n.Guessed:
			x.leaveOut(&x.NoMajority, longest)
		case enough && slices.ContainsFunc(side, healthy):
			x.leaveOut(&x.Impaired, longest)
		}
	}
}

// isProven reports whether a success without a majority may count against the bound. It must be that of an operation which has
// itself waited too long: another one may need fewer servers, as a local read does.
func (x *Watch) isProven(longest wait, served sim.NodeID) bool {
	if x.bound == 0 || longest.length() <= x.bound {
		return true
	}
	now := time.Duration(x.world.Now()) // the operation that succeeds is still open
	return slices.ContainsFunc(x.world.PeekHistory(), func(op history.Op) bool {
		return op.ID.Client == served.Ordinal() && endOf(&op, now) == now && op.ReturnedAt == 0 && now-op.InvokedAt > x.bound
	})
}

func (x *Watch) leaveOut(first *LeftOut, longest wait) {
	if first.Client == 0 && x.bound > 0 && longest.length() > x.bound {
		*first = LeftOut{longest.client, sim.Time(longest.from)}
	}
}

// roughSides groups the servers that are up by the links that carry anything at all.
func roughSides(w *sim.World) (all [][]sim.NodeID) {
	for _, id := range w.Servers() {
		if w.Internals().Condition(uint32(id)) == kernel.Out {
			continue
		}
		var joined []sim.NodeID
		all = slices.DeleteFunc(all, func(side []sim.NodeID) bool {
			joins := hasLink(w, id, side)
			if joins {
				joined = append(joined, side...)
			}
			return joins
		})
		all = append(all, slices.Sorted(slices.Values(append(joined, id))))
	}
	return all
}

// touches is reaches for a client that may be slow, and whose links may be impaired.
func touches(w *sim.World, client sim.NodeID, servers []sim.NodeID) bool {
	return slices.Contains(w.Clients(), client) && w.Internals().Condition(uint32(client)) != kernel.Out && hasLink(w, client, servers)
}

// hasLink reports whether a node is not cut off from some others in both directions.
func hasLink(w *sim.World, id sim.NodeID, others []sim.NodeID) bool {
	k := w.Internals()
	return slices.ContainsFunc(others, func(other sim.NodeID) bool {
		return k.Link(uint32(id), uint32(other)) != kernel.Out || k.Link(uint32(other), uint32(id)) != kernel.Out
	})
}
