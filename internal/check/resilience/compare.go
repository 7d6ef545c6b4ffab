package resilience

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// After the healing, each routine of the baseline must succeed again. Work may move to another server, as to a new leader.
// So a routine with fewer tasks than in the baseline has lapsed only if its rate has fallen with them.

// A lapse is a routine, or one of its tasks, that does not succeed.
type lapse struct {
	last    *ask   // its last success; nil: none
	failed  []*ask // the requests of that task since then
	partial bool   // other tasks go on
}

func (l lapse) began() sim.Time { return cmp.Or(l.last, new(ask)).at }

// lapseOf reports whether a routine has lapsed since an instant. With onlyIdle, requests that the load may have caused do not count.
func (c *Checker) lapseOf(r *recovery.Routine, since sim.Time, onlyIdle bool) (l lapse, lapsed bool) {
	x, now := c.watch, c.World.Now()
	ofLoad := func(a *ask) bool { return onlyIdle && c.isBusy(successAt(r, a)) }
	tasks := tasksOf(r, slices.DeleteFunc(x.successes(r, span{since, now}), ofLoad))
	if len(tasks) >= r.Tasks || len(tasks) > 0 && c.keepsRate(r, len(tasks), span{since, now}.secondHalf()) {
		return l, false
	}
	l.partial = len(tasks) > 0
	for _, a := range cmp.Or(x.kinds[r.Key], new(kind)).sent {
		switch at := successAt(r, a); {
		case tasks[taskOf(r, a)]:
		case at < 0:
			l.failed = append(l.failed, a)
		case at < since:
			l.last, l.failed = a, nil
		}
	}
	stillTries := len(l.failed) > 0 && l.failed[len(l.failed)-1].at >= since
	return l, stillTries || !x.replaced(&r.Request, since, r.Accepted)
}

// isBusy reports whether an instant is in a pass of the load, or shortly after one.
func (c *Checker) isBusy(at sim.Time) bool {
	next, _ := slices.BinarySearch(c.load.begins, at+1)
	return next > 0 && time.Duration(at-c.load.begins[next-1]) <= c.baseline.Round+aftermath
}

// expected scales a count in the second half of the baseline's idle time to a span.
func (c *Checker) expected(count int, s span) int {
	return int(int64(count) * time.Duration(s.To-s.From).Milliseconds() / (c.baseline.Idle / 2).Milliseconds())
}

// keepsRate reports whether the rate of a routine is nearer to that of all its tasks than to that of only some.
func (c *Checker) keepsRate(r *recovery.Routine, tasks int, s span) bool {
	const leastPeriods = 4
	if time.Duration(s.To-s.From) < leastPeriods*r.Every {
		return false
	}
	return 2*r.Tasks*len(c.watch.successes(r, s)) > (r.Tasks+tasks)*c.expected(r.Count, s)
}

// awaitRoutines waits for those with a short period. Given the idle time of a comparison, it waits for all.
func (c *Checker) awaitRoutines(idle *span) bool {
	length := c.lengthUntil(c.since)
	for _, r := range c.baseline.Routines {
		since, onlyIdle := c.healed, idle != nil && r.Periodic
		if onlyIdle {
			since = idle.secondHalf().From
		}
		find := func() (lapse, bool) { return c.lapseOf(r, since, onlyIdle) }
		ended := func(l lapse) bool {
			if r.Periodic && c.since+sim.Time(2*r.Every) <= r.Last { // the baseline still has it at that age
				return false
			}
			return c.withoutFaults(length, func(later *recovery.Baseline) bool { return c.isWhole(later) && later.Lacks(r, l.partial) })
		}
		if due := idle != nil || r.Periodic && r.Every <= quickPeriod; due && !c.awaitRoutine(r, find, ended) {
			return false
		}
	}
	return true
}

// awaitRoutine waits until find sees no lapse. ended reports whether a run without faults has that lapse too.
func (c *Checker) awaitRoutine(r *recovery.Routine, find func() (lapse, bool), ended func(lapse) bool) bool {
	var l lapse
	p := promise{property: recovery.KeepsWorking, ends: "the servers' usual requests come again", grace: 2*r.Every + quickPeriod, prompt: c.prompt}
	if !r.Periodic {
		p.grace = max(r.Every, c.baseline.Idle)
		p.prompt = func(until sim.Time) bool { return c.promptPasses(c.baseline.Passes, until) && c.pause(aftermath) }
	}
	p.kept = func() bool {
		var lapsed bool
		l, lapsed = find()
		return !lapsed
	}
	p.overdue = func() (goOn, settled bool) {
		settled = ended(l)
		if settled {
			c.ended = append(c.ended, r.Key)
		}
		return true, settled
	}
	p.violation = func() sim.Violation { return c.lapseViolation(r, l) }
	return slices.Contains(c.ended, r.Key) || c.await(p)
}

// quoted is the text of a request, or its name if it has none.
func quoted(text, name string) string {
	const longest = 80
	if text == "" {
		return name
	}
	return "`" + words.Quote(text, longest) + "`"
}

// lapseViolation names the node that has last had the task in this run, which need not be that of the baseline.
func (c *Checker) lapseViolation(r *recovery.Routine, l lapse) sim.Violation {
	v := sim.Violation{Nodes: r.From}
	damage, since, latest := span{l.began(), c.World.Now()}, "in this run", l.last
	if l.last != nil {
		since = "since " + phrase.Seconds(l.last.at)
	}
	if r.Periodic {
		damage.To = damage.From + sim.Time(r.Every)*sim.Time(max(r.Tasks, 1))
	}
	if r.Periodic && l.last != nil {
		v.Evidence.Due = time.Duration(l.last.at) + r.Every
	}
	if len(l.failed) > 0 {
		damage.To, latest = l.failed[0].at, l.failed[len(l.failed)-1]
		v.Evidence.Due = cmp.Or(v.Evidence.Due, time.Duration(damage.To))
	}
	if len(c.watch.successes(r, span{c.since, sim.Never})) > 0 && c.compares && !l.partial { // its last success may be the load's too
		damage, since, v.Evidence.Due = span{c.comparedAt, c.World.Now()}, "outside the load since the healing", 0
	}
	what := fmt.Sprintf("no server has had a success with %s %s", quoted(r.Text, r.Name), since)
	if l.partial {
		what = fmt.Sprintf("fewer than the usual %d tasks have had a success with %s %s", r.Tasks, quoted(r.Text, r.Name), since)
	}
	v.Evidence.Fact = r.Name + " is no longer sent"
	if latest != nil {
		v.Nodes = []sim.NodeID{latest.from}
		what = fmt.Sprintf("%v has had no success with %s %s", latest.from, quoted(latest.text, r.Name), since)
	}
	switch {
	case latest == nil:
	case latest.kind == nil: // see watch.push
		what = fmt.Sprintf("%v has got no %s %s", latest.from, r.Name, since)
	case len(l.failed) > 1 && latest.at >= c.healed:
		what += ", although it still tries: " + quoted(cmp.Or(latest.refusal, l.failed[len(l.failed)-2].refusal), "no reply")
		v.Evidence.Fact = r.Name + " no longer succeeds"
	case c.watch.awaitsReply(latest):
		what += ", and still waits for a reply"
	default:
		what += ", and no longer sends it"
	}
	v.Headline = lapseHeadline(r, v.Nodes[0])
	v.Detail = fmt.Sprintf("%s, %s; without faults %s", c.blame(&v, damage), what, c.usually(r))
	v.Evidence.Symptom = v.Evidence.Fact
	return v
}

func lapseHeadline(r *recovery.Routine, node sim.NodeID) string {
	switch {
	case r.Name == streamedData:
		return fmt.Sprintf("%v does not get %s again", node, r.Name)
	case r.Periodic:
		return fmt.Sprintf("%v no longer completes its periodic `%s`", node, r.Name)
	}
	return fmt.Sprintf("%v no longer completes the request `%s`", node, r.Name)
}

// usually says when the baseline has a routine.
func (c *Checker) usually(r *recovery.Routine) string {
	switch {
	case r.Periodic:
		return fmt.Sprintf("it comes at least every %v", r.Every)
	case r.InEachRound:
		return "it comes in each run of the probe"
	}
	return fmt.Sprintf("it comes within %v of the load", c.baseline.Idle)
}

// An Oddity is a rate that stays far from that of the baseline.
type Oddity struct {
	Cause, Text string
	sender      sim.NodeID
	fallback    bool // the baseline lacks the request, and it succeeds
	stopped     bool // the request is no longer sent
}

// oddRates compares the requests of idle servers in a span with those of the baseline, where that has a steady rate.
func (c *Checker) oddRates(s span) (all []Oddity) {
	for _, k := range c.watch.order {
		usual := c.baseline.Rates[k.Key]
		if usual == nil && k.sent[0].from.IsServer() && !k.housekeeping {
			usual = []int{0}
		}
		if len(usual) == 0 || k.pushed || 3*slices.Max(usual) > 4*slices.Min(usual)+3 || slices.Contains(c.ended, k.Key) {
			continue
		}
		got, want, odd := c.rateOf(s, k)
		gotAll, wantAll, _ := c.rateOf(s, append(c.watch.onOtherPorts(&k.Request), k)...)
		if moved := 2*max(gotAll-wantAll, wantAll-gotAll) < max(got-want, want-got); !odd || moved {
			continue
		}
		all = append(all, Oddity{Cause: recovery.Rate + ": " + k.Name, sender: k.sent[0].from, fallback: want == 0 && k.tally(s).Requests > 0, stopped: got == 0, Text: fmt.Sprintf("%v after the faults healed, idle servers have %s %s in %v; without faults they have it %s",
			time.Duration(s.To-c.healed).Round(time.Second), quoted(k.Text, k.Name), english.Plural(got, "time"), time.Duration(s.To-s.From).Round(time.Second), english.Plural(want, "time"))})
	}
	return all
}

// rateOf counts the requests of some kinds in a span, and reports whether that is far from the baseline.
func (c *Checker) rateOf(s span, kinds ...*kind) (got, want int, odd bool) {
	const leastDifference = 2
	for _, k := range kinds {
		got += len(k.within(s))
		if usual := c.baseline.Rates[k.Key]; len(usual) > 0 {
			want += c.expected(usual[0], s)
		}
	}
	high, low := max(got, want), min(got, want)
	return got, want, 4*high >= 7*low && high-low >= leastDifference // a task that runs twice must count
}

// compareRates follows a load. If a rate was odd in a short idle time, it notes those that are in one of full length. It
// also waits that long if it is cheap, as a short time says little about a slow task.
func (c *Checker) compareRates(short span) bool {
	const cheapWork = 250_000
	if c.baseline.End == 0 { // it has no rates
		return true
	}
	isSlow := func(r *recovery.Routine) bool {
		return r.Periodic && c.expected(r.Count, short.secondHalf()) < frequent
	}
	unclear := c.baseline.IdleWork <= cheapWork && slices.ContainsFunc(c.baseline.Routines, isSlow)
	if !unclear && len(c.oddRates(short.secondHalf())) == 0 || len(c.oddWhenIdle) > 0 {
		return true
	}
	long, ok := c.observe(c.baseline.Idle)
	if ok {
		c.oddWhenIdle = c.oddRates(long.secondHalf())
	}
	return ok && c.stillServes(1)
}

// observe leaves the servers idle for some time. It ends early if that costs far more than in the baseline.
func (c *Checker) observe(d time.Duration) (idle span, goOn bool) {
	const factor, leastWork = 2, 2_000_000
	from := c.World.Now()
	goOn = c.idle(time.Duration(c.baseline.FailedAt), d, max(factor*c.baseline.IdleWork, leastWork))
	return span{from, c.World.Now()}, goOn
}
