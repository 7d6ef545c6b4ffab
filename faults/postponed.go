package faults

import (
	"slices"
	"time"

	"distsim/internal/plan/settings"
	"distsim/sim"
)

// postpone leaves it to the runner to schedule the faults, once the servers are set up.
func (in *Installed) postpone(facts *settings.Facts) {
	w := in.stage.world
	for _, e := range in.entries {
		if f, ok := e.Fault.(Stall); ok {
			f.selectBuilds(w) // before the first boots
		}
	}
	facts.Suspend = in.suspend
	facts.Schedule = func(delay time.Duration) {
		for i := range in.entries {
			if e := &in.entries[i]; e.After.Subject == 0 {
				e.At = max(e.At+sim.Time(delay), w.Now())
			}
		}
		in.arrangeAll()
		if in.scenes != nil {
			in.scenes.start()
		}
	}
}

// suspend implements settings.Facts.Suspend.
func (in *Installed) suspend(d time.Duration) {
	if in.over {
		return
	}
	in.resumes = max(in.resumes, in.stage.world.Now()+sim.Time(d))
	for len(in.force) > 0 {
		in.end(in.force[0])
	}
}

func (in *Installed) suspended() bool { return in.stage.world.Now() < in.resumes }

// workload lists the clients that faults may aim at: all but the setup client.
func workload(w *sim.World) []sim.NodeID {
	setup := sim.NodeID(w.Internals().State().Client)
	return slices.DeleteFunc(w.Clients(), func(id sim.NodeID) bool { return id == setup })
}
