package kit

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/nodes/client"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// AsksInAll says how many operations the clients added so far ask: as many as they draw, or as
// the plan lists.
func AsksInAll(b *engine.Build, drawn int) {
	if b.Workload != nil {
		drawn = len(b.Workload.Calls)
	}
	b.Asks(drawn)
}

// SampleLatency takes how long the answered operations took.
func SampleLatency(b *engine.Build) {
	b.SamplesOf(Latency, func(add func(time.Duration)) {
		for _, o := range b.World.History() {
			if o.Outcome == history.OK {
				add(o.ReturnedAt - o.InvokedAt)
			}
		}
	})
}

// Latency is the measure of how long operations take.
const Latency = "latency"

// Listed are the operations of a plan as clients take them; nil: they draw their own. They are in
// the order of their numbers, wherever somebody has added a line: a server takes a smaller number
// for a late copy of an earlier request.
func Listed[T any](w *faults.Workload, planned func(faults.Call) T) []T {
	if w == nil {
		return nil
	}
	calls := slices.SortedStableFunc(slices.Values(w.Calls), func(a, b faults.Call) int { return a.ID.N - b.ID.N })
	out := make([]T, len(calls))
	for i, c := range calls {
		out[i] = planned(c)
	}
	return out
}

// ListOf is the same for clients that take a client.List.
func ListOf[T ops.Operation](w *faults.Workload) *client.List[T] {
	if w == nil {
		return nil
	}
	list := client.List[T](Listed(w, func(c faults.Call) client.Planned[T] {
		return client.Planned[T]{ID: c.ID, Op: c.Operation().(T), At: time.Duration(c.At)}
	}))
	return &list
}
