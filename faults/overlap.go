package faults

import (
	"cmp"
	"slices"

	"distsim/sim"
)

// edge is an instant at which an entry begins to count, or no longer does.
type edge struct {
	at    sim.Time
	sign  int // 1 or -1
	entry Entry
}

// overloaded reports whether faults exceed together what the model allows at any instant, as
// sums and downAtOnce say of the last of them. Long plans need it: it takes a single pass over
// the instants.
func (m Model) overloaded(entries []Entry) bool {
	var edges []edge
	for _, e := range entries {
		_, adds := e.Fault.(summing)
		_, stops := e.Fault.(stopper)
		if adds || stops {
			from, to := e.span()
			edges = append(edges, edge{from, 1, e}, edge{to, -1, e})
		}
	}
	slices.SortStableFunc(edges, func(a, b edge) int {
		return cmp.Or(cmp.Compare(a.at, b.at), b.sign-a.sign) // a fault heals after what begins then
	})
	now := inForceNow{model: m, sums: map[account]int64{}, stopped: map[sim.NodeID]int{}}
	return slices.ContainsFunc(edges, now.exceeds)
}

// inForceNow is what the faults in force at an instant come to.
type inForceNow struct {
	model   Model
	sums    map[account]int64
	stopped map[sim.NodeID]int // faults that stop a server, by its name
	unknown int                // servers that others may stop
}

// exceeds counts an entry in or out, and reports whether that is too much.
func (n *inForceNow) exceeds(x edge) bool {
	if f, adds := x.entry.Fault.(summing); adds {
		of := n.model.accountOf(x.entry.Fault)
		n.sums[of] += int64(x.sign) * f.load()
		if n.sums[of] > f.bound(n.model) {
			return true
		}
	}
	f, stops := x.entry.Fault.(stopper)
	if !stops {
		return false
	}
	t := f.stops()
	if t.Known() == nil {
		n.unknown += x.sign * n.model.size(t)
	}
	for _, id := range t.Known() {
		if n.stopped[id] += x.sign; n.stopped[id] == 0 || !id.IsServer() {
			delete(n.stopped, id)
		}
	}
	return len(n.stopped)+n.unknown > n.model.MaxDown
}
