package run

import (
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/recovery"
	"distsim/sim"
)

// hasEpisodes reports whether the fault phase is a row of them: load, a few faults, and the wait until the service has recovered.
func (t *Trial) hasEpisodes() bool { return t.baseline() != nil && t.system.Recovery.Lead > 0 }

// episodes is that fault phase. It reports whether the run goes on.
func (t *Trial) episodes() bool {
	w, c := t.world, t.system.Recovery
	if t.probeNode() != 0 && !t.awaitRound(t.probeLimit()) {
		return false
	}
	for len(w.Violations()) == 0 && !t.checks.worn {
		e, more := t.installed.NextEpisode(c, t.guard.workOf(w))
		if !more {
			break
		}
		t.checks.episodes = append(t.checks.episodes, e)
		if !t.play(e) || !t.awaitRecovery(quickPeriod) {
			return false
		}
	}
	return true
}

// awaitRound runs until the round has ended, for at most some time since it began. It reports whether the run goes on.
func (t *Trial) awaitRound(limit sim.Time) bool {
	w := t.world
	return w.RunUntil(w.Now()) && w.RunWhile(max(t.load.began+limit, w.Now()), t.inRound)
}

// play offers load until the faults of an episode have healed: as each begins, and then less and less often.
func (t *Trial) play(e recovery.Episode) bool {
	const longOutage = sim.Time(2 * time.Minute)
	const exactEnd = sim.Time(5 * time.Second) // so that no timer is late as the faults heal
	w, c := t.world, t.system.Recovery
	lead := sim.Time(c.Lead)
	if !w.RunUntil(e.From - lead) {
		return false
	}
	endSupervision := t.supervise()
	if t.probeNode() == 0 {
		t.offerRound()
	}
	if t.lateAfter() > 0 && e.To-e.From > longOutage {
		t.guard.Account().Late.Since = time.Duration(e.From) + t.lateAfter()
	}
	for _, at := range offers(e, lead) {
		if at > e.To-exactEnd && !t.endLateTimers(e.To-exactEnd) || !w.RunUntil(at) {
			return false
		}
		t.offerRound()
	}
	if !t.endLateTimers(e.To-exactEnd) || !w.RunUntil(e.To) {
		return false
	}
	t.installed.EndEpisode(e)
	endSupervision()
	ok := t.awaitStops()
	t.overtime.healed = w.Now()
	return ok
}

// offers lists the instants of an episode at which a round may begin.
func offers(e recovery.Episode, lead sim.Time) (all []sim.Time) {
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

// endLateTimers runs to an instant if timers may be late, and makes them exact. It reports whether the run goes on.
func (t *Trial) endLateTimers(at sim.Time) bool {
	late := &t.guard.Account().Late
	if late.Since == 0 {
		return true
	}
	ok := t.world.RunUntil(max(at, t.world.Now()))
	late.Since = 0
	t.eachServer(func(_ sim.NodeID, s guests.Server) { s.Wake() })
	return ok
}

// exactForAWhile makes the timers of a long wait exact, for a client that begins now.
func (t *Trial) exactForAWhile() {
	const while = 5 * time.Second
	if late := &t.guard.Account().Late; late.Since != 0 {
		late.From = time.Duration(t.world.Now()) + while
		t.eachServer(func(_ sim.NodeID, s guests.Server) { s.Wake() })
	}
}

func (t *Trial) eachServer(visit func(sim.NodeID, guests.Server)) {
	for _, id := range t.world.Servers() {
		if s, ok := t.world.Node(id).(guests.Server); ok {
			visit(id, s)
		}
	}
}
