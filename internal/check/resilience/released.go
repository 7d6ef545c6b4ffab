package resilience

import (
	"slices"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// This file has what only plans of semantics 3 need in order to keep their runs. Their baseline has two rounds without a
// pause, and then up to 130 s of idle time. After the healing, one request of each periodic kind is enough. Their
// parameter late_timers lets the timers of servers fire late in a long outage.

// learnReleased is learn for such a plan.
func (c *Checker) learnReleased(b *recovery.Baseline, length recovery.Length) bool {
	const leastIdle, mostIdle, idleWork = 25 * time.Second, 130 * time.Second, 800_000
	w := c.World
	for round := 1; round <= length.Rounds; round++ {
		if round == length.Rounds && length.Age > 0 && !c.idle(0, length.Age-time.Duration(w.Now()), agingWork) {
			return false
		}
		if round > 1 {
			c.beginRound()
		}
		if !c.learnRound(b) {
			return false
		}
	}
	busy, least := span{c.load.begins[0], w.Now()}, leastIdle
	if length.Age > 0 { // it must see all that the first has
		least = mostIdle
	}
	if !c.idle(aftermath+least, aftermath+mostIdle, idleWork) {
		return false
	}
	c.watch.learn(b, []span{busy}, func(k *kind, r *recovery.Request) {
		k.learnPeriod(r, span{busy.To + sim.Time(aftermath), w.Now()})
	})
	return true
}

// awaitReleased is awaitRoutines for such a plan.
func (c *Checker) awaitReleased(longestPeriod time.Duration) bool {
	for _, r := range c.baseline.Periodic() {
		if r.Period > longestPeriod {
			continue
		}
		find := func() (lapse, bool) { return c.watch.releasedLapse(r, c.since) }
		ended := func(l lapse) bool {
			return c.withoutFaults(c.lengthUntil(l.began()), func(later *recovery.Baseline) bool {
				return !slices.ContainsFunc(later.Periodic(), func(x *recovery.Request) bool { return x.Key == r.Key })
			})
		}
		if !c.awaitRoutine(&recovery.Routine{Request: *r, Every: r.Period, Periodic: true}, find, ended) {
			return false
		}
	}
	return true
}

// learnPeriod requires that the requests are spread over a third of the idle time, and that the next is not overdue at its end.
func (k *kind) learnPeriod(r *recovery.Request, idle span) {
	all := k.within(idle)
	if len(all) < 2 {
		return
	}
	first, last := all[0].at, all[len(all)-1].at
	period := longestGap(first, all)
	if last-first < (idle.To-idle.From)/3 || time.Duration(idle.To-last) > period+period/8 {
		return
	}
	r.Period = max(period.Round(time.Millisecond), time.Millisecond)
	r.Answered = k.unanswered <= len(k.From) // each sender may be waiting just now
	for _, id := range r.From {
		if own := slices.DeleteFunc(slices.Clone(all), func(x sending) bool { return x.from != id }); len(own) >= 2 {
			r.Repeats = append(r.Repeats, id)
		}
	}
}

// releasedLapse reports whether a periodic request has not come since an instant. Work may move, so any server may send it. It may
// also change, so another request that is new and repeats takes its place.
func (x *watch) releasedLapse(r *recovery.Request, since sim.Time) (l lapse, lapsed bool) {
	k := x.kinds[r.Key]
	if k != nil {
		l.last = k.sent[len(k.sent)-1]
	}
	if k == nil || !k.cameSince(since) {
		return l, !x.replaced(r, since, false)
	}
	senders := 0
	for _, a := range k.latest {
		if a.at >= since {
			senders++
		}
	}
	for _, id := range r.Repeats {
		if a := k.latest[id]; r.Answered && senders < len(r.Repeats) && a != nil && a.at < since && (x.awaitsReply(a) || x.awaitsNext(a, min(a.at+sim.Time(r.Period), since))) {
			return lapse{last: a}, true
		}
	}
	return l, false
}

// cameSince requires a reply, or a second request: the first may be what finds its connection broken, and ends its task.
func (k *kind) cameSince(since sim.Time) bool {
	last := k.sent[len(k.sent)-1]
	return last.at >= since && (k.latest[last.from].answered != 0 || len(k.sent) > 1 && k.sent[len(k.sent)-2].at >= since)
}

// awaitsNext reports whether the sender of a request awaits a reply to what it has sent to the same server after it, up to an
// instant. That may be the first step of the next one, such as its BEGIN or the preparing of its statement.
func (x *watch) awaitsNext(a *ask, until sim.Time) bool {
	for _, c := range x.conns {
		if c.node == a.end.node && c.peer == a.to && c.replied != 0 && a.at < c.asked && c.asked <= until && x.isOpen(c.end) {
			return true
		}
	}
	return false
}

// EndLateTimers runs to an instant if timers may be late, and makes them exact. It reports whether the run goes on.
func (c *Checker) EndLateTimers(at sim.Time) bool {
	late := &c.Account.Late
	if late.Since == 0 {
		return true
	}
	ok := c.World.RunUntil(max(at, c.World.Now()))
	late.Since = 0
	c.eachServer(func(_ sim.NodeID, s guests.Server) { s.Wake() })
	return ok
}

// ExactForAWhile makes the timers of a long wait exact, for a client that begins now.
func (c *Checker) ExactForAWhile() {
	const while = 5 * time.Second
	if late := &c.Account.Late; late.Since != 0 {
		late.From = time.Duration(c.World.Now()) + while
		c.eachServer(func(_ sim.NodeID, s guests.Server) { s.Wake() })
	}
}
