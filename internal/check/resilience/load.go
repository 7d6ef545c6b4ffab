package resilience

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/plan/recovery"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// The load of a run is its probe, or without one its own clients. A round is one run of those.

// loadState is how far the load has got.
type loadState struct {
	begins []sim.Time // of all rounds
	began  sim.Time   // the latest round
	first  int        // the index in the history of its first operation
}

func (c *Checker) loadNodes() []sim.NodeID {
	if c.probe != 0 {
		return []sim.NodeID{c.probe}
	}
	return c.Clients()
}

// AwaitProbe lets the probe end, if there is one. It reports whether the run goes on.
func (c *Checker) AwaitProbe() bool { return c.probe == 0 || c.awaitRound(c.probeLimit()) }

// idle runs for up to some time, and beyond the least only while that has cost less than some work.
func (c *Checker) idle(least, most time.Duration, work uint64) bool {
	w := c.World
	from, limit := w.Now(), c.Work()+work
	return most <= 0 || w.RunWhile(from+sim.Time(most), func() bool { return w.Now() < from+sim.Time(least) || c.Work() < limit })
}

// pause runs for some time, and reports whether the run goes on.
func (c *Checker) pause(d time.Duration) bool { return c.World.RunUntil(c.World.Now() + sim.Time(d)) }

// inRound reports whether a round is under way.
func (c *Checker) inRound() bool {
	if c.probe == 0 {
		return !c.World.ClientsDone()
	}
	p, up := c.World.Node(c.probe).(guests.Process)
	return !up || p.Running() // one that is down is about to boot
}

// NoteRound counts a round that begins now.
func (c *Checker) NoteRound() {
	c.load = loadState{append(c.load.begins, c.World.Now()), c.World.Now(), c.World.Invoked()}
}

// beginRound kills a probe that is still running.
func (c *Checker) beginRound() {
	c.NoteRound()
	for _, id := range c.loadNodes() {
		c.World.Internals().Rerun(uint32(id))
	}
}

// OfferRound begins a round unless the last is still under way. A probe may have no timeout of its own, so it gets one.
func (c *Checker) OfferRound() {
	if !c.inRound() || c.probe != 0 && c.World.Now()-c.load.began >= c.probeLimit() {
		c.beginRound()
	}
}

func (c *Checker) probeLimit() sim.Time {
	if b := c.baseline; b != nil {
		return sim.Time(b.RoundLimit())
	}
	return sim.Time(recovery.LeastRoundLimit)
}

// RepeatProbe runs the probe while the faults of a run without episodes last, at growing intervals.
func (c *Checker) RepeatProbe() (stop func()) {
	const leastPause = sim.Time(500 * time.Millisecond)
	from, stopped := c.World.Now(), c.probe == 0 || c.baseline == nil
	var again func(w *sim.World)
	again = func(w *sim.World) {
		if !stopped {
			c.OfferRound()
			w.After(max(leastPause, (w.Now()-from)/3), again)
		}
	}
	if !stopped {
		c.World.After(leastPause, again)
	}
	return func() { stopped = true }
}

// served reports whether the load has shown since an instant that the service works. If not, it returns the operation that
// best shows why, if there is one.
func (c *Checker) served(since sim.Time) (ok bool, failed *history.Op) {
	if c.probe != 0 {
		return c.probePassed(since)
	}
	b, h := c.baseline, c.World.PeekHistory()
	streak := 0
	for i := len(h) - 1; i >= 0 && sim.Time(h[i].InvokedAt) >= since && streak < b.Streak; i-- {
		switch op := &h[i]; {
		case len(b.Reliable) == 0 && op.Outcome == history.OK:
			return true, nil
		case len(b.Reliable) == 0:
			failed = cmp.Or(failed, op)
		case !slices.Contains(b.Reliable, CallKind(op)) || op.ReturnedAt == 0:
		case op.Outcome != history.OK:
			return false, op
		default:
			streak++
		}
	}
	return streak == b.Streak, failed
}

// probePassed requires that it has exited with 0, and that the operations which it has recorded have succeeded.
func (c *Checker) probePassed(since sim.Time) (ok bool, failed *history.Op) {
	h := c.World.PeekHistory()
	for i := c.load.first; i < len(h); i++ {
		if op := &h[i]; op.ID.Client == c.probe.Ordinal() && op.Outcome != history.OK {
			failed = op
		}
	}
	return failed == nil && c.load.began >= since && !c.inRound() && len(h) > c.load.first, failed
}

// unserved describes the load's failure, without a property.
func (c *Checker) unserved(failed *history.Op) sim.Violation {
	v := sim.Violation{Stalled: true, Nodes: c.loadNodes()[:1], Headline: "the operations do not succeed again"}
	v.Detail, v.Evidence.Fact = "the clients have no operation", "no operation"
	switch {
	case c.probe != 0 && (failed == nil || failed.Note == ""):
		v.Headline, v.Evidence.Fact = "the probe does not pass again", "the probe does not end"
		v.Detail = fmt.Sprintf("the probe has not ended after %v", time.Duration(c.World.Now()-c.load.began).Round(time.Second))
	case c.probe != 0:
		v.Headline, v.Evidence.Fact = "the probe does not pass again", "the probe fails"
		v.Detail, v.Evidence.Error = fmt.Sprintf("the probe fails: %.700s", failed.Note), failed.Note
		if _, whole := failed.Input.(guests.ProbeRun); whole {
			v.Evidence.Error = c.World.Internals().Guest(uint32(c.probe)).Ended.Line
		}
	case failed != nil:
		v.Nodes = []sim.NodeID{sim.Client(failed.ID.Client)}
		v.Detail = fmt.Sprintf("%v %s: %.300s", v.Nodes[0], failed.Call(), cmp.Or(failed.Note, "it has not returned"))
		v.Evidence.Fact, v.Evidence.Error = CallKind(failed), failed.Note
	}
	v.Evidence.Symptom = v.Evidence.Fact
	return v
}

// awaitRound runs until the round has ended, for at most some time since it began. It reports whether the run goes on.
func (c *Checker) awaitRound(limit sim.Time) bool {
	w := c.World
	return w.RunUntil(w.Now()) && w.RunWhile(max(c.load.began+limit, w.Now()), c.inRound)
}

func (c *Checker) eachServer(visit func(sim.NodeID, guests.Server)) {
	for _, id := range c.World.Servers() {
		if s, ok := c.World.Node(id).(guests.Server); ok {
			visit(id, s)
		}
	}
}

// CallKind is an operation without the arguments that differ between seeds.
func CallKind(op *history.Op) string {
	if _, ok := op.Input.(ops.Effects); ok {
		return op.Call()
	}
	return callName.FindString(op.Call())
}

var callName = lazyregexp.New(`^[\pL_-]*`)
