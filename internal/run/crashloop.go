package run

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/internal/semantics"
	"distsim/sim"
)

// StartsProperty is violated by a server that its supervisor restarts again and again, although all faults have healed
// and the other servers have long been up. It is also violated by one that listened before the faults, and never does again.
const StartsProperty = "starts"

const (
	startsPatience = sim.Time(30 * time.Second) // for what the server depends on
	startsExits    = 3                          // that are a loop
	leastLife      = time.Second                // after which a server has started
	startsPoll     = sim.Time(time.Second)
)

// runClients is the recovery phase up to its end. It goes on until the guests that have restarted stay up.
func (t *attempt) runClients(end sim.Time) bool {
	w := t.world
	if !t.checksStarts() {
		return w.RunClients(end)
	}
	work := t.guard.workOf(w) + guestOvertimeWork
	for {
		busy := w.Now() < end && (!w.ClientsDone() || t.withoutClients())
		var ok bool
		switch {
		case t.cannotStart():
			ok = t.judgeStarts() && w.RunUntil(w.Now())
		case busy:
			ok = w.RunClients(min(end, w.Now()+startsPoll))
		case !t.allStarted() && w.Now() < end+overtime && t.guard.workOf(w) < work:
			ok = w.RunUntil(w.Now() + startsPoll/4)
		case len(t.looping(t.othersUp())) > 0: // its boots have used up the work
			return t.judgeStarts() && w.RunUntil(w.Now())
		case w.ClientsDone() && len(t.closed()) > 0:
			ok = t.awaitPorts() && w.RunUntil(w.Now())
		default:
			return w.RunUntil(w.Now())
		}
		if !ok {
			return false
		}
	}
}

func (t *attempt) checksStarts() bool {
	return t.rules.Has(semantics.CrashLoops) && len(mayListen(t.world)) > 0
}

// awaitsSupervisor reports whether a server is down after a failure, and will be restarted.
func (t *attempt) awaitsSupervisor() bool {
	due := func(m *guests.Machine) bool { return t.world.Halted(sim.NodeID(m.ID)) && t.loops(m) }
	return t.checksStarts() && slices.ContainsFunc(t.world.Internals().Guests(), due)
}

// awaitStarts heals the world, and runs until its servers stay up or one cannot start. It reports whether the run goes on.
func (t *attempt) awaitStarts() bool {
	t.installed.HealAll()
	t.overtime.healed = t.world.Now()
	return t.runClients(t.world.Now())
}

// loops reports whether a guest's latest failure may be followed by another: it has not yet lived twice as long as then.
// A long life that began among faults was no failed start. After a failure in the settling time, it must live for that long.
func (t *attempt) loops(m *guests.Machine) bool {
	id := sim.NodeID(m.ID)
	if len(m.Exits) == 0 || !id.IsServer() {
		return false
	}
	last := m.Exits[len(m.Exits)-1]
	if !t.world.Up(id) {
		return last.Booted == m.Booted()
	}
	life := lifeOf(last)
	if sim.Time(last.Booted) < t.overtime.healed {
		life = min(life, time.Duration(startsPatience))
	}
	return time.Duration(t.world.Now())-m.Booted() < t.lifeAfter(last, life)
}

// lifeAfter is how long a server must live to have started, after a failure that ended a life of some length.
func (t *attempt) lifeAfter(failure guests.Exit, life time.Duration) time.Duration {
	least := 2*life + leastLife
	if t.settlingFrom > 0 && sim.Time(failure.At) >= t.settlingFrom {
		return max(least, guestSettle)
	}
	return least
}

// allStarted reports whether no server is in a loop, or is still starting after a fault.
func (t *attempt) allStarted() bool {
	return !slices.ContainsFunc(t.world.Internals().Guests(), func(m *guests.Machine) bool { return t.loops(m) || t.starting(m) })
}

// starting reports whether it is too early to say if a server comes back from a fault: it has only just booted, or has
// yet to open its port again, or is a database that is still recovering.
func (t *attempt) starting(m *guests.Machine) bool {
	w, id := t.world, sim.NodeID(m.ID)
	if !id.IsServer() || w.Halted(id) {
		return false
	}
	healed := w.Now() - t.overtime.healed
	p, up := w.Node(id).(guests.Process)
	if up && m.Native() && p.Listens() && !isReady(w, id) { // also in its first incarnation, after the loss of a child
		return healed < startsPatience
	}
	if w.Up(id) && w.Incarnation(id) == 1 {
		return false
	}
	if up && m.Listened && p.Running() && !p.Listens() {
		return healed < startsPatience
	}
	return healed < sim.Time(leastLife) && (!up || time.Duration(w.Now())-m.Booted() < leastLife)
}

// looping lists the servers that are in a loop, and have failed often enough since a time. Those that only wait come last.
func (t *attempt) looping(since sim.Time) []*guests.Machine {
	var broken, waiting []*guests.Machine
	for _, m := range t.world.Internals().Guests() {
		switch {
		case !t.loops(m) || len(t.inARow(m, since)) < startsExits:
		case awaitsAnother(m):
			waiting = append(waiting, m)
		default:
			broken = append(broken, m)
		}
	}
	return append(broken, waiting...)
}

// inARow lists a server's latest failures, back to a time or to a life in which it had started.
func (t *attempt) inARow(m *guests.Machine, since sim.Time) []guests.Exit {
	first := len(m.Exits)
	for first > 0 && m.Exits[first-1].Booted >= time.Duration(since) {
		first--
		if first > 0 && lifeOf(m.Exits[first]) >= t.lifeAfter(m.Exits[first-1], lifeOf(m.Exits[first-1])) {
			break
		}
	}
	return m.Exits[first:]
}

func lifeOf(e guests.Exit) time.Duration { return e.At - e.Booted }

// othersUp is the time since which the faults have healed, and the servers that were in a loop and no longer are have been up.
func (t *attempt) othersUp() sim.Time {
	since := t.overtime.healed
	for _, m := range t.world.Internals().Guests() {
		if n := len(m.Exits); n > 0 && sim.NodeID(m.ID).IsServer() && !t.loops(m) {
			since = max(since, sim.Time(m.Exits[n-1].At))
		}
	}
	return min(since, t.overtime.healed+10*startsPatience) // or one that fails now and then would excuse the others for ever
}

// startsLimit is the time that a server has to start.
func (t *attempt) startsLimit() sim.Time {
	if t.system.NoDeadline {
		return startsPatience
	}
	return max(startsPatience, sim.Time(t.system.Quiet))
}

// cannotStart reports whether some server has had its time.
func (t *attempt) cannotStart() bool {
	patience, since := t.startsLimit(), t.othersUp()
	return slices.ContainsFunc(t.looping(since), func(m *guests.Machine) bool {
		exits, until := t.inARow(m, since), t.world.Now()
		if last := sim.Time(exits[len(exits)-1].At); t.settlingFrom > 0 && last >= t.settlingFrom { // it may be up for good, but not yet for long
			until = last
		}
		return until-sim.Time(exits[0].At) >= patience
	})
}

// judgeStarts reports the servers that cannot start, unless they do after all.
func (t *attempt) judgeStarts() (started bool) {
	w, since := t.world, t.othersUp()
	looping := t.looping(since)
	v := sim.Violation{Property: StartsProperty, Stalled: true, Headline: fmt.Sprintf("%v cannot start", sim.NodeID(looping[0].ID))}
	v.Detail = fmt.Sprintf("%s; the faults healed %v ago", t.describeLoops(looping, since), time.Duration(w.Now()-t.overtime.healed).Round(time.Second))
	v.Evidence.Exits = lastExits(looping)
	for _, m := range looping {
		v.Nodes = append(v.Nodes, sim.NodeID(m.ID))
	}
	return t.overdue(lateWork{violation: &v, ends: "all servers are up", resume: func(until sim.Time) bool {
		for !t.allStarted() {
			if w.Now() >= until || !w.RunUntil(w.Now()+startsPoll) {
				return false
			}
		}
		return true
	}})
}

// describeLoops quotes the last failure of each server. If all of them only wait, it names those that they may be waiting for.
func (t *attempt) describeLoops(looping []*guests.Machine, since sim.Time) string {
	var texts []string
	for _, m := range looping {
		call := m.Exits[len(m.Exits)-1].FailedCall
		texts = append(texts, fmt.Sprintf("%v keeps exiting: %s (%d times in a row)%s", sim.NodeID(m.ID), lastFailure(m), len(t.inARow(m, since)), call))
	}
	for _, id := range mayListen(t.world) {
		p, up := t.world.Node(id).(guests.Process)
		if awaitsAnother(looping[0]) && up && !p.Listens() && !t.loops(t.world.Internals().Guest(uint32(id))) {
			texts = append(texts, fmt.Sprintf("%v is up, but has no port open", id))
		}
	}
	return strings.Join(texts, "; ")
}

func lastFailure(m *guests.Machine) string { return m.Exits[len(m.Exits)-1].Why }

func lastExits(looping []*guests.Machine) (exits []evidence.Exit) {
	for _, m := range looping {
		exits = append(exits, m.Exits[len(m.Exits)-1].Evidence)
	}
	return exits
}

var unreachable = lazyregexp.New(`(?i)refused|connect|unreachable|no route|unavailable|timed out|timeout`)

// awaitsAnother guesses from its error whether a server exits only because another does not answer.
func awaitsAnother(m *guests.Machine) bool { return unreachable.MatchString(lastFailure(m)) }

// listStarts enters the property among those that were checked, if a supervisor has had anything to do.
func (t *attempt) listStarts() {
	exited := func(m *guests.Machine) bool { return sim.NodeID(m.ID).IsServer() && len(m.Exits) > 0 }
	if t.checksStarts() && len(t.result.Phases) > 1 && slices.ContainsFunc(t.world.Internals().Guests(), exited) {
		t.Find(checker.Result{Property: StartsProperty, Verdict: checker.Holds})
	}
}

// watchesRestarts reports whether a run that has passed must go on to see if its restarted servers stay up. With an
// audit, the wait for late effects does that.
func (t *attempt) watchesRestarts() bool {
	restarted := func(id sim.NodeID) bool { return t.world.Incarnation(id) > 1 }
	return t.rules.Has(semantics.LateExits) && t.system.Audit == nil && t.system.Quiet > 0 && t.matters(StartsProperty) && t.passedSoFar() &&
		t.world.ClientsDone() && slices.ContainsFunc(mayListen(t.world), restarted)
}

// watchRestarts runs on for the settling time.
func (t *attempt) watchRestarts() {
	w, chosen := t.world, t.plan.Settle
	if t.restarts, _ = t.awaitTimers(); len(w.Violations()) == 0 {
		t.runClients(w.Now())
	}
	if len(w.Violations()) == 0 { // the run is taken back
		t.plan.Settle = chosen
	}
}
