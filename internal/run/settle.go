package run

import (
	"cmp"
	"fmt"
	"time"

	"distsim/internal/advice"
	"distsim/internal/semantics"
	"distsim/sim"
)

const (
	guestSettle = 65 * time.Second // outlasts a timer of a minute, and the work that it starts
	settleTrial = 16               // what waiting costs is judged by this part of the time
)

// Settled counts the runs whose first audit has passed, by whether they waited for late effects before a last one.
type Settled struct {
	Runs    int   `json:"runs"`    // that waited
	Skipped int   `json:"skipped"` // that did not, as it is expensive
	ForNS   int64 `json:"for_ns"`  // the longest wait

	Short int `json:"short,omitempty"` // runs that did not wait, as they are short ones

	ShortestNS int64 `json:"shortest_ns,omitempty"` // of the waits that their cost has shortened
}

func (s *Settled) plus(other *Settled) *Settled {
	if s == nil || other == nil {
		return cmp.Or(s, other)
	}
	shortest := cmp.Or(min(s.ShortestNS, other.ShortestNS), s.ShortestNS, other.ShortestNS)
	return &Settled{s.Runs + other.Runs, s.Skipped + other.Skipped, max(s.ForNS, other.ForNS), s.Short + other.Short, shortest}
}

func (s *Settled) lines(who advice.Audience) []string {
	if s == nil {
		return nil
	}
	waited := fmt.Sprintf("the last audit waited %v for late effects", time.Duration(s.ForNS))
	if s.ShortestNS != 0 {
		waited = fmt.Sprintf("the last audit waited as little as %v for late effects", time.Duration(s.ShortestNS))
	}
	remedy := s.obstacle() + advice.AlwaysSettle.After(", and ", who)
	switch {
	case s.Runs == 0:
		return []string{"no audit waited for late effects; " + remedy}
	case s.Runs < s.all():
		return []string{fmt.Sprintf("%s in %d of %d runs; %s", waited, s.Runs, s.all(), remedy)}
	case s.ShortestNS != 0:
		return []string{waited + "; " + remedy}
	}
	return []string{waited}
}

func (s *Settled) all() int { return s.Runs + s.Skipped + s.Short }

// obstacle says why some runs did not wait in full.
func (s *Settled) obstacle() string {
	if s.Skipped == 0 && s.ShortestNS == 0 {
		return "short runs do not wait"
	}
	return "idle time is expensive here"
}

// restartLines say that some runs without an audit did not watch their restarted servers.
func (s *Settled) restartLines() []string {
	if s == nil || s.Runs == s.all() {
		return nil
	}
	return []string{fmt.Sprintf("restarted servers were watched for late exits in %d of %d runs; %s", s.Runs, s.all(), s.obstacle())}
}

// settle follows an audit that has passed: it waits for rest, and for the system's timers. It reports whether another
// audit must follow.
func (t *attempt) settle() (again bool) {
	w := t.world
	if !t.rules.Has(semantics.LateEffects) && t.plan.Settle == 0 || t.opt.Chooser != nil || len(w.Violations()) > 0 {
		return false
	}
	if rest := t.setup.Rest; rest != nil && rest.Open != nil && !rest.busy(w) {
		t.rested = true
		t.awaitRest()
	}
	if len(w.Violations()) > 0 {
		return false
	}
	var waited bool
	t.audit.settled, waited = t.awaitTimers()
	return t.runClients(w.Now()) && w.RunUntil(w.Now()) && (waited || t.rested) // a server may have begun to fail meanwhile
}

// awaitTimers counts the run, unless it is never to wait, and reports whether it has waited.
func (t *attempt) awaitTimers() (count *Settled, waited bool) {
	length, chosen := t.settleTime()
	if length < 0 {
		return nil, false
	}
	if t.rules.Has(semantics.LateExits) {
		t.settlingFrom = t.world.Now()
	}
	from, count := t.world.Now(), &Settled{Runs: 1}
	switch {
	case chosen:
	case t.settings.Short && t.setup.Check == nil: // a Check may count on servers that have caught up
		return &Settled{Short: 1}, false
	case t.settlingsTurn():
	case t.rules.Has(semantics.AlwaysSettle) && t.system.Audit != nil && len(t.programs) > 0:
		if affordable := t.idleWithinBudget(length); affordable < length {
			length, count.ShortestNS = affordable, int64(affordable)
		}
	case !t.idlesCheaply(length):
		return &Settled{Skipped: 1}, false
	}
	t.plan.Settle, count.ForNS = length, int64(length)
	return count, t.world.RunUntil(from + sim.Time(length))
}

// idleWithinBudget waits for up to some time, while that has cost less than the run before it, or little. It returns the
// time, rounded up to seconds.
func (t *attempt) idleWithinBudget(length time.Duration) time.Duration {
	const leastWork = 1_500_000
	from, limit := t.world.Now(), t.Work()+max(t.Work(), leastWork)
	if !t.world.RunWhile(from+sim.Time(length), func() bool { return t.Work() < limit }) {
		return length
	}
	return time.Duration(t.world.Now() - from + sim.Time(time.Second)).Truncate(time.Second)
}

// settleTime is how long to wait, and whether the plan or the system says so.
func (t *attempt) settleTime() (length time.Duration, chosen bool) {
	switch length := cmp.Or(t.plan.Settle, t.system.Settle); {
	case length != 0:
		return length, true
	case !t.world.Internals().Evidence().Messages:
		return max(guestSettle, t.system.Model.Long+5*time.Second), false
	}
	return t.system.Quiet, false
}

// idlesCheaply runs the first part of a wait. It reports false as soon as all of it would cost more than half as much as the run.
func (t *attempt) idlesCheaply(length time.Duration) bool {
	w, g := t.world, &t.guard
	before := g.workOf(w)
	cheap := func() bool { return g.workOf(w)-before <= before/2/settleTrial }
	w.RunWhile(w.Now()+sim.Time(length)/settleTrial, cheap)
	return cheap()
}
