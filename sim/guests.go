package sim

import (
	"slices"

	"distsim/internal/guests"
)

func init() { //simlint:allow global it sets a function that keeps no state
	guests.Of = func(w any) []*guests.Machine { return w.(*World).guests } //simlint:allow global set once, before any run
}

// noteBuild lists a machine among the guests if a build function of its makes one.
func (w *World) noteBuild(id NodeID, build func() Node) {
	if guests.Marked(build) {
		w.noteGuest(id, build())
	}
}

// noteGuest lists a machine among the guests if a node of its is one.
func (w *World) noteGuest(id NodeID, node Node) {
	n, ok := node.(guests.Node)
	if !ok {
		return
	}
	m := guests.Find(w, uint32(id))
	if m == nil {
		m = &guests.Machine{ID: uint32(id)}
		w.guests = append(w.guests, m)
	}
	if p := n.Program(); !slices.Contains(m.Programs, p) {
		m.Programs = append(m.Programs, p)
	}
}

func (k hostedKernel) Stalls() []*guests.Stall {
	if m := guests.Find(k.e.w, uint32(k.e.m.id)); m != nil {
		return m.Stalls
	}
	return nil
}
