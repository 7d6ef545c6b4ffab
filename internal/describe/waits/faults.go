package waits

import (
	"cmp"
	"slices"

	"distsim/internal/describe/activity"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// faultBefore is the latest fault up to an instant that may have reached a node: one on it, on one of its peers, or on the network.
func (c *chain) faultBefore(id sim.NodeID, at sim.Time) *sim.Struck {
	reached := map[sim.NodeID]bool{id: true}
	for _, conn := range c.all {
		if conn.Client.Node == id {
			reached[conn.Server.Node] = true
		}
	}
	for i := range slices.Backward(c.trace.Struck) {
		f := &c.trace.Struck[i]
		onNetwork := len(f.Nodes) == 0 && !faultkind.Is(f.Kind, faultkind.Connection)
		near := onNetwork || slices.ContainsFunc(f.Nodes, func(n sim.NodeID) bool { return reached[n] })
		if near && c.began(f) <= at && activity.Disturbs(*f) {
			return f
		}
	}
	return nil
}

// began is when a fault took effect; 0 for none.
func (c *chain) began(f *sim.Struck) sim.Time {
	if f == nil {
		return 0
	}
	return c.trace.At(cmp.Or(f.Send, f.Fault)).At
}

// blame notes the fault of a line; it may be nil.
func (w *Wait) blame(f *sim.Struck) {
	if f != nil {
		w.Fault = f.Fault
	}
}

// faultOf is the latest fault on a node before its end, or nil.
func (c *chain) faultOf(end *sim.Record) *sim.Struck {
	for i := range slices.Backward(c.trace.Struck) {
		if f := &c.trace.Struck[i]; f.Fault < end.Seq && slices.Contains(f.Nodes, end.Node) {
			return f
		}
	}
	return nil
}

// faultBetween reports whether a fault that may have reached a node was in force at some time between two instants.
func (c *chain) faultBetween(id sim.NodeID, from, to sim.Time) bool {
	f := c.faultBefore(id, to)
	return f != nil && max(c.began(f), c.healed[f.Fault]) >= from
}
