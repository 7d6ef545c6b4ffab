package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/recovery"
	"distsim/sim"
	"distsim/sim/history"
)

// The load of a run is its probe, or without one its own clients. A round is one run of those.

// loadState is how far that has got.
type loadState struct {
	rounds int
	began  sim.Time // the latest round
	first  int      // the index in the history of its first operation
}

// probeNode is 0 if the run has none.
func (t *Trial) probeNode() sim.NodeID { return sim.NodeID(t.world.Internals().State().Probe) }

func (t *Trial) loadNodes() []sim.NodeID {
	if t.probeNode() != 0 {
		return []sim.NodeID{t.probeNode()}
	}
	return slices.DeleteFunc(t.world.Clients(), func(id sim.NodeID) bool { return id == t.result.SetupClient || id == t.result.Auditor })
}

// inRound reports whether one is under way.
func (t *Trial) inRound() bool {
	if t.probeNode() == 0 {
		return !t.world.ClientsDone()
	}
	p, up := t.world.Node(t.probeNode()).(guests.Process)
	return !up || p.Running() // one that is down is about to boot
}

// noteRound counts one that begins now.
func (t *Trial) noteRound() {
	t.load = loadState{t.load.rounds + 1, t.world.Now(), t.world.Invoked()}
}

// beginRound kills a probe that is still running.
func (t *Trial) beginRound() {
	t.noteRound()
	for _, id := range t.loadNodes() {
		t.world.Internals().Rerun(uint32(id))
	}
}

// offerRound begins one unless the last is still under way. A probe may have no timeout of its own, so it gets one.
func (t *Trial) offerRound() {
	if !t.inRound() || t.probeNode() != 0 && t.world.Now()-t.load.began >= t.probeLimit() {
		t.beginRound()
	}
}

func (t *Trial) probeLimit() sim.Time {
	const least = 10 * time.Second
	if b := t.baseline(); b != nil {
		return sim.Time(max(least, 3*b.Round))
	}
	return sim.Time(least)
}

// repeatProbe runs the probe while the faults of a run without episodes last, at growing intervals.
func (t *Trial) repeatProbe() (stop func()) {
	const leastPause = sim.Time(500 * time.Millisecond)
	from, stopped := t.world.Now(), t.probeNode() == 0 || t.baseline() == nil
	var again func(w *sim.World)
	again = func(w *sim.World) {
		if !stopped {
			t.offerRound()
			w.After(max(leastPause, (w.Now()-from)/3), again)
		}
	}
	if !stopped {
		t.world.After(leastPause, again)
	}
	return func() { stopped = true }
}

// served reports whether the load has shown since an instant that the service works. If not, it returns the operation that
// best shows why, if there is one.
func (t *Trial) served(since sim.Time) (ok bool, failed *history.Op) {
	if t.probeNode() != 0 {
		return t.probePassed(since)
	}
	b, h := t.baseline(), t.world.PeekHistory()
	streak := 0
	for i := len(h) - 1; i >= 0 && sim.Time(h[i].InvokedAt) >= since && streak < b.Streak; i-- {
		switch op := &h[i]; {
		case len(b.Reliable) == 0 && op.Outcome == history.OK:
			return true, nil
		case len(b.Reliable) == 0:
			failed = cmp.Or(failed, op)
		case !slices.Contains(b.Reliable, callKind(op)) || op.ReturnedAt == 0:
		case op.Outcome != history.OK:
			return false, op
		default:
			streak++
		}
	}
	return streak == b.Streak, failed
}

// probePassed requires that it has exited with 0, and that the operations which it has recorded have succeeded.
func (t *Trial) probePassed(since sim.Time) (ok bool, failed *history.Op) {
	h := t.world.PeekHistory()
	for i := t.load.first; i < len(h); i++ {
		if op := &h[i]; op.ID.Client == t.probeNode().Ordinal() && op.Outcome != history.OK {
			failed = op
		}
	}
	return failed == nil && t.load.began >= since && !t.inRound() && len(h) > t.load.first, failed
}

// unserved describes the load's failure, without a property.
func (t *Trial) unserved(failed *history.Op) sim.Violation {
	v := sim.Violation{Stalled: true, Nodes: t.loadNodes()[:1], Headline: "the operations do not succeed again"}
	v.Detail, v.Evidence.Fact = "the clients have no operation", "no operation"
	switch {
	case t.probeNode() != 0 && (failed == nil || failed.Note == ""):
		v.Headline, v.Evidence.Fact = "the probe does not pass again", "the probe does not end"
		v.Detail = fmt.Sprintf("the probe has not ended after %v", time.Duration(t.world.Now()-t.load.began).Round(time.Second))
	case t.probeNode() != 0:
		v.Headline, v.Evidence.Fact = "the probe does not pass again", "the probe fails"
		v.Detail, v.Evidence.Error = fmt.Sprintf("the probe fails: %.700s", failed.Note), failed.Note
		if _, whole := failed.Input.(guests.ProbeRun); whole {
			v.Evidence.Error = t.world.Internals().Guest(uint32(t.probeNode())).Ended.Line
		}
	case failed != nil:
		v.Nodes = []sim.NodeID{sim.Client(failed.ID.Client)}
		v.Detail = fmt.Sprintf("%v %s: %.300s", v.Nodes[0], failed.Call(), cmp.Or(failed.Note, "it has not returned"))
		v.Evidence.Fact, v.Evidence.Error = callKind(failed), failed.Note
	}
	v.Evidence.Symptom = v.Evidence.Fact
	return v
}

// baseline is nil unless the run makes the checks of recovery.
func (t *Trial) baseline() *recovery.Baseline {
	if c := t.system.Recovery; c != nil && !t.once && c.Learning == nil && c.Baseline != nil && c.Baseline.Unfit == "" {
		return c.Baseline
	}
	return nil
}
