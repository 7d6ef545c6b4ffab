package resilience

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// A routine is a kind of request that succeeds in both halves of the baseline. A poll is periodic: it also comes long after
// the load. The flush of a counter is not, as it only follows the load.

// A span is a stretch of a run.
type span struct{ From, To sim.Time }

func (s span) secondHalf() span { return span{(s.From + s.To) / 2, s.To} }

func (s span) has(at sim.Time) bool { return s.From <= at && at <= s.To }

// within lists the requests of a kind that were sent in a span.
func (k *kind) within(s span) (all []sending) {
	for _, a := range k.sent {
		if s.has(a.at) {
			all = append(all, a.sending)
		}
	}
	return all
}

// successAt is when a request of a routine has succeeded; -1 if it has not.
func successAt(r *recovery.Routine, a *ask) sim.Time {
	switch {
	case !r.Accepted:
		return a.at
	case a.answered == 0 || a.refusal != "":
		return -1
	}
	return a.answered
}

// successes lists those of a routine in a span.
func (x *watch) successes(r *recovery.Routine, s span) (all []*ask) {
	for _, k := range x.kindsOf(r) {
		for _, a := range k.sent {
			if s.has(successAt(r, a)) {
				all = append(all, a)
			}
		}
	}
	return all
}

func longestGap(from sim.Time, all []sending) (gap time.Duration) {
	for _, x := range all {
		gap = max(gap, time.Duration(x.at-from), 1)
		from = x.at
	}
	return gap
}

// A task tells apart the requests of one routine, such as the polls of two replicas, or GET /sync/1 and GET /sync/2.
type task struct {
	from, to sim.NodeID
	text     string
}

func taskOf(r *recovery.Routine, a *ask) task {
	if r.FixedTexts {
		return task{a.from, a.to, a.text}
	}
	return task{from: a.from, to: a.to}
}

func tasksOf(r *recovery.Routine, all []*ask) map[task]bool {
	tasks := map[task]bool{}
	for _, a := range all {
		tasks[taskOf(r, a)] = true
	}
	return tasks
}

// learn enters the requests so far into a baseline, given the rounds of the load. It calls more for those of servers.
func (x *watch) learn(b *recovery.Baseline, rounds []span, more func(*kind, *recovery.Request)) {
	b.Rates = map[string][]int{}
	for _, k := range x.order {
		r := k.Request
		r.From, r.To = slices.Sorted(slices.Values(r.From)), slices.Sorted(slices.Values(r.To))
		r.Contains = x.selectorOf(k)
		for _, round := range rounds {
			r.Gap = max(r.Gap, longestGap(round.From, k.within(round)))
		}
		b.Rates[r.Key] = []int{}
		if r.ByServer() && !k.housekeeping {
			more(k, &r)
		}
		if !k.pushed {
			b.Requests = append(b.Requests, &r)
		}
	}
}

// learnRoutines is learn for a baseline that has come to its end.
func (x *watch) learnRoutines(b *recovery.Baseline, cycles [2]cycle) {
	rounds := slices.Concat(cycles[0].rounds, cycles[1].rounds)
	random := x.randomKinds(cycles)
	b.Random, b.Calls = len(random), x.fewestCalls(rounds)
	x.learn(b, rounds, func(k *kind, r *recovery.Request) {
		if random[k] {
			return
		}
		for _, c := range cycles {
			b.Rates[r.Key] = append(b.Rates[r.Key], len(k.within(span{c.idle.To - sim.Time(b.Idle/2), c.idle.To})))
		}
		routine := cmp.Or(x.routineOf(r, true, b.Idle, cycles), x.routineOf(r, false, b.Idle, cycles))
		if routine == nil || k.pushed && x.arePeers(k) {
			return
		}
		b.Routines = append(b.Routines, routine)
		if !routine.Periodic && k.isInEach(rounds) {
			routine.InEachRound, routine.InRound = true, k.steadyTally(rounds)
		}
		if routine.Periodic && routine.Every <= usualTimer { // no fault waits for a rarer one
			r.Period = routine.Every
		}
		if routine.Periodic && !k.isInEach(rounds) {
			r.Gap = 0 // it has met a round by chance
		}
	})
}

// arePeers reports whether a server that pushes data also opens such connections, so that another run may have them reversed.
func (x *watch) arePeers(pushed *kind) bool {
	return slices.ContainsFunc(x.order, func(k *kind) bool {
		opens := func(a *ask) bool { return slices.Contains(k.From, a.to) }
		return !k.pushed && k.Type == pushed.Type && slices.ContainsFunc(pushed.sent, opens)
	})
}

// routineOf is nil unless both cycles have a request in the same part of the schedule. That it comes anywhere in both is
// not enough, since a probe may choose its requests at random.
func (x *watch) routineOf(request *recovery.Request, accepted bool, idle time.Duration, cycles [2]cycle) *recovery.Routine {
	r := &recovery.Routine{Request: *request, Accepted: accepted, Tasks: 1}
	inBoth := func(least int, part func(cycle) span) bool {
		return len(x.successes(r, part(cycles[0]))) >= least && len(x.successes(r, part(cycles[1]))) >= least
	}
	late := func(c cycle) span { return span{c.idle.To - sim.Time(idle/2), c.idle.To} }
	r.Periodic = inBoth(1, late)
	switch {
	case r.Periodic:
	case cycles[1].rounds == nil: // the rounds of clients differ
		return nil
	case inBoth(1, func(c cycle) span { return c.idle }):
	case inBoth(1, func(c cycle) span { return c.rounds[0] }):
	case inBoth(2, func(c cycle) span { return span{c.idle.To, c.rounds[len(c.rounds)-1].To} }):
	default:
		return nil
	}
	for _, a := range x.successes(r, span{cycles[0].idle.From, sim.Never}) {
		at := successAt(r, a)
		r.Every = max(r.Every, time.Duration(at-cmp.Or(r.Last, at)).Round(time.Millisecond), time.Millisecond)
		r.Last = max(r.Last, at)
	}
	if time.Duration(x.w.Now()-r.Last) > 2*r.Every { // it has ended, as a backfill does
		return nil
	}
	const mostTasks = 16
	first, second := x.successes(r, late(cycles[0])), x.successes(r, late(cycles[1]))
	r.Count = min(len(first), len(second))
	for _, r.FixedTexts = range []bool{true, false} {
		if tasks := tasksOf(r, first); r.Count > frequent && len(tasks) <= mostTasks && maps.Equal(tasks, tasksOf(r, second)) {
			r.Tasks = len(tasks)
			break
		}
	}
	return r
}
