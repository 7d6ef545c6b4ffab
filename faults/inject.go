package faults

import (
	"slices"
	"time"

	"distsim/internal/kernel"
	"distsim/sim"
)

// Inject adds a fault that begins now. It returns nil if the fault finds no target.
func (in internals) Inject(f Fault) (heal func()) {
	w := in.stage.world
	i, before := in.add(Entry{Fault: f, At: w.Now()}), len(in.force)
	in.strike(i, Patience)
	if !in.struck[i] {
		return nil
	}
	begun := slices.Clone(in.force[min(before, len(in.force)):]) // none, if it is over at once
	return func() {
		in.entries[i].For = max(time.Duration(w.Now()-in.entries[i].At), 1)
		for _, x := range begun {
			in.end(x)
		}
	}
}

// Delays returns the longest delays of a message and of a sync that the model allows. It is not part of the API.
func (m Model) Delays(net sim.NetConfig, disk sim.DiskConfig) kernel.Delays {
	_, most := m.lengths()
	message := m.longest(sim.Identity{Subject: sim.OfMessage, Purpose: sim.ForLatency})
	if m.Allows("reorder") && !net.FIFO {
		message += m.Window
	}
	if m.Allows(either[Kind](net.FIFO, "hold", "straggler")) {
		message = max(message, most, m.Long)
	}
	sync := min(most, m.longest(sim.Identity{Subject: sim.OfSync, Purpose: sim.ForLatency}))
	return kernel.Delays{Message: net.Latency.Max() + message, Sync: disk.Sync.Max() + sync}
}

// byName is the entry with the nodes that its symbolic targets have meant, so that it waits for no role.
func (e Entry) byName() Entry {
	e.Fault = e.Fault.visit(aims(func(t *Target) {
		if len(t.Was) > 0 && t.Who != Region {
			*t = On(t.Was...)
		}
	}))
	return e
}
