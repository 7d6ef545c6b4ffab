package sim

import (
	"slices"
	"time"
)

// Corruptible is a message that can be damaged in a way that its receiver does not
// notice: Corrupt returns an altered copy, chosen by draw, and leaves the message
// itself alone.
type Corruptible interface {
	Corrupt(draw uint64) Message
}

// Sized is a message that says how many bytes it takes on a link of limited
// bandwidth; one that does not takes defaultSize.
type Sized interface{ Size() int }

// defaultSize is how many bytes a message takes that is not Sized.
const defaultSize = 64

// harm is what the network has done to a message in flight.
type harm uint8

const (
	intact  harm = iota
	damaged      // its checksum will not match
	altered      // its checksum matches all the same
)

// leaveDisturbed is leave under rules, a chooser, duplication or streams. It
// decides what the short way decides, in the same order.
func (w *World) leaveDisturbed(m, dst *machine, s *messageStream, o *outgoing) {
	effect := w.between(m, dst, o.typ)
	queued, fits := uint64(0), true
	if len(effect.narrow) > 0 && !effect.cut {
		queued, fits = effect.queue(w, m, dst, o.msg)
	}
	switch {
	case effect.cut && !w.passes(m.id, o.to, o.typ, s.k):
		w.net.hit(cutsLink)
		w.breakStream(m, dst)
		w.transmit(m, dst, s, o, 0, Cut, 0)
	case !fits:
		w.breakStream(m, dst)
		w.transmit(m, dst, s, o, 0, Overflow, 0)
	case w.net.cfg.FIFO:
		l := m.links.get(dst.index)
		l.lastDue = max(l.lastDue, addTime(w.in(w.latency(s, o, m.id, effect, 0)), queued))
		w.transmit(m, dst, s, o, 0, Delivered, l.lastDue)
	default:
		w.leaveDatagram(m, dst, s, o, effect, queued)
	}
}

// transmit is launch on a link where something may happen to a message in flight.
func (w *World) transmit(m, dst *machine, s *messageStream, o *outgoing, copy uint8, fate Fate, due Time) {
	if late := due - w.now - Time(w.net.cfg.Latency.Max()); late > 0 && late > w.usualDelay(m, dst) {
		w.noteMissed(m.id, o.to, due)
	}
	if ev := w.launch(m, o, s.k, copy, fate, due); ev != nil && !w.net.freeFlight {
		w.underway(m, dst, ev, s, due)
	}
}

// passes reports whether a message gets through a link that is cut.
func (w *World) passes(from, to NodeID, typ int32, k uint64) bool {
	return w.net.pass != nil && w.net.pass.Passes(Identity{Subject: OfMessage, Node: from, Peer: to, Name: w.trace.Names[typ].Name, K: k, Purpose: ForCut})
}

// leaveDatagram decides loss, latency and duplication.
func (w *World) leaveDatagram(m, dst *machine, s *messageStream, o *outgoing, e *linkEffect, queued uint64) {
	lost := e.loss > 0 && chance(drawKeyed(s.key, s.k, 0, ForLoss), e.loss)
	doubled := e.copies != nil || e.duplicate > 0 && chance(drawKeyed(s.key, s.k, 0, ForDuplicate), e.duplicate)
	if w.chooser != nil {
		drawn := lost
		lost = w.decide(s, o, m.id, ForLoss, e.loss, lost)
		if lost && !drawn {
			w.noteChosen(m.id, o.to, w.now)
		}
	}
	if lost {
		if decidedByRule(s, ForLoss, w.net.cfg.Loss, e.loss) {
			w.net.hit(func(r *LinkRule) bool { return r.Loss > 0 })
		}
		w.transmit(m, dst, s, o, 0, Lost, 0)
	} else {
		w.transmit(m, dst, s, o, 0, Delivered, addTime(w.in(w.latency(s, o, m.id, e, 0)), queued))
	}
	if w.chooser != nil {
		doubled = w.decide(s, o, m.id, ForDuplicate, e.duplicate, doubled)
	}
	if doubled && e.copies != nil {
		w.keepCopy(m, s, o, e.copies)
	} else if doubled {
		if decidedByRule(s, ForDuplicate, w.net.cfg.Duplicate, e.duplicate) {
			w.net.hit(func(r *LinkRule) bool { return r.Duplicate > 0 })
		}
		w.transmit(m, dst, s, o, 1, Duplicated, addTime(w.in(w.latency(s, o, m.id, e, 1)), queued))
	}
}

// keepCopy parks a duplicate of a message until a rule ends.
func (w *World) keepCopy(m *machine, s *messageStream, o *outgoing, r *LinkRule) {
	ev := w.launch(m, o, s.k, 1, Duplicated, w.now)
	notice(r.Hit)
	r.waiting = append(r.waiting, parked{ev: *ev})
	r.full = len(r.waiting) == r.Limit
	ev.kind = evNothing // its slot in the queue comes up and does nothing
	ev.msg = nil
}

// decidedByRule reports whether a message's draw says yes at the chance that rules have raised, but
// not at the network's usual one.
func decidedByRule(s *messageStream, p Purpose, usual, raised uint32) bool {
	raw := drawKeyed(s.key, s.k, 0, p)
	return chance(raw, raised) && !chance(raw, usual)
}

// breakStream ends a stream whose segment will never arrive: nothing that is sent
// after the gap may be delivered before the stream is opened anew.
func (w *World) breakStream(m, dst *machine) {
	if w.net.cfg.FIFO {
		m.links.get(dst.index).epoch++
	}
}

// underway does to a message that has just left what rules do to messages in
// flight.
func (w *World) underway(m, dst *machine, ev *event, s *messageStream, due Time) {
	if w.net.cfg.FIFO && dst != m {
		ev.inc = m.links.get(dst.index).epoch
	}
	if dst == m || !w.net.tampers && w.chooser == nil {
		return
	}
	effect := w.between(m, dst, ev.typ)
	if !w.net.cfg.FIFO && ev.copy == 0 {
		w.corrupt(m, ev, s, effect)
	}
	if effect.clog != nil {
		w.net.hit(func(r *LinkRule) bool { return r.Clog })
		effect.clog.waiting = append(effect.clog.waiting, parked{*ev, due - w.now, true})
		w.noteStopped(ev)
		ev.kind = evNothing // its slot in the queue comes up and does nothing
		ev.msg = nil
	}
}

// corrupt decides whether a message is damaged, and whether that will be noticed.
func (w *World) corrupt(m *machine, ev *event, s *messageStream, e *linkEffect) {
	ppm := min(million, e.damaged+e.altered)
	raw := drawKeyed(s.key, s.k, 0, ForCorrupt)
	yes := ppm > 0 && chance(raw, ppm)
	if w.chooser != nil {
		id := w.messageIdentity(s, m.id, ev.to, 0, ForCorrupt)
		yes = w.choose(id, Outcomes{Kind: Chance, PPM: ppm}, outcome(yes)) == 1
	}
	if !yes {
		return
	}
	w.net.hit(func(r *LinkRule) bool { return r.Corrupt > 0 || r.Altered > 0 })
	ev.harm = damaged
	if c, can := ev.msg.(Corruptible); can && e.altered > 0 && below(fold(raw, 1), uint64(e.altered+e.damaged)) < uint64(e.altered) {
		ev.harm, ev.msg = altered, c.Corrupt(fold(raw, 2))
		if w.cfg.FreezeCheck {
			w.frozen.freeze(w, ev.msg)
		}
	}
}

// parked is a message that waits for a rule to end.
type parked struct {
	ev      event
	travel  Time // it still has this long to go
	clogged bool // it has not set out
}

// frozenInFlight parks a message that would arrive over a link that is held.
func (w *World) frozenInFlight(m *machine, ev *event) bool {
	if ev.from == m.id {
		return false
	}
	hold := w.between(w.machine(ev.from), m, ev.typ).hold
	if hold == nil {
		return false
	}
	w.net.hit(func(r *LinkRule) bool { return r.Hold && (r.Limit == 0 || r == hold) })
	hold.waiting = append(hold.waiting, parked{ev: *ev})
	hold.full = len(hold.waiting) == hold.Limit
	w.noteStopped(ev)
	return true
}

// letGo puts what a rule has parked back on its way, in order. Another rule may
// park it again.
func (w *World) letGo(r *LinkRule) {
	waiting := r.waiting
	r.waiting = nil
	for i := range waiting {
		p := &waiting[i]
		src, dst := w.machine(p.ev.from), w.machine(p.ev.to)
		rules := w.between(src, dst, p.ev.typ)
		if rules.clog != nil && p.clogged {
			notice(rules.clog.Hit)
			rules.clog.waiting = append(rules.clog.waiting, *p)
			continue
		}
		if rules.hold == nil || p.clogged {
			w.net.released++
		}
		due := addTime(w.now, uint64(p.travel))
		if w.net.cfg.FIFO {
			l := src.links.get(dst.index)
			l.lastDue = max(l.lastDue, due)
			due = l.lastDue
		}
		*w.queue.push(due) = p.ev
	}
}

// Released counts the messages that rules with Hold or Clog have let go of when they
// ended; one that waits for another rule is not released.
func (w *World) Released() uint64 { return w.net.released }

// line is one direction of a link of limited bandwidth.
type line struct {
	from, to int
	freeAt   Time
	ends     []Time // when those that are waiting or being sent are through
}

// transmission is when a message of some bytes is through a rule's line, counted
// from now; it does not fit if as many as the rule's Queue wait already.
func (r *LinkRule) transmission(now Time, from, to, bytes int) (wait uint64, fits bool) {
	i := slices.IndexFunc(r.lines, func(l line) bool { return l.from == from && l.to == to })
	if i < 0 {
		r.lines = append(r.lines, line{from: from, to: to})
		i = len(r.lines) - 1
	}
	l := &r.lines[i]
	through, _ := slices.BinarySearch(l.ends, addTime(now, 1))
	if through == len(l.ends) {
		l.ends = l.ends[:0]
	} else {
		l.ends = l.ends[through:]
	}
	if len(l.ends) > r.Queue { // one is on the line, the others wait
		return 0, false
	}
	took := uint64(bytes) * uint64(time.Second) / uint64(r.Rate)
	l.freeAt = addTime(max(l.freeAt, now), took)
	l.ends = append(l.ends, l.freeAt)
	return uint64(l.freeAt - now), true
}

// decide lets the chooser have its say in a yes-or-no decision about a message.
func (w *World) decide(s *messageStream, o *outgoing, from NodeID, p Purpose, ppm uint32, yes bool) bool {
	id := w.messageIdentity(s, from, o.to, 0, p)
	return w.choose(id, Outcomes{Kind: Chance, PPM: ppm}, outcome(yes)) == 1
}

// latency is how long a message takes: its own time, what delays add, and what
// reordering adds.
func (w *World) latency(s *messageStream, o *outgoing, from NodeID, e *linkEffect, copy uint8) time.Duration {
	raw := drawKeyed(s.key, s.k, copy, ForLatency)
	d := Time(w.net.cfg.Latency.sample(raw))
	for r := e.delays; r != nil; r = r.next {
		notice(r.Hit)
		d = addTime(d, uint64(r.Delay.sample(fold(raw, r.key))))
	}
	if w.chooser != nil {
		id := w.messageIdentity(s, from, o.to, copy, ForLatency)
		d = Time(w.chooseLatency(id, w.net.cfg.Latency, int64(d)))
	}
	if e.reorders != nil && copy == 0 && !w.net.cfg.FIFO {
		d = addTime(d, w.reorder(s, o, from, e))
	}
	return time.Duration(d)
}

// reorder is how much longer a message takes so that later ones overtake it.
func (w *World) reorder(s *messageStream, o *outgoing, from NodeID, e *linkEffect) uint64 {
	raw := drawKeyed(s.key, s.k, 0, ForReorder)
	var extra, most uint64
	for r := e.reorders; r != nil; r = r.nextReorder {
		most += uint64(r.Window)
		if own := fold(raw, r.key); chance(own, r.Reorder) {
			notice(r.Hit)
			extra += 1 + below(fold(own, 1), uint64(r.Window))
		}
	}
	if w.chooser == nil {
		return extra
	}
	id := w.messageIdentity(s, from, o.to, 0, ForReorder)
	return uint64(w.choose(id, Outcomes{Kind: Value, Dist: Uniform(0, time.Duration(most))}, int64(extra)))
}

func (w *World) messageIdentity(s *messageStream, from, to NodeID, copy uint8, p Purpose) Identity {
	return Identity{Subject: OfMessage, Node: from, Peer: to, Name: w.trace.Names[s.typ].Name, K: s.k, Copy: copy, Purpose: p}
}
