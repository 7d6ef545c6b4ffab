package faults

import (
	"slices"

	"distsim/internal/plan/down"
	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/settings"
	"distsim/sim"
	"distsim/sim/history"
)

// admission is what a generated fault must pass when it is about to strike. It keeps a protocol that recovers from its
// peers from losing its majority for good. A fault that it refuses leaves no record, and is no part of the resolved plan.
type admission struct {
	maxDown int
	spaces  bool // see style.spacesCrashes

	crashed   []sim.NodeID // the servers that have crashed since the service last worked
	withdrawn []int        // the entries that were refused
}

// admits reports whether a fault with resolved targets may strike now. If so, the caller must inject it.
func (in *Installed) admits(f Fault) bool {
	a, w := in.admission, in.stage.world
	if _, stops := f.(stopper); a == nil || !stops {
		return true
	}
	if next := asStop(f); a.spaces && !next.Pauses && !down.Declared(w) {
		return a.spaced(w, next.Nodes)
	}
	return in.checkDown(f, a.maxDown) == nil
}

// spaced admits crashes of one minority until the service has worked again.
func (a *admission) spaced(w *sim.World, victims []sim.NodeID) bool {
	if len(a.crashed) > 0 && servedSince(w, w.HealthySince(a.crashed...)) {
		a.crashed = nil
	}
	all := slices.Concat(a.crashed, without(victims, a.crashed))
	all = slices.DeleteFunc(all, sim.NodeID.IsClient)
	if len(all) > down.Minority(w.ServerCount()) {
		return false
	}
	a.crashed = all
	return true
}

// servedSince reports whether an operation that began after an instant has succeeded.
func servedSince(w *sim.World, since sim.Time) bool {
	h := w.PeekHistory()
	for i := len(h) - 1; i >= 0 && sim.Time(h[i].InvokedAt) > since; i-- {
		if h[i].Outcome == history.OK {
			return true
		}
	}
	return false
}

// beginAdmitted lets the fault of an entry act, or withdraws the entry.
func (in *Installed) beginAdmitted(i int, f Fault) {
	if in.admits(f) {
		in.begin(i, f)
	} else {
		in.admission.withdrawn = append(in.admission.withdrawn, i)
	}
}

func (in *Installed) isWithdrawn(i int) bool {
	return in.admission != nil && slices.Contains(in.admission.withdrawn, i)
}

// noteTooManyDown tells the runner of the first listed fault that leaves the model because of a recovery.
func (in *Installed) noteTooManyDown(i int) {
	facts, e := settings.Of(in.stage.world), in.entries[i]
	if _, stops := e.Fault.(stopper); !stops || facts.MaxDown == 0 || facts.TooManyDown != nil {
		return
	}
	if err := in.checkDown(e.Fault, facts.MaxDown); err != nil {
		facts.TooManyDown = entryError(i, e, err)
	}
}

func (in *Installed) checkDown(f Fault, maxDown int) error {
	var others []down.Stop
	for _, x := range in.force {
		if _, stops := x.fault.(stopper); stops {
			others = append(others, asStop(x.fault))
		}
	}
	return down.Check(in.stage.world, maxDown, asStop(f), others)
}

// asStop needs a stopper with resolved targets.
func asStop(f Fault) down.Stop {
	stop := down.Stop{Nodes: f.(stopper).stops().Known(), Pauses: isOf(f, faultkind.Pauses)}
	if s, ok := f.(striker); ok {
		_, stop.MidStep = s.strike(sim.Identity{})
	}
	return stop
}
