package reenact

import (
	"slices"

	"distsim/internal/kernel"
	"distsim/sim"
)

// run lets a step of the list happen, if it can.
func (p *player) run(s *Step) {
	switch s.Kind {
	case AnyStep:
		p.runAny()
		return
	case Healthy:
		p.runHealthy(int(s.Nth))
		return
	case Inject:
		p.runInject(s)
		return
	case Heal:
		p.runHeal(s)
		return
	}
	n := p.Node(p.follow(s))
	if n == nil {
		return
	}
	p.flush(n)
	if from := p.Node(s.From); from != nil {
		p.flush(from)
	}
	if p.claimed(s) || p.World.Up(n.ID) == (s.Kind == Boot) {
		return
	}
	switch s.Kind {
	case Deliver:
		if m := p.match(n, s); m != 0 {
			p.runDelivery(n, s, m)
		}
	case Timer:
		p.runTimer(n, s)
	case SyncEnd:
		p.runSyncEnd(n, s)
	case Crash:
		p.runCrash(n, s)
	case Boot:
		if n.crashed && p.reach(s, n.since+p.downtime) && n.crashed {
			p.restart(n, s)
		}
	}
}

// claimed reports whether the run is over, or an obligation has taken the step from the list.
func (p *player) claimed(s *Step) bool {
	return p.over() || p.pos < len(p.list) && s == &p.list[p.pos] && p.used[p.pos]
}

// reach lets time pass to an instant for a step that nothing else happens at, so that a plan can order the two.
// It reports whether the step is still to happen.
func (p *player) reach(s *Step, earliest sim.Time) bool {
	if !p.Hasty {
		earliest = max(earliest, s.At)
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
	if p.Usual {
		return s.usual
	}
	return s.least
}

func (p *player) runDelivery(n *node, s *Step, i int32) {
	earliest := p.messages[i].sent
	if p.messages[i].From != uint32(n.ID) {
		earliest += p.takes(p.message)
	}
	if !p.clearLink(n, i) || !p.reach(s, earliest) || !p.reachResume(n, s) || !p.open(i, s.Again) {
		return
	}
	if arrival := n.due - 1; n.paused && n.allowed && arrival >= earliest && arrival > n.lastAt && n.since == n.due {
		n.since = arrival // it waits in the inbox, ahead of the timer
		p.resume(n)
		p.deliver(n, s, i, arrival)
		return
	}
	if p.catchUp(n, s) && p.open(i, s.Again) {
		p.deliver(n, s, i, p.now())
	}
}

// reachResume waits until the pause of a node is long enough.
func (p *player) reachResume(n *node, s *Step) bool {
	return !n.paused || !n.allowed || p.now() >= n.since+p.leastPause || p.reach(s, n.since+p.leastPause)
}

// catchUp resumes a node for a step that its overdue timers precede. It reports whether the step is still to happen.
func (p *player) catchUp(n *node, s *Step) bool {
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
	p.Debt++
	p.Owed |= Bit(n.timers[n.first].Type, n.ID)
	for i := range n.timers {
		if t := &n.timers[i]; sim.Time(t.Due) <= p.now() && t != p.firing {
			p.Debt += p.Harm[t.Type]
			p.Overtaken, p.overtook = append(p.Overtaken, t.Type), get(p.byRecord, int(t.Step))
			if n.ID.IsClient() { // it would have given up its request
				p.Debt += clientDebt
			}
		}
	}
}

func (p *player) deliver(n *node, s *Step, i int32, arrival sim.Time) {
	m := &p.messages[i]
	o := p.begin(n, s, m.source, StepCost+duplicateCost*int(m.taken))
	o.From, o.Type, o.Nth, o.Again = sim.NodeID(m.From), m.Type, m.nth, m.taken > 0
	if o.From == n.ID {
		n.own = slices.DeleteFunc(n.own, func(j int32) bool { return j == i })
	} else if took := arrival - m.sent; took > p.message.most {
		p.Debt += 1 + times(2*took, p.message.most)
	} else if p.message.isSkipped(took) {
		p.Debt++
	}
	p.noteDelay(m.From, m.To, arrival-m.sent, &p.message)
	p.noteDelivery(m)
	m.arrivals[m.taken] = arrival
	m.taken++
	p.kernel.Handle(&m.Event, o.Again)
	p.end(n)
}

// times is how often a period fits into a time, up to a bound that keeps a debt comparable with others.
func times(t, period sim.Time) int { return int(min(t/max(period, 1), 50)) }

// timerFor is the armed timer that is most like that of a step, or nil.
func (p *player) timerFor(n *node, s *Step) (best *kernel.Timer) {
	source, most := get(p.became, int(s.Source)), 0
	for i := range n.timers {
		t, score := &n.timers[i], 1
		if t.Type != s.Type {
			continue
		}
		if t.Key == s.Key {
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

func (p *player) runTimer(n *node, s *Step) {
	for !p.claimed(s) {
		t := p.timerFor(n, s)
		if t == nil {
			return
		}
		at := max(sim.Time(t.Due), p.now())
		if s.Late && !p.Hasty {
			at = max(at, s.At)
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
	s := p.claim(n, Timer, 0, t.Type)
	p.fire(n, &s, t)
}

func (p *player) fire(n *node, s *Step, t *kernel.Timer) {
	if !p.World.Up(n.ID) { // a step of another node has crashed it
		p.refresh(n)
		return
	}
	late := p.now() > sim.Time(t.Due) && (n.latest == None || p.now() > p.out[n.latest].At)
	p.resume(n)
	p.firing = t
	o := p.begin(n, s, get(p.byRecord, int(t.Step)), StepCost)
	p.firing = nil
	o.Key, o.Late = t.Key, late
	p.kernel.Fire(uint32(n.ID), t)
	p.end(n)
}

func (p *player) runSyncEnd(n *node, s *Step) {
	if len(n.syncs) == 0 || !p.reach(s, n.syncStart()+p.takes(p.sync)) || !p.reachResume(n, s) || !p.catchUp(n, s) || len(n.syncs) == 0 {
		return
	}
	p.begin(n, s, None, syncCost)
	p.endSync(n)
	p.end(n)
}

// syncStart is when the disk began the node's oldest unfinished sync.
func (n *node) syncStart() sim.Time { return max(n.syncs[0].issued, n.freeAt) }

func (p *player) endSync(n *node) {
	took := p.now() - n.syncStart()
	if p.sync.isSkipped(took) {
		p.Debt++
	}
	p.luck.noteDuration(ofSyncs(n.ID), took, &p.sync)
	p.noteDelay(uint32(n.ID), uint32(n.ID), took, &p.sync)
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
	switch n := p.Node(sim.NodeID(e.To)); {
	case e.Kind == kernel.Boot && n != nil:
		s := p.claim(n, Boot, 0, 0)
		p.boot(n, &s, e)
	case e.Kind != kernel.Message:
		p.kernel.Handle(e, false)
		p.collect()
		p.refreshAll()
	case n != nil && p.kernel.Accepts(e): // it was sent during the setup
		s := p.claim(n, Deliver, sim.NodeID(e.From), e.Type)
		p.resume(n)
		p.begin(n, &s, None, StepCost)
		p.kernel.Handle(e, false)
		p.end(n)
	}
}

func (p *player) boot(n *node, s *Step, e *kernel.Event) {
	cost := 0
	if p.World.Incarnation(n.ID) > 0 {
		cost = StepCost
		p.noteMissable()
	}
	p.endDowntime(n)
	p.begin(n, s, None, cost)
	p.kernel.Handle(e, false)
	p.end(n)
}
