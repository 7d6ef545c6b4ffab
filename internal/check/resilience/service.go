package resilience

import (
	"fmt"
	"time"

	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// prompt runs a round, until it has ended or has shown that the service works.
func (c *Checker) prompt(until sim.Time) bool {
	w, healed := c.World, c.since
	if c.probe != 0 && w.Now() < until && !c.awaitRound(min(c.probeLimit(), max(until-c.load.began, 0))) {
		return false
	}
	limit := max(c.probeLimit(), (w.Now()-healed)/2)
	if c.HasDeadline { // a round that begins at the deadline gets little more than its usual time
		const margin = 100 * time.Millisecond
		limit = min(limit, max(until-w.Now(), 0)+sim.Time(2*c.baseline.Round+margin))
	}
	c.ExactForAWhile()
	if c.probe != 0 || !c.inRound() {
		c.beginRound()
	}
	if c.probe != 0 {
		return c.awaitRound(limit)
	}
	ops, served := 0, false
	return w.RunUntil(w.Now()) && w.RunWhile(w.Now()+limit, func() bool {
		if n := w.Invoked(); n != ops { // which is much rarer than an event
			ops = n
			served, _ = c.served(healed)
		}
		return !served && c.inRound()
	})
}

// promptPasses is prompt until the probe has passed so often in a row. Once it has passed at all, a failure does not end
// that at once: each broken connection of a pool may fail one request.
func (c *Checker) promptPasses(passes int, until sim.Time) bool {
	const triesEach = 3
	c.passes = 0
	for round := 1; c.prompt(until); round++ {
		passed, _ := c.served(c.since)
		c.passes++
		if !passed {
			c.passes = 0
		}
		c.bestPasses = max(c.bestPasses, c.passes)
		givesUp := round == 1 || round >= triesEach*passes || c.inRound() || c.HasDeadline && c.World.Now() > until
		if c.passes >= passes || !passed && givesUp {
			return true
		}
		if !c.pause(c.baseline.Pace) {
			return false
		}
	}
	return false
}

// awaitService waits until the probe has passed so often in a row, or the operations of the clients succeed.
func (c *Checker) awaitService(passes int) bool {
	const callsPatience = 30 * time.Second
	var failed *history.Op
	c.passes, c.bestPasses = 0, 0
	rounds := len(c.load.begins) + passes
	kept := func() bool {
		if c.servedAt >= c.since {
			return true
		}
		var served bool
		served, failed = c.served(c.since)
		if served && (passes == 1 || c.passes >= passes) {
			c.servedAt = c.since
		}
		return c.servedAt >= c.since
	}
	prompt := func(until sim.Time) bool {
		if c.World.Now()-c.since >= sim.Time(min(c.Quiet/4, callsPatience)) { // calls whose clients are gone may be what keeps it from working
			c.Account.KeepsCalls = false
			c.releaseCalls()
			c.released = c.healed
		}
		return c.promptPasses(passes, until)
	}
	violation := func() sim.Violation {
		v, damage := c.unserved(failed), span{c.healed, c.World.Now()}
		if c.compares && c.checked < len(c.Episodes) { // faults at requests may follow each other without checks
			damage.From = min(damage.From, c.Episodes[c.checked].To)
		}
		if c.since > c.healed { // the shorter checks after the episodes would not have seen it
			damage.From = c.comparedAt
		}
		if c.bestPasses > 0 {
			v.Headline = "the probe passes only now and then"
			v.Detail = fmt.Sprintf("after at most %s in a row (%d without faults), %s", english.Plural(c.bestPasses, "passing run"), c.baseline.Passes, v.Detail)
		}
		v.Detail = c.blame(&v, damage) + ", " + v.Detail
		return v
	}
	keeps := c.Account.KeepsCalls
	defer func() { c.Account.KeepsCalls = keeps }()
	return c.await(promise{
		property: recovery.Recovers, ends: "the load succeeds again", kept: kept, prompt: prompt, violation: violation,
		overdue: func() (bool, bool) { return c.notServed(rounds) },
	})
}

// notServed leaves the matter to a property that says more, also if the load would fail without faults too. The
// probe has first failed the check within so many rounds.
func (c *Checker) notServed(rounds int) (goOn, settled bool) {
	w := c.World
	c.CheckNodes(c.probe == 0 && c.inRound())
	if len(w.Violations()) > 0 || !w.RunUntil(w.Now()) {
		return false, true
	}
	length := c.lengthUntil(c.since)
	if c.compares && c.probe != 0 && c.since <= c.baseline.End {
		if rounds <= c.baseline.Rounds {
			return true, false
		}
		length = recovery.Length{Rounds: powerOfTwo(rounds)}
	}
	why := ""
	worn := c.withoutFaults(length, func(later *recovery.Baseline) bool {
		why = later.Unfit
		return why != "" && (!c.compares || later.Ended == "")
	})
	if worn && c.probe != 0 {
		c.reportProbe("the probe stops passing even without faults", "in a run without faults that is as long, "+why)
		return false, true
	}
	c.Worn = worn
	return true, worn
}

func (c *Checker) releaseCalls() {
	c.eachServer(func(_ sim.NodeID, s guests.Server) { s.ReleaseCalls() })
}

// oldestCall is the first that a server has had since before an instant, and has not ended; 0 if there is none.
func (c *Checker) oldestCall(before sim.Time) (server sim.NodeID, oldest guests.Call) {
	c.eachServer(func(id sim.NodeID, s guests.Server) {
		if open := s.OpenCalls(); len(open) > 0 && sim.Time(open[0].At) < before && (server == 0 || open[0].At < oldest.At) {
			server, oldest = id, open[0]
		}
	})
	return server, oldest
}

func (c *Checker) awaitCalls() bool {
	healed := c.healed
	kept := func() bool {
		server, _ := c.oldestCall(healed)
		return server == 0
	}
	violation := func() sim.Violation {
		server, call := c.oldestCall(healed)
		v := sim.Violation{Nodes: []sim.NodeID{server}, Headline: fmt.Sprintf("%v does not answer a request", server)}
		v.Detail = fmt.Sprintf("%s, %v serves new requests, but has not answered %.100s of %s. A caller without a timeout would still be waiting",
			c.blame(&v, span{sim.Time(call.At), healed}), server, call.Line, phrase.Seconds(sim.Time(call.At)))
		v.Evidence.Fact = pathName(call.Line) + " is never answered"
		v.Evidence.Symptom = v.Evidence.Fact
		return v
	}
	watched := c.Account.KeepsCalls && c.released != healed
	return !watched || c.await(promise{property: recovery.CallsEnd, ends: "all requests are answered", kept: kept, violation: violation})
}
