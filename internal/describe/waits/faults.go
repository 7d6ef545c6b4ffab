package waits

import (
	"slices"

	"distsim/internal/describe/faultindex"
	"distsim/sim"
)

// faultBefore is the latest fault up to an instant that may have reached a node: one on it, on one of its peers, or on the network.
func (c *chain) faultBefore(id sim.NodeID, at sim.Time) *faultindex.Fault {
	reached := map[sim.NodeID]bool{id: true}
	for _, conn := range c.all {
		if conn.Client.Node == id {
			reached[conn.Server.Node] = true
		}
	}
	return c.faults.Last(func(f *faultindex.Fault) bool {
		onNetwork := len(f.Nodes) == 0 && !f.OnConnection()
		near := onNetwork || slices.ContainsFunc(f.Nodes, func(n sim.NodeID) bool { return reached[n] })
		return near && f.EffectAt <= at && f.Disturbs()
	})
}

// began is when a fault took effect; 0 for none.
func began(f *faultindex.Fault) sim.Time {
	if f == nil {
		return 0
	}
	return f.EffectAt
}

// blame notes the fault of a line; it may be nil.
func (w *Wait) blame(f *faultindex.Fault) {
	if f != nil {
		w.Fault = f.Fault
	}
}

// faultOf is the latest fault on a node before its end, or nil.
func (c *chain) faultOf(end *sim.Record) *faultindex.Fault {
	return c.faults.Last(func(f *faultindex.Fault) bool { return f.Fault < end.Seq && f.Hits(end.Node) })
}

// faultBetween reports whether a fault that may have reached a node was in force at some time between two instants.
func (c *chain) faultBetween(id sim.NodeID, from, to sim.Time) bool {
	f := c.faultBefore(id, to)
	if f == nil {
		return false
	}
	healedSince := f.EndedBy(c.final.Record) && f.EndedAt >= from // the trace may go on after the snapshot
	return f.EffectAt >= from || healedSince
}
