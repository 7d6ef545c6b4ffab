package faults

import (
	"slices"
	"time"

	"distsim/internal/startup"
	"distsim/sim"
)

// postpone leaves it to the runner to schedule the faults, once the servers are set up.
func (in *Installed) postpone(state *startup.State) {
	w := in.stage.World
	for _, e := range in.entries {
		if f, ok := e.Fault.(Stall); ok {
			f.selectBuilds(w) // before the first boots
		}
	}
	state.Schedule = func(delay time.Duration) {
		for i := range in.entries {
			if e := &in.entries[i]; e.After.Subject == 0 {
				e.At = max(e.At+sim.Time(delay), w.Now())
			}
			in.arrange(i)
		}
		if in.scenes != nil {
			in.scenes.start()
		}
	}
}

// workload lists the clients that faults may aim at: all but the setup client.
func workload(w *sim.World) []sim.NodeID {
	setup := sim.NodeID(w.Internals().State().Client)
	return slices.DeleteFunc(w.Clients(), func(id sim.NodeID) bool { return id == setup })
}
