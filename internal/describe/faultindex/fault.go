package faultindex

import (
	"cmp"
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// A Fault is one that has struck in a run.
type Fault struct {
	sim.Struck
	Ended uint64 // the record of its end; 0 if it lasted as long as the run

	BeganAt, EffectAt, EndedAt sim.Time // the times of the records Fault, Effect() and Ended
}

// Effect returns the record at which the fault takes effect, and at which reports show it. A fault on a connection
// waits for a packet, which may come long after its beginning.
func (f *Fault) Effect() uint64 { return cmp.Or(f.Send, f.Fault) }

// IsAt reports whether the fault begins or takes effect at a record.
func (f *Fault) IsAt(record uint64) bool { return f.Fault == record || f.Effect() == record }

// Lasts returns the time from its beginning to its end, or 0 if it never ended.
func (f *Fault) Lasts() time.Duration {
	if f.Ended == 0 {
		return 0
	}
	return time.Duration(f.EndedAt - f.BeganAt)
}

// InForce reports whether the fault is in force right after a record.
func (f *Fault) InForce(record uint64) bool { return f.Fault <= record && !f.EndedBy(record) }

// EndedBy reports whether the fault has ended at a record or before it.
func (f *Fault) EndedBy(record uint64) bool { return f.Ended != 0 && f.Ended <= record }

// Hits reports whether the fault targets any of the nodes.
func (f *Fault) Hits(nodes ...sim.NodeID) bool {
	return slices.ContainsFunc(f.Nodes, func(id sim.NodeID) bool { return slices.Contains(nodes, id) })
}

// Covers reports whether a fault of the network applies to the link of a message. One without targets applies to all links.
func (f *Fault) Covers(message *sim.Record) bool {
	return len(f.Nodes) == 0 || f.Hits(message.From(), message.To())
}

// Stops reports whether the fault stops its nodes.
func (f *Fault) Stops() bool { return faultkind.Is(f.Kind, faultkind.Stops) }

// OnClock reports whether the fault makes a clock wrong.
func (f *Fault) OnClock() bool { return faultkind.Is(f.Kind, faultkind.Clock) }

// OnConnection reports whether the fault acts on single connections.
func (f *Fault) OnConnection() bool { return faultkind.Is(f.Kind, faultkind.Connection) }

// TookConnection reports whether a fault on connections has found one. If not, it has had no effect.
func (f *Fault) TookConnection() bool { return f.OnConnection() && len(f.Nodes) > 0 }

// Disturbs reports whether the fault is an event for the programs, unlike a clock that is off or a stall that is armed from the start.
func (f *Fault) Disturbs() bool { return !f.OnClock() && f.Kind != "stall" }
