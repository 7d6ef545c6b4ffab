package faults

import (
	"fmt"
	"slices"

	"distsim/sim"
)

// protects says how an entry violates Model.Protected or Model.MinDowntime, or nil.
func (m Model) protects(e Entry) error {
	f, stops := e.Fault.(stopper)
	if !stops {
		return nil
	}
	if _, crashes := e.Fault.(Crash); crashes && e.For > 0 && e.For < m.MinDowntime && !f.stops().mayBeClient() {
		return fmt.Errorf("it lasts %v, but a crash lasts at least %v", e.For, m.MinDowntime)
	}
	if t := f.stops(); m.mayStopProtected(t) {
		return fmt.Errorf("its target is %v, but the fault model protects %s", t, people(m.Protected))
	}
	return nil
}

func (m Model) mayStopProtected(t Target) bool {
	if known := t.Known(); known != nil {
		return slices.ContainsFunc(known, func(id sim.NodeID) bool { return slices.Contains(m.Protected, id) })
	}
	clients := t.Who == Holder && m.Holders
	return slices.ContainsFunc(m.Protected, func(id sim.NodeID) bool { return id.IsClient() == clients })
}

// protecting changes a generated entry so that it keeps to Model.Protected and Model.MinDowntime. A
// target that may mean a protected server is replaced by one of the others, which the entry's instant
// chooses. If there is none, the entry loses its fault.
func (m Model) protecting(e Entry) Entry {
	f, stops := e.Fault.(stopper)
	if !stops {
		return e
	}
	if _, crashes := e.Fault.(Crash); crashes && e.For > 0 {
		e.For = max(e.For, m.MinDowntime)
	}
	if !m.mayStopProtected(f.stops()) {
		return e
	}
	var others []sim.NodeID
	for i := range m.Servers {
		if id := sim.Server(i + 1); !slices.Contains(m.Protected, id) {
			others = append(others, id)
		}
	}
	if len(others) == 0 {
		return Entry{}
	}
	e.Fault = aimingAt(e.Fault, On(others[int64(e.At)/int64(grain)%int64(len(others))]))
	return e
}
