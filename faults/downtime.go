package faults

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/semantics"
	"distsim/sim"
)

// crashedServer is a server that a fault crashes, or 0.
func crashedServer(f Fault) sim.NodeID {
	crash, _ := f.(Crash)
	for _, id := range crash.Target.Known() {
		if id.IsServer() {
			return id
		}
	}
	return 0
}

// AwaitDowntime keeps crashed nodes down for their minimum downtime, least. Call it before HealAll. If a crash is more
// recent than that, it heals all other faults, and runs the world until the downtime is over. It reports whether the
// run can continue.
func (in *Installed) AwaitDowntime(least time.Duration, rules semantics.Rules) bool {
	w := in.stage.world
	mayEnd := func(f *inForce) sim.Time { return f.since + sim.Time(least) }
	isRecent := func(f *inForce) bool { return f.crashed != 0 && !f.stays && w.Now() < mayEnd(f) }
	first := slices.IndexFunc(in.force, isRecent)
	if first < 0 {
		return true
	}
	if f := in.force[first]; !rules.Has(semantics.WholeDowntime) {
		what := fmt.Sprintf("%v restarts after %v, but MinDowntime is %v", f.crashed, time.Duration(w.Now()-f.since), least)
		w.Internals().State().NoteBroken(semantics.WholeDowntime, what)
		return true
	}
	in.stopStriking()
	for _, f := range slices.Clone(in.force) {
		if !isRecent(f) {
			in.end(f)
		}
	}
	for len(in.force) > 0 {
		f := in.force[0]
		if !w.RunUntil(max(w.Now(), mayEnd(f))) {
			return false
		}
		in.end(f)
	}
	return true
}
