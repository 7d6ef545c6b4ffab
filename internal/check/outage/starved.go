package outage

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
)

// StarvedAfter is how many bounds a client may wait while others are served. Clients need not all resume at once.
const StarvedAfter = 2

// A fairness is what seekStarved remembers of the history.
type fairness struct {
	first  int                   // the index of the earliest operation that may still be part of a client's wait
	served map[int]time.Duration // when each client has last had a success
}

// othersServed reports whether another client has had a success since a wait began.
func (f *fairness) othersServed(own wait, clients []sim.NodeID) bool {
	return slices.ContainsFunc(clients, func(id sim.NodeID) bool { return id != own.client && f.served[id.Ordinal()] > own.from })
}

// seekStarved looks for a client that has been asking in vain, since the last change of the faults, for that long,
// while another one has been served.
func (x *Watch) seekStarved() {
	w, f := x.world, &x.fairness
	from, now := max(x.begun, time.Duration(w.Internals().FaultsChanged())), time.Duration(w.Now())
	if x.Starved.Client != 0 || now-from <= StarvedAfter*x.bound {
		return
	}
	h := w.PeekHistory()
	first := min(f.first, len(h))
	h = h[first:]
	for i := range h {
		if op := &h[i]; op.Outcome == history.OK {
			f.served[op.ID.Client] = max(f.served[op.ID.Client], op.ReturnedAt)
		}
	}
	var waits []wait
	for i := range h {
		op := &h[i]
		since, client := max(from, f.served[op.ID.Client]), sim.Client(op.ID.Client)
		end := x.askedUntil(first+i, now)
		own := slices.IndexFunc(waits, func(other wait) bool { return other.client == client })
		switch isOver := op.Setup || end <= since && end < now; {
		case isOver && len(waits) == 0:
			f.first++
		case isOver:
		case own < 0:
			waits = append(waits, wait{max(op.InvokedAt, since), end, client})
		default:
			waits[own].to = max(waits[own].to, end)
		}
	}
	for _, own := range waits {
		mayBeServed := func(servers []sim.NodeID) bool { return reaches(w, own.client, servers) }
		if own.length() > StarvedAfter*x.bound && f.othersServed(own, w.Clients()) && slices.ContainsFunc(x.needs.serving(w), mayBeServed) {
			x.Starved = LeftOut{own.client, sim.Time(own.from)}
			return
		}
	}
}
