package reenact

import (
	"time"

	"distsim/faults"
	"distsim/sim"
)

// An obligation is something that happens at a time unless a step prevents it.
type obligation struct {
	kind  obligationKind
	at    sim.Time
	node  *node
	index int
}

type obligationKind uint8

const (
	nothing obligationKind = iota
	fixedEvent
	ownMessage
	timerDue
	syncDone
	syncDeadline
	pauseDeadline
	restartDeadline
	messageDeadline
	faultDeadline
)

// earliest is the first obligation up to a time.
func (p *player) earliest(until sim.Time) obligation {
	first := obligation{at: until + 1}
	offer := func(kind obligationKind, at sim.Time, n *node, index int) {
		if at < first.at {
			first = obligation{kind, at, n, index}
		}
	}
	if len(p.fixed) > 0 {
		offer(fixedEvent, sim.Time(p.fixed[0].At), nil, 0)
	}
	for i := range p.all {
		n := &p.all[i]
		switch {
		case !n.paused && !n.crashed:
			offer(timerDue, n.due, n, 0)
		case n.paused && !n.allowed:
			if p.strictAt(n) {
				offer(pauseDeadline, n.since, n, 0)
			}
		case n.overdue:
		case n.paused:
			offer(pauseDeadline, n.since+p.Most-1, n, 0)
		default:
			offer(restartDeadline, n.since+p.Most, n, 0)
		}
		if len(n.own) > 0 && !n.defers {
			offer(ownMessage, p.now(), n, 0)
		}
		switch {
		case len(n.syncs) == 0:
		case !n.hold:
			offer(syncDone, n.syncStart()+p.takes(p.sync), n, 0)
		case !n.syncs[0].overdue:
			offer(syncDeadline, n.syncStart()+p.sync.most, n, 0)
		}
	}
	if p.HasDeadlines() {
		for p.oldest < len(p.messages) && !(p.messages[p.oldest].inFlight() && p.hasDeadline(&p.messages[p.oldest])) {
			p.oldest++
		}
		if p.oldest < len(p.messages) {
			offer(messageDeadline, p.messages[p.oldest].sent+p.message.most, nil, p.oldest)
		}
	}
	for i := range p.injected {
		if x := &p.injected[i]; x.heal != nil && !x.lasting && !x.overdue {
			offer(faultDeadline, x.since+p.Most, nil, i)
		}
	}
	return first
}

// meetOne deals with the first obligation up to a time, and reports whether there was one.
func (p *player) meetOne(until sim.Time) bool {
	o := p.earliest(until)
	if o.kind == nothing {
		return false
	}
	p.kernel.Advance(int64(o.at))
	switch n := o.node; o.kind {
	case fixedEvent:
		p.handleFixed()
	case ownMessage:
		p.deliverOwn(n)
	case timerDue:
		p.fireOrPause(n)
	case syncDone:
		p.resumeForSync(n)
	case syncDeadline:
		n.syncs[0].overdue = p.misses()
		if !n.syncs[0].overdue {
			s := p.claim(n, SyncEnd, 0, 0)
			p.resume(n)
			p.begin(n, &s, None, syncCost)
			p.endSync(n)
			p.end(n)
		}
	case pauseDeadline:
		if s := p.upcoming(n); s != nil && s.Kind == Timer && s.At == o.at || p.strictAt(n) || !p.misses() {
			p.resume(n)
		} else {
			n.overdue = true
		}
	case restartDeadline:
		if s := p.upcoming(n); s != nil && s.Kind == Boot && s.At == o.at || !p.misses() {
			s := p.claim(n, Boot, 0, 0)
			p.restart(n, &s)
		} else {
			n.overdue = true
		}
	case messageDeadline:
		p.oldest++
		p.deliverDue(int32(o.index))
	case faultDeadline:
		if x := &p.injected[o.index]; p.misses() {
			x.overdue = true
		} else {
			p.heal(x, &Step{Kind: Heal, ID: None})
		}
	}
	return true
}

// misses reports whether the run ignores an obligation, at the price of a debt.
func (p *player) misses() bool {
	if p.strict() {
		return false
	}
	p.Debt++
	return true
}

// resumeForSync ends a sync that nothing delays. A paused node would keep the messages that wait for it.
func (p *player) resumeForSync(n *node) {
	p.resume(n)
	p.endSync(n)
	n.lastAt, n.busyUntil = p.now(), p.now()
}

// flush lets a node finish its latest step: its syncs end, and it gets its own messages.
func (p *player) flush(n *node) {
	for (len(n.syncs) > 0 && !n.hold || len(n.own) > 0 && !n.defers) && !p.over() {
		p.meetOne(sim.Never - 1)
	}
}

func (p *player) flushAll() {
	for i := range p.all {
		p.flush(&p.all[i])
	}
}

// deliverOwn delivers a message that a node has sent to itself, which takes no time.
func (p *player) deliverOwn(n *node) {
	i := n.own[0]
	m := &p.messages[i]
	if !p.kernel.Accepts(&m.Event) {
		n.own = n.own[1:]
		return
	}
	if s := p.upcoming(n); s != nil && s.Ahead && !p.strict() && (s.From != n.ID || s.Type != m.Type || s.At > p.now()+p.sync.usual) {
		n.defers = true
		return
	}
	s := p.claim(n, Deliver, n.ID, m.Type)
	p.resume(n)
	p.deliver(n, &s, i, p.now())
}

// fireOrPause deals with a timer that is due.
func (p *player) fireOrPause(n *node) {
	t := &n.timers[n.first]
	if s := p.upcoming(n); s != nil && s.Kind == Timer && (!s.Late || s.At == n.due && !p.Hasty) && p.timerFor(n, s) == t {
		p.fireFirst(n)
		return
	}
	allowed := p.sleeps(n) || n.Pauses && !n.awake && p.stopped < p.Model.MaxDown && p.freed != p.now()
	inTime := n.due > n.lastAt && n.due == p.now()
	if p.strictAt(n) && !(allowed && inTime) {
		p.fireFirst(n)
		return
	}
	if allowed && !inTime {
		p.Debt++
	}
	if !allowed || !inTime {
		p.Owed |= Bit(t.Type, n.ID)
	}
	n.paused, n.allowed, n.overdue, n.since = true, allowed, false, p.now()
	n.period = n.due
	if get(p.byRecord, int(t.Step)) != None {
		n.period -= p.out[p.byRecord[t.Step]].At
	}
	if allowed {
		p.stop(n, 1)
	}
	p.World.Pause(n.ID)
}

// stop changes the count of servers that are down.
func (p *player) stop(n *node, by int) {
	if !n.ID.IsServer() {
		return
	}
	if by < 0 && p.stopped == p.Model.MaxDown {
		p.freed = p.now()
	}
	p.stopped += by
}

// resume ends the pause of a node, if it has one.
func (p *player) resume(n *node) {
	if n.paused {
		p.Cost += p.FaultPrice
		p.endPause(n)
		p.kernel.Resume(uint32(n.ID))
	}
}

// endPause charges for the pause of a node, if it has one.
func (p *player) endPause(n *node) {
	if !n.paused {
		return
	}
	n.paused, n.lastAt = false, p.now()
	if !n.allowed { // about as many steps are missing
		p.Debt += 1 + times(p.now()-n.since, n.period)
		return
	}
	p.Cost += pauseCost
	p.Debt += times(p.now()-n.since-1, p.Most)
	p.stop(n, -1)
	p.entries = append(p.entries, faults.Entry{Fault: n.pause, At: n.since, For: time.Duration(max(p.now()-n.since, p.leastPause, 1))})
}
