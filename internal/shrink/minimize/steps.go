package minimize

import (
	"slices"

	"distsim/internal/kernel"
	"distsim/sim"
)

// run lets a step of the list happen, if it can.
func (p *player) run(s *step) {
	switch s.kind {
	case anyStep:
		p.runAny()
		return
	case healthy:
		p.runHealthy(int(s.nth))
		return
	case inject:
		p.runInject(s)
		return
	case heal:
		p.runHeal(s)
		return
	}
	n := p.node(p.follow(s))
	if n == nil {
		return
	}
	p.flush(n)
	if from := p.node(s.from); from != nil {
		p.flush(from)
	}
	if p.claimed(s) || p.world.Up(n.id) == (s.kind == boot) {
		return
	}
	switch s.kind {
	case deliver:
		if m := p.match(n, s); m != 0 {
			p.runDelivery(n, s, m)
		}
	case timer:
		p.runTimer(n, s)
	case syncEnd:
		p.runSyncEnd(n, s)
	case crash:
		p.runCrash(n, s)
	case boot:
		if n.crashed && p.reach(s, n.since+p.downtime) && n.crashed {
			p.restart(n, s)
		}
	}
}

// claimed reports whether the run is over, or an obligation has taken the step from the list.
func (p *player) claimed(s *step) bool {
	return p.over() || p.pos < len(p.list) && s == &p.list[p.pos] && p.used[p.pos]
}

// reach lets time pass to an instant for a step that nothing else happens at, so that a plan can order the two.
// It reports whether the step is still to happen.
func (p *player) reach(s *step, earliest sim.Time) bool {
	if !p.hasty {
		earliest = max(earliest, s.at)
	}
	for !p.claimed(s) {
		at := max(earliest, p.now()+1)
		if !p.meetOne(at) {
			p.kernel.Advance(int64(at))
			return true
		}
	}
	return false
}

// takes is how long a message or a sync takes if nothing delays it.
func (p *player) takes(s span) sim.Time {
	if p.usual {
		return s.usual
	}
	return s.least
}

func (p *player) runDelivery(n *node, s *step, i int32) {
	earliest := p.messages[i].sent
	if p.messages[i].From != uint32(n.id) {
		earliest += p.takes(p.message)
	}
	if !p.clearLink(n, i) || !p.reach(s, earliest) || !p.reachResume(n, s) || !p.open(i, s.again) {
		return
	}
	if arrival := n.due - 1; n.paused && n.allowed && arrival >= earliest && arrival > n.lastAt && n.since == n.due {
		n.since = arrival // it waits in the inbox, ahead of the timer
		p.resume(n)
		p.deliver(n, s, i, arrival)
		return
	}
	if p.catchUp(n, s) && p.open(i, s.again) {
		p.deliver(n, s, i, p.now())
	}
}

// reachResume waits until the pause of a node is long enough.
func (p *player) reachResume(n *node, s *step) bool {
	return !n.paused || !n.allowed || p.now() >= n.since+p.leastPause || p.reach(s, n.since+p.leastPause)
}

// catchUp resumes a node for a step that its overdue timers precede. It reports whether the step is still to happen.
func (p *player) catchUp(n *node, s *step) bool {
	for n.paused {
		p.resume(n)
		if n.due <= p.now() && !p.strictAt(n) {
			p.overtake(n)
		} else if !p.reach(s, 0) {
			return false
		}
	}
	return true
}

// clientDebt is added for a timer of a client, since such a debt can rarely be repaid.
const clientDebt = 7

// overtake charges for a step that precedes overdue timers of its node.
func (p *player) overtake(n *node) {
	p.debt++
	p.owed |= bit(n.timers[n.first].Type, n.id)
	for i := range n.timers {
		if t := &n.timers[i]; sim.Time(t.Due) <= p.now() && t != p.firing {
			p.debt += p.harm[t.Type]
			p.overtaken, p.overtook = append(p.overtaken, t.Type), get(p.byRecord, int(t.Step))
			if n.id.IsClient() { // it would have given up its request
				p.debt += clientDebt
			}
		}
	}
}

func (p *player) deliver(n *node, s *step, i int32, arrival sim.Time) {
	m := &p.messages[i]
	o := p.begin(n, s, m.source, stepCost+duplicateCost*int(m.taken))
	o.from, o.typ, o.nth, o.again = sim.NodeID(m.From), m.Type, m.nth, m.taken > 0
	if o.from == n.id {
		n.own = slices.DeleteFunc(n.own, func(j int32) bool { return j == i })
	} else if took := arrival - m.sent; took > p.message.most {
		p.debt += 1 + times(2*took, p.message.most)
	} else if p.message.isSkipped(took) {
		p.debt++
	}
	p.noteDelay(m.From, m.To, arrival-m.sent, &p.message)
	p.noteDelivery(m)
	m.arrivals[m.taken] = arrival
	m.taken++
	p.kernel.Handle(&m.Event, o.again)
	p.end(n)
}

// times is how often a period fits into a time, up to a bound that keeps a debt comparable with others.
func times(t, period sim.Time) int { return int(min(t/max(period, 1), 50)) }

// timerFor is the armed timer that is most like that of a step, or nil.
func (p *player) timerFor(n *node, s *step) (best *kernel.Timer) {
	source, most := get(p.became, int(s.source)), 0
	for i := range n.timers {
		t, score := &n.timers[i], 1
		if t.Type != s.typ {
			continue
		}
		if t.Key == s.key {
			score++
		}
		if get(p.byRecord, int(t.Step)) == source {
			score += 2
		}
		if score > most {
			best, most = t, score
		}
	}
	return best
}

func (p *player) runTimer(n *node, s *step) {
	for !p.claimed(s) {
		t := p.timerFor(n, s)
		if t == nil {
			return
		}
		at := max(sim.Time(t.Due), p.now())
		if s.late && !p.hasty {
			at = max(at, s.at)
		}
		if n.paused && n.allowed {
			at = max(at, p.now()+1, n.since+p.leastPause)
		}
		if p.meetOne(at - 1) {
			continue
		}
		p.kernel.Advance(int64(at))
		switch {
		case t == &n.timers[n.first]:
		case p.strictAt(n):
			p.fireFirst(n)
			continue
		default:
			p.firing = t
			p.overtake(n)
		}
		p.fire(n, s, t)
		return
	}
}

// fireFirst fires the timer that is due first, whether or not it is listed.
func (p *player) fireFirst(n *node) {
	t := &n.timers[n.first]
	s := p.claim(n, timer, 0, t.Type)
	p.fire(n, &s, t)
}

func (p *player) fire(n *node, s *step, t *kernel.Timer) {
	if !p.world.Up(n.id) { // a step of another node has crashed it
		p.refresh(n)
		return
	}
	late := p.now() > sim.Time(t.Due) && (n.latest == none || p.now() > p.out[n.latest].at)
	p.resume(n)
	p.firing = t
	o := p.begin(n, s, get(p.byRecord, int(t.Step)), stepCost)
	p.firing = nil
	o.key, o.late = t.Key, late
	p.kernel.Fire(uint32(n.id), t)
	p.end(n)
}

func (p *player) runSyncEnd(n *node, s *step) {
	if len(n.syncs) == 0 || !p.reach(s, n.syncStart()+p.takes(p.sync)) || !p.reachResume(n, s) || !p.catchUp(n, s) || len(n.syncs) == 0 {
		return
	}
	p.begin(n, s, none, syncCost)
	p.endSync(n)
	p.end(n)
}

// syncStart is when the disk began the node's oldest unfinished sync.
func (n *node) syncStart() sim.Time { return max(n.syncs[0].issued, n.freeAt) }

func (p *player) endSync(n *node) {
	took := p.now() - n.syncStart()
	if p.sync.isSkipped(took) {
		p.debt++
	}
	p.luck.noteDuration(ofSyncs(n.id), took, &p.sync)
	p.noteDelay(uint32(n.id), uint32(n.id), took, &p.sync)
	p.compiler.synced(&n.syncs[0], took)
	p.kernel.Handle(&n.syncs[0].Event, false)
	n.syncs, n.freeAt = slices.Delete(n.syncs, 0, 1), p.now()
	p.collect()
}

// handleFixed handles the first of the events whose time no schedule decides.
func (p *player) handleFixed() {
	p.event = p.fixed[0]
	p.fixed = slices.Delete(p.fixed, 0, 1)
	e := &p.event
	switch n := p.node(sim.NodeID(e.To)); {
	case e.Kind == kernel.Boot && n != nil:
		s := p.claim(n, boot, 0, 0)
		p.boot(n, &s, e)
	case e.Kind != kernel.Message:
		p.kernel.Handle(e, false)
		p.collect()
		p.refreshAll()
	case n != nil && p.kernel.Accepts(e): // it was sent during the setup
		s := p.claim(n, deliver, sim.NodeID(e.From), e.Type)
		p.resume(n)
		p.begin(n, &s, none, stepCost)
		p.kernel.Handle(e, false)
		p.end(n)
	}
}

func (p *player) boot(n *node, s *step, e *kernel.Event) {
	cost := 0
	if p.world.Incarnation(n.id) > 0 {
		cost = stepCost
		p.noteMissable()
	}
	p.endDowntime(n)
	p.begin(n, s, none, cost)
	p.kernel.Handle(e, false)
	p.end(n)
}
