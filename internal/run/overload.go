package run

import (
	"errors"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
)

// A liveness bound assumes that the servers keep up with their clients. If retries arrive faster than
// requests are served, every reply comes after its timeout, and correct code stalls. A stall counts
// as overload if both of these hold:
//
//   - at the end of the bound, replies that arrived too late outnumber the operations that succeeded
//   - a second run, whose workload stops when the liveness phase begins, answers the probe
//
// The first keeps livelock and starvation among clients, which also end with the workload, apart.

// recentRecords is how much of the end of the bound is examined: what every trace keeps.
const recentRecords = 1 << 14

// lateReplies describes the replies that clients received too late in the liveness phase, which
// began at from; "" if they do not outnumber the operations that succeeded meanwhile.
func lateReplies(w *sim.World, from sim.Time) string {
	recent := slices.DeleteFunc(w.Trace().Last(recentRecords), func(r sim.Record) bool { return r.At < from })
	if len(recent) == 0 {
		return ""
	}
	late, ok := 0, 0
	for i := range recent {
		if r := &recent[i]; r.Kind == sim.KindMiss && r.Fate == sim.Late && r.Node.IsClient() {
			late++
		}
	}
	for _, op := range w.History() {
		if op.Outcome == history.OK && op.Returned >= recent[0].Seq {
			ok++
		}
	}
	if late <= ok {
		return ""
	}
	return fmt.Sprintf("from %.3fs to %.3fs clients received %d replies after their timeouts, and %d operations succeeded",
		seconds(recent[0].At), seconds(w.Now()), late, ok)
}

func seconds(t sim.Time) float64 { return float64(t) / 1e9 }

// pauseWorkload stops all clients but the probe, once those that healing restarts are up.
func pauseWorkload(w *sim.World, probe sim.NodeID) {
	w.At(w.Now()+1, func(w *sim.World) {
		for _, id := range w.Clients() {
			if id != probe {
				w.Pause(id)
			}
		}
	})
}

// checkOverload runs a plan that stalled amid late replies again, without the workload in its
// liveness phase. A run that a Chooser steered cannot be repeated, and stays a stall.
func (t *Trial) checkOverload() {
	a := t.last
	if a.late == "" || t.unloaded || t.opt.Chooser != nil || a.result.Liveness == nil || a.result.Liveness.Lasso != nil {
		return
	}
	second := t.system.Trial(t.plan, Options{Property: faults.ProgressProperty, Bound: t.opt.Bound, MinChaos: t.opt.MinChaos, Hang: t.opt.Hang})
	second.unloaded = true
	r := t.aside(second, "without the workload, to tell overload from a stall")
	if r == nil {
		return
	}
	if l := r.Liveness; l != nil && l.Answered {
		a.overload = fmt.Sprintf("overload: the liveness request did not complete within %v, but completes after %.3fs if the other clients stop; %s. "+
			"Use fewer clients or longer timeouts to check liveness", l.Bound, l.After.Seconds(), a.late)
	}
}

// excuseOverload makes a stall that overload explains inconclusive. Unless the run violated
// something else, it then lies outside the model.
func (t *attempt) excuseOverload(r *Result) {
	if t.overload == "" {
		return
	}
	for i := range r.Findings {
		if f := &r.Findings[i]; f.Verdict == checker.Stalled && f.Property == faults.ProgressProperty {
			f.Verdict, f.Stalled, f.Detail = checker.Unknown, false, t.overload
		}
	}
	if r.OutsideModel == nil && !r.Verdict().Broken() {
		r.OutsideModel = errors.New("overload: the clients retry faster than the servers respond")
	}
}
