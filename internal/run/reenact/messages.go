package reenact

import (
	"distsim/internal/kernel"
	"distsim/sim"
)

// A message is one that has left its sender.
type message struct {
	kernel.Event
	sent     sim.Time
	arrivals [2]sim.Time // of itself and its duplicate
	missable sim.Time    // when it could have arrived without a step; 0: never
	source   int32
	after    int32 // the sender's latest step when it left
	nth      int32
	previous int32 // on its link
	sibling  int32 // the one before it of its source
	taken    int8
	lost     bool // by chance, unless a step takes it after all
	gone     bool // it has missed its receiver, or a later one has overtaken it on a FIFO link

	broadcast bool // its step has sent the same type to another server; only a walk sets it
}

func (m *message) inFlight() bool { return m.taken == 0 && !m.gone && m.From != m.To }

func (p *player) post(e *kernel.Event, to *node, source int32) {
	i, link := int32(len(p.messages)), &to.newest[Place(sim.NodeID(e.From))]
	m := message{Event: *e, sent: p.now(), source: source, previous: *link, sibling: p.Facts[source].last}
	m.after = p.Node(sim.NodeID(e.From)).latest
	for j := m.sibling; j != 0; j = p.messages[j].sibling {
		if other := &p.messages[j]; other.To == e.To && other.Type == e.Type {
			m.nth = other.nth + 1
			break
		}
	}
	p.messages = append(p.messages, m)
	*link, p.Facts[source].last = i, i
	p.out[source].Sent |= Bit(e.Type, to.ID)
	if e.From == e.To {
		to.own = append(to.own, i)
	}
}

// open reports whether a message can be delivered now.
func (p *player) open(i int32, again bool) bool {
	m := &p.messages[i]
	return (m.taken == 0 || again && p.duplicates && m.taken == 1 && m.From != m.To) && !m.gone && p.kernel.Accepts(&m.Event)
}

// newest is the latest open message of a link and a type, or 0. On a FIFO link it is the earliest.
func (p *player) newest(n *node, from sim.NodeID, typ uint64) (found int32) {
	const depth = 12
	for i, seen := n.newest[Place(from)], 0; i != 0 && seen < depth; i, seen = p.messages[i].previous, seen+1 {
		if p.messages[i].Type != typ || !p.open(i, false) {
			continue
		}
		found = i
		if !p.fifo || p.Wild {
			break
		}
	}
	return found
}

// match is the message for a delivery, or 0.
func (p *player) match(n *node, s *Step) (found int32) {
	var other int32
	if source := get(p.became, int(s.Source)); source != None {
		for i := p.Facts[source].last; i != 0; i = p.messages[i].sibling {
			switch m := &p.messages[i]; {
			case m.To != uint32(n.ID) || !p.open(i, s.Again):
			case m.Type != s.Type:
				other = i
			case m.nth == s.Nth:
				return i
			default:
				found = i
			}
		}
	}
	switch {
	case found != 0 || p.Exact || p.Node(s.From) == nil:
		return found
	case p.Wild && other != 0:
		return other
	}
	found = p.newest(n, s.From, s.Type)
	if found == 0 && p.Drive && s.From.IsClient() {
		return p.request(n, s)
	}
	return found
}

// clearLink deals with the messages that precede one on a FIFO link. It reports whether the run goes on.
func (p *player) clearLink(n *node, i int32) bool {
	if !p.fifo {
		return true
	}
	for j := p.messages[i].previous; j != 0 && p.messages[j].inFlight(); j = p.messages[j].previous {
		if !p.miss(j) && !p.skips() {
			p.offer(j)
			p.flush(n)
			break
		}
		p.messages[j].gone = true
	}
	return !p.over()
}

// noteMissable precedes the end of a fault. A message that the fault would stop now need never be delivered.
func (p *player) noteMissable() {
	for i := p.oldest; i < len(p.messages) && p.HasDeadlines(); i++ {
		if m := &p.messages[i]; m.inFlight() && p.hasDeadline(m) && m.missable == 0 && m.sent+p.message.least < p.now() && !p.kernel.Accepts(&m.Event) {
			p.missAt(m, p.now()-1)
		}
	}
}

// missAt notes that a message could arrive at some time without a step, if it can take so long.
func (p *player) missAt(m *message, at sim.Time) {
	if !p.message.isSkipped(at - m.sent) {
		m.missable = at
	}
}

// miss lets a message arrive without a step, and reports whether it can.
func (p *player) miss(i int32) bool {
	m := &p.messages[i]
	if m.missable == 0 && !p.kernel.Accepts(&m.Event) {
		p.missAt(m, max(p.now(), m.sent+p.message.least))
	}
	m.gone = m.missable != 0
	return m.gone
}

// loseByChance loses a message that was lost before, or with anew any. It reports whether it has.
func (p *player) loseByChance(m *message, anew bool) bool {
	like := Bit(m.Type, sim.NodeID(m.To))
	if !p.needsLuck(m) || !anew && p.Facts[m.source].lostBefore&like == 0 {
		return false
	}
	p.out[m.source].lost |= like
	m.lost = true
	return true
}

// loseRestByChance decides on the messages that are in flight after the schedule.
func (p *player) loseRestByChance() {
	for i := p.oldest; i < len(p.messages) && p.LosesByChance(); i++ {
		if m := &p.messages[i]; m.inFlight() && m.missable == 0 {
			p.loseByChance(m, p.Lossy && p.LosesRest)
		}
	}
}

// deliverDue deals with a message that cannot take any longer.
func (p *player) deliverDue(i int32) {
	m := &p.messages[i]
	n := p.Node(sim.NodeID(m.To))
	next := p.upcoming(n)
	listed := next != nil && next.Kind == Deliver && next.Type == m.Type && get(p.became, int(next.Source)) == m.source
	unwanted := !listed || n.paused || next.At > p.now() && !p.Hasty
	if p.miss(i) || unwanted && (p.loseByChance(m, p.Lossy) || p.skips()) {
		return
	}
	for p.resume(n); n.due < p.now() && !p.over(); {
		p.fireFirst(n)
	}
	if !p.over() && !p.miss(i) {
		s := p.claim(n, Deliver, sim.NodeID(m.From), m.Type)
		p.deliver(n, &s, i, p.now())
	}
}

// isLost reports whether a message that is in flight after the schedule never arrives.
func (p *player) isLost(m *message) bool {
	if p.needsLuck(m) {
		return m.lost
	}
	return p.loses && (p.LosesRest || sim.Time(m.At) < p.now())
}

// arrival is when a message that is in flight after the schedule arrives, unless it is lost.
func (p *player) arrival(m *message) sim.Time {
	return m.sent + p.message.possible(max(sim.Time(m.At), p.now())-m.sent)
}

// appendInFlight appends the messages that arrive after the schedule.
func (p *player) appendInFlight(events []kernel.Event) []kernel.Event {
	for i := 1; i < len(p.messages); i++ {
		m := &p.messages[i]
		if m.taken > 0 || m.gone || m.missable != 0 || m.From != m.To && p.isLost(m) {
			continue
		}
		m.At = int64(p.arrival(m))
		m.missable = sim.Time(m.At)
		events = append(events, m.Event)
	}
	return events
}

// noteDelay accounts for the time that a message or a sync has taken.
func (p *player) noteDelay(from, to uint32, took sim.Time, s *span) {
	if took > s.healthy {
		p.Cost += p.FaultPrice
	}
	if took > 2*s.usual {
		p.kernel.Disturbed(from, to, int64(p.now()))
	}
}

// noteLosses tells the world about the messages that are overdue by now.
func (p *player) noteLosses() {
	for ; p.unjudged < len(p.messages) && p.messages[p.unjudged].sent+2*p.message.usual < p.now(); p.unjudged++ {
		if m := &p.messages[p.unjudged]; m.inFlight() {
			p.kernel.Disturbed(m.From, m.To, int64(m.sent))
		}
	}
}

// chargeLosses charges for the messages without which their receivers have gone on.
func (p *player) chargeLosses() {
	for i := 1; i < len(p.messages) && p.FaultPrice > 0; i++ {
		m := &p.messages[i]
		if latest := p.Node(sim.NodeID(m.To)).latest; m.inFlight() && m.missable == 0 && latest != None && p.out[latest].At > m.sent+p.message.healthy {
			p.Cost += p.FaultPrice
		}
	}
}

// skips reports whether the run leaves out a message that must arrive, at the price of a debt.
func (p *player) skips() bool { return p.SkipsMessages && p.misses() }
