package resilience

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/settings"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// The baseline is a run without faults on this schedule, where the load is a few paced rounds:
//
//	one round, idle time, load, idle time, load
//
// What the servers do in both halves is expected of them after faults too. A migration at the start is not.

const (
	aftermath    = 5 * time.Second // for which servers still count as busy after a round
	longestRound = 5 * time.Minute
	agingWork    = 10_000_000 // for the idle time that makes a longer baseline as old as a seed
)

// Learn follows the beginning of the first round, and fills in the baseline. It reports whether the run goes on.
func (c *Checker) Learn() bool {
	w, b, length := c.World, c.Learning.Baseline, c.Learning.Length
	c.Account.KeepsCalls = c.mayHold()
	b.Ended = "the run has ended early"
	defer func() { // also if the test ends itself
		if b.Requests == nil {
			c.watch.learn(b, []span{{c.load.begins[0], w.Now()}}, func(*kind, *recovery.Request) {})
		}
		if b.Unfit != "" {
			b.Ended = ""
		} else if all := w.Violations(); len(all) > 0 {
			b.FailedAt = all[0].At
			b.Ended = fmt.Sprintf("%s then fails at %s", all[0].Property, phrase.Seconds(b.FailedAt))
		}
	}()
	if !c.learn(b, length) {
		return false
	}
	server, _ := c.oldestCall(w.Now())
	b.CallsEnd = server == 0 && slices.ContainsFunc(w.Internals().Guests(), func(m *guests.Machine) bool { return m.EndedCalls > 0 })
	c.Account.KeepsCalls = false
	c.releaseCalls()
	if !length.OnlyRounds() && !c.learnWidth(b) {
		return false
	}
	b.Ended = ""
	return true
}

// A cycle is one half of the schedule.
type cycle struct {
	idle   span   // with the round before it, whose late effects may come at any time
	rounds []span // each with the pause after it
}

// learn runs the schedule, after as many rounds and as much time as a length asks for. It reports whether the run goes on.
func (c *Checker) learn(b *recovery.Baseline, length recovery.Length) bool {
	if !c.compares {
		return c.learnReleased(b, length)
	}
	w := c.World
	b.Pace, b.Passes, b.Idle = time.Second, 1, length.Idle
	ok := c.learnRound(b)
	work := c.Work()
	for ok && len(c.load.begins) < length.Rounds {
		ok = c.pause(b.Pace) && c.learnNextRound(b)
	}
	if !ok || length.OnlyRounds() {
		return ok
	}
	if length.Age > 0 && !(c.idle(0, length.Age-time.Duration(w.Now()), agingWork) && c.learnNextRound(b)) {
		return false
	}
	var cycles [2]cycle
	for i := range cycles {
		cycles[i].idle.From = c.load.began
		if !c.learnIdle(b, work) {
			return false
		}
		cycles[i].idle.To = w.Now()
		if (i == 0 || c.probe != 0) && !c.learnLoad(b, &cycles[i]) { // clients need to be fit for only two rounds
			return false
		}
	}
	b.Rounds, b.End = len(c.load.begins), w.Now()
	c.watch.learnRoutines(b, cycles)
	if c.probe != 0 {
		c.learnSites(b, cycles)
	}
	b.Healthy, _, ok = c.health()
	return ok
}

// learnIdle leaves the servers idle. The first call finds out for how long a test can afford that, given the work of its start.
func (c *Checker) learnIdle(b *recovery.Baseline, start uint64) bool {
	const least, probeWork, clientsWork = 15 * time.Second, 2_000_000, 500_000
	if b.Idle > 0 {
		return c.pause(b.Idle)
	}
	budget := max(probeWork, start/5)
	if c.probe == 0 { // few seeds have the checks
		budget = max(clientsWork, start/5)
	}
	from, before := c.World.Now(), c.Work()
	ok := c.idle(least, recovery.LongOutage, budget)
	b.Idle = time.Duration(c.World.Now() - from).Truncate(time.Second)
	b.IdleWork = c.Work() - before
	b.Outage = affordableOutage(b.Idle, b.IdleWork, start)
	return ok
}

// affordableOutage is the length of the longest one, given the work of some time in it, and that of a run without it.
func affordableOutage(d time.Duration, work, run uint64) time.Duration {
	const least, leastWork = 70 * time.Second, 8_000_000
	seconds := uint64(d.Milliseconds()) * max(leastWork, run) / max(work, 1) / 1000
	return max(least, time.Duration(min(seconds, uint64(recovery.LongOutage/time.Second)))*time.Second)
}

// learnLoad runs rounds until enough have passed in a row. A probe that is expensive gets fewer.
func (c *Checker) learnLoad(b *recovery.Baseline, x *cycle) bool {
	const fewest, most, work = 3, 6, 3_000_000
	for len(x.rounds) < b.Passes {
		pace := b.Pace
		if !c.learnNextRound(b) || !c.pause(b.Pace) {
			return false
		}
		if c.probe != 0 && b.Passes == 1 {
			b.Passes = int(min(max(work/max(b.RoundWork, 1), fewest), most))
		}
		if b.Pace != pace { // a round has failed
			x.rounds = nil
		}
		x.rounds = append(x.rounds, span{c.load.began, c.World.Now()})
	}
	return true
}

func (c *Checker) learnNextRound(b *recovery.Baseline) bool {
	c.beginRound()
	return c.learnRound(b)
}

// learnRound lets the latest round end, and reports whether the load is fit so far.
func (c *Checker) learnRound(b *recovery.Baseline) bool {
	w, before, running := c.World, c.Work(), c.inRound()
	c.learned++
	if !c.awaitRound(sim.Time(longestRound)) {
		return false
	}
	if c.probe != 0 {
		b.Unfit = c.judgeProbe(b, c.learned)
	} else {
		b.Unfit = c.learnOperations(b, c.learned)
	}
	if running || w.Now() == c.load.began {
		b.Round, b.RoundWork = max(b.Round, time.Duration(w.Now()-c.load.began)), c.Work()-before
	}
	return b.Unfit == "" && len(w.Violations()) == 0
}

// retryPauses lists the pauses before further tries of a round that has failed without faults. The first round gets some,
// as a service may listen before it is ready. A later one may have met a rate limit, so it also slows all further rounds.
func (c *Checker) retryPauses(b *recovery.Baseline, round int) []time.Duration {
	const slower = 4
	switch {
	case round == 1:
		return []time.Duration{time.Second, 5 * time.Second, 25 * time.Second}
	case !c.compares || b.Pace > time.Minute:
		return nil
	}
	b.Pace *= slower
	return []time.Duration{b.Pace, time.Minute, max(b.Idle, time.Minute)}
}

// judgeProbe reports a round without faults that does not pass, and returns why.
func (c *Checker) judgeProbe(b *recovery.Baseline, round int) (unfit string) {
	w := c.World
	passed, failed := c.served(0)
	if passed {
		return ""
	}
	for _, pause := range c.retryPauses(b, round) {
		if passed || c.inRound() || !c.pause(pause) {
			break
		}
		c.beginRound()
		c.awaitRound(sim.Time(longestRound))
		passed, failed = c.served(0)
	}
	if passed || len(w.Violations()) > 0 {
		return ""
	}
	v := c.unserved(failed)
	v.Property, v.Headline = recovery.Probe, "the probe fails without any fault"
	if round > 1 {
		v.Headline, v.Evidence.Fact = "the probe passes only once", "it passes only once"
		v.Detail = fmt.Sprintf("after %s that passed, ", english.Plural(round-1, "run")) + v.Detail + "; let each run use new names, or accept what an earlier one has left"
	}
	if round > 2 {
		v.Headline, v.Evidence.Fact = "the probe stops passing even without faults", "stops passing even without faults"
	}
	w.Report(v)
	return v.Detail
}

// learnOperations compares the operations of a round with the earlier ones, and says why the clients are unfit, if they are.
func (c *Checker) learnOperations(b *recovery.Baseline, round int) (unfit string) {
	const longestStreak = 6
	h := c.World.PeekHistory()[c.load.first:]
	succeeded, failed := kindsThat(h, true), kindsThat(h, false)
	switch {
	case slices.ContainsFunc(c.loadNodes(), func(id sim.NodeID) bool { return c.World.Internals().Guest(uint32(id)) == nil }):
		return "some are no guests"
	case c.inRound():
		return fmt.Sprintf("they do not end within %v", longestRound)
	case len(succeeded) == 0:
		return "none of their operations succeeds"
	case round == 1:
		b.Reliable = succeeded
	}
	for _, kind := range b.Reliable {
		if round > 1 && slices.Contains(failed, kind) && !slices.Contains(succeeded, kind) {
			return kind + " then fails"
		}
	}
	b.Reliable = slices.DeleteFunc(b.Reliable, func(kind string) bool { return slices.Contains(failed, kind) })
	reliable := len(slices.DeleteFunc(slices.Clone(h), func(op history.Op) bool { return !slices.Contains(b.Reliable, CallKind(&op)) }))
	b.Streak = max(min(cmp.Or(b.Streak, longestStreak), reliable), 1)
	return ""
}

// kindsThat lists the kinds of the operations that have succeeded, or of the others.
func kindsThat(h []history.Op, succeeded bool) (kinds []string) {
	for i := range h {
		if kind := CallKind(&h[i]); (h[i].Outcome == history.OK) == succeeded && !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

func (c *Checker) reportProbe(headline, detail string) {
	fact := strings.TrimPrefix(headline, "the probe ")
	c.World.Report(sim.Violation{
		Property: recovery.Probe, Stalled: true, Nodes: c.loadNodes(), Headline: headline, Detail: detail, Evidence: evidence.Evidence{Fact: fact, Symptom: fact},
	})
}

// ShowUnfit takes the place of the fault phase if the probe has failed in the baseline. It repeats that run's schedule.
func (c *Checker) ShowUnfit() {
	var b recovery.Baseline
	var passes bool
	if c.compares {
		c.watch = newWatch(c.World, nil)
		passes = c.learn(&b, recovery.Length{})
	} else {
		passes = c.learnRound(&b) && c.learnNextRound(&b)
	}
	if passes {
		c.reportProbe("the probe does not always pass without faults", "it passes with this seed, but with seed 1 "+c.Baseline.Unfit)
	}
}

// LearnFaults ends the first baseline with what the planner needs to know of faults. It freezes the back ends, and sees
// when their callers give up. It then stops them, and sees what the callers' retries cost. The run is taken back.
func (c *Checker) LearnFaults() {
	const frozenWork, stoppedWork = 400_000, 200_000
	w, b := c.World, c.Learning.Baseline
	if c.Learning.Length != recovery.First(c.Account.Rules) || b.Unfit+b.Ended != "" {
		return
	}
	backends := b.Backends()
	if len(b.Callers()) == 0 {
		backends = w.Servers()
	}
	backends = slices.DeleteFunc(backends, func(id sim.NodeID) bool { return slices.Contains(c.Model.Protected, id) })
	freeze := func() {
		c.watch.learnTimeouts(b)
		for _, id := range backends {
			if f, ok := w.Node(id).(guests.Freezer); ok {
				f.Freeze(func() {})
			}
		}
		c.beginRound()
		c.idle(0, usualTimer, frozenWork)
		c.watch.timedOut = nil
	}
	stop := func() {
		c.Account.Backoff = time.Hour // in a seed, the budget of boots slows a crash loop
		for _, id := range backends {
			w.Terminate(id)
		}
		c.idle(0, aftermath, stoppedWork)
		from, before := w.Now(), c.Work()
		if c.idle(0, 4*aftermath, stoppedWork) {
			b.Outage = min(b.Outage, affordableOutage(time.Duration(w.Now()-from), c.Work()-before, before))
			c.learnSpinning(b, w.Now()+sim.Time(aftermath))
		}
	}
	settings.Of(w).TriesFaults = true
	w.Lookahead(func() (keep bool) {
		if c.Model.Allows("freeze") {
			w.Guard(freeze)
		}
		if c.Model.Allows("crash") {
			w.Guard(stop)
		}
		return false
	})
}

// learnSpinning finds out whether the callers of stopped back ends use up a large amount of work before an instant. A retry
// loop without a pause does, and would make one outage of a minute cost many CPU-minutes.
func (c *Checker) learnSpinning(b *recovery.Baseline, until sim.Time) {
	const work, step = 2_000_000, 100 * time.Millisecond
	w := c.World
	from := w.Now()
	if c.idle(0, time.Duration(until-from), work+2*b.RoundWork) && w.Now() < until {
		b.Spins = true
		b.Outage = time.Duration(w.Now()-from).Truncate(step) + step
	}
}
