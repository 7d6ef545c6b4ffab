package resilience

import (
	"distsim/internal/guests"
	"distsim/internal/plan/recovery"
	"distsim/internal/plan/sites"
	"distsim/internal/semantics"
	"distsim/sim"
)

// Provoke offers load to an episode whose fault waits for a request, until waits reports that it no longer does. It gives up
// once the request is overdue, or after a few rounds that fail before they come to it. It reports whether the run goes on.
//
// The round that is under way goes on. So one round can meet many such faults, if the service survives them.
func (c *Checker) Provoke(e *recovery.Episode, waits func() bool) bool {
	w := c.World
	site := c.baseline.SiteOf(e.Request)
	running := func() bool { return waits() && c.inRound() }
	if site.Period > 0 {
		return w.RunWhile(e.To, waits)
	}
	first, rests := len(c.load.begins), c.baseline.Rests(&site)
	rounds := site.Rounds
	if c.Account.Rules.Has(semantics.BlockingRequests) {
		rounds += site.Blocks
	}
	for passes, failures := 0, 0; ; {
		if !w.RunUntil(w.Now()) || !w.RunWhile(max(c.load.began+c.probeLimit(), w.Now()), running) {
			return false
		}
		switch passed, _ := c.served(0); {
		case len(c.load.begins) == first: // that round may have been past the request
		case passed:
			passes++
		default:
			failures++
		}
		if !waits() || failures == recovery.FailedRounds {
			return true
		}
		pause := c.baseline.Pace
		switch {
		case len(rests) > 0:
			pause, rests = rests[0], rests[1:]
		case passes >= rounds:
			return w.RunWhile(max(c.load.began+sim.Time(2*site.After+aftermath), w.Now()), waits)
		}
		if !w.RunWhile(w.Now()+sim.Time(pause), waits) {
			return false
		}
		if waits() {
			c.beginRound()
		}
	}
}

// ProbeFails reports whether the latest round has ended without a success.
func (c *Checker) ProbeFails() bool {
	passed, _ := c.served(0)
	return !passed
}

// watchSites has a baseline see the requests of its run.
func (c *Checker) watchSites() {
	sites.Of(c.World).Listen(func(s sites.Sent) {
		i := len(c.uses)
		c.uses = append(c.uses, s.Use)
		if s.At-c.load.began <= sim.Time(c.Learning.Baseline.Round+aftermath) { // periodic requests need no round for their replies
			s.OnReply(func(guests.Segment) { c.uses[i].Replied = c.World.Now() })
		}
	})
}

// learnSites enters what the fault matrix needs into a baseline that has come to its end.
func (c *Checker) learnSites(b *recovery.Baseline, cycles [2]cycle) {
	w := c.World
	b.Names = map[sim.NodeID]string{c.probe: w.Trace().NodeNames[c.probe]}
	for _, id := range w.Servers() {
		if m := w.Internals().Guest(uint32(id)); m != nil && !m.Completed {
			b.Servers = append(b.Servers, id)
		}
		b.Names[id] = w.Trace().NodeNames[id]
	}
	s := sites.Schedule{Rounds: c.load.begins, Service: func(id sim.NodeID) string {
		if m := w.Internals().Guest(uint32(id)); m != nil && m.Service != "" {
			return m.Service
		}
		return id.String()
	}}
	s.Halves = [2]sites.Span{{From: cycles[0].idle.From, To: cycles[1].idle.From}, {From: cycles[1].idle.From, To: w.Now()}}
	for i, x := range cycles {
		s.Idle[i] = sites.Span{From: x.idle.To - sim.Time(b.Idle/2), To: x.idle.To}
	}
	b.Sites = sites.Learn(c.uses, s)
	b.Rare = sites.Rare(c.uses, b.Sites)
}
