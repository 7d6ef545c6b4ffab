package run

import (
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// episodes is a fault phase that is a row of them. It reports whether the run goes on.
func (t *attempt) episodes() bool {
	c := &t.checks
	ok := c.AwaitProbe()
	compareFirst := func(restarted []sim.NodeID) bool { // the restart of a caller would repair what earlier faults have broken in it
		repairs := slices.ContainsFunc(restarted, func(id sim.NodeID) bool { return slices.Contains(c.Baseline.Callers(), id) })
		if repairs && c.HasProbe() {
			ok = t.recovers(c.Compare)
		}
		return ok
	}
	for planned := false; ok && len(t.world.Violations()) == 0 && !c.Worn; {
		if !planned && t.cells != nil && !t.planCell(true) || t.drawn && t.cells == nil && t.stopsEarly() {
			break
		}
		e, more := t.installed.Internals().NextEpisode(&c.Checks, t.Work(), compareFirst)
		if !more {
			break
		}
		t.batch.inQuick = true
		ok = t.play(&e)
		c.Episodes = append(c.Episodes, e)
		t.notePlayed(e)
		planned = ok && len(t.world.Violations()) == 0 && t.planCell(false)
		if ok && !t.installed.FollowsAtOnce() {
			ok = t.recovers(func() bool { return c.Quick(t.overtime.healed) })
		}
		t.batch.inQuick = !ok || t.fails()
	}
	t.batch.passedQuick = ok && t.onlyQuick && !t.fails()
	return ok && !t.batch.passedQuick && t.recovers(c.Compare)
}

// stopsEarly reports whether a limit ends a seed with random episodes, which has had at least one.
func (t *attempt) stopsEarly() bool {
	t.batch.stopped = len(t.checks.Episodes) > 0 && t.opt.Cells.Stops(t.guestWork())
	return t.batch.stopped
}

// play runs an episode until its faults have healed.
func (t *attempt) play(e *recovery.Episode) (ok bool) {
	if e.Request != nil {
		ok = t.provoke(e)
	} else {
		ok = t.offerLoad(e)
	}
	if !ok {
		t.installed.Internals().NoteKinds(e)
		return false
	}
	ok = t.awaitStops()
	t.overtime.healed = t.world.Now()
	return ok
}

// provoke plays an episode whose fault waits for a request. It ends with that fault.
func (t *attempt) provoke(e *recovery.Episode) bool {
	w, in := t.world, t.installed
	if !w.RunUntil(e.From) {
		return false
	}
	defer t.supervise()()
	waits := func() bool {
		return in.Internals().Progress() == recovery.Progress{InForce: true} && len(w.Violations()) == 0
	}
	holds := func() bool { return in.Internals().Progress() == recovery.Progress{InForce: true, Struck: true} }
	if !t.checks.Provoke(e, waits) {
		return false
	}
	e.From = w.Now()
	if !w.RunWhile(e.To, holds) {
		return false
	}
	e.To = w.Now()
	in.Internals().EndEpisode(e)
	return true
}

// offerLoad plays any other episode. It begins a round as each fault begins, and then less and less often.
func (t *attempt) offerLoad(e *recovery.Episode) bool {
	const longOutage = sim.Time(2 * time.Minute)
	const exactEnd = sim.Time(5 * time.Second) // so that no timer is late as the faults heal
	w, lead := t.world, sim.Time(t.settings.Lead)
	if !w.RunUntil(e.From - lead) {
		return false
	}
	endSupervision := t.supervise()
	if !t.checks.HasProbe() {
		t.checks.OfferRound()
	}
	if t.settings.LateAfter > 0 && e.To-e.From > longOutage {
		t.guard.Account().Late.Since = time.Duration(e.From) + t.settings.LateAfter
	}
	for _, at := range offers(e, lead) {
		if at > e.To-exactEnd && !t.checks.EndLateTimers(e.To-exactEnd) || !w.RunUntil(at) {
			return false
		}
		t.checks.OfferRound()
	}
	if !t.checks.EndLateTimers(e.To-exactEnd) || !w.RunUntil(e.To) {
		return false
	}
	t.installed.Internals().EndEpisode(e)
	endSupervision()
	return true
}

// offers lists the instants of an episode at which a round may begin.
func offers(e *recovery.Episode, lead sim.Time) (all []sim.Time) {
	const justAfter = sim.Time(time.Microsecond)
	begins := slices.Compact(slices.Clone(e.Begins))
	for i, begin := range begins {
		end := e.To
		if i+1 < len(begins) {
			end = begins[i+1]
		}
		for passed := justAfter; begin+passed < end; passed += max(lead, 2*passed) {
			all = append(all, begin+passed)
		}
	}
	return all
}
