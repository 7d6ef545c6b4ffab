package host

import (
	"time"

	"distsim/internal/guests/system/wire"
)

// tell queues an event.
func (n *node) tell(m *wire.Message) {
	if m.Kind.OfNetwork() {
		n.heardAt = n.kernel.Now()
		n.received = n.received || m.Kind == wire.Data
		if n.withholds(m) {
			return
		}
	}
	if m.Kind.OfNetwork() && m.Peer != 0 && n.spec.Container != nil {
		translated := *m
		translated.Peer = n.source(m)
		m = &translated
	}
	if !n.ended {
		n.events = wire.Append(n.events, m)
	}
}

// step lets the guest run until it has had all events, those that its own effects cause included.
func (n *node) step() {
	if n.freezes.postpones() {
		n.net.Flush()
		return
	}
	n.offerStep()
	n.tellMeter()
	n.tellParting()
	for again := true; again && !n.ended; again = len(n.events) > 0 {
		n.waiting = false
		n.disk.BeginStep()
		n.stalls.update(n.machine.Stalls, n.tell)
		reply := n.compute(n.nextBatch())
		for errno, asked := n.apply(reply); asked; errno, asked = n.apply(reply) {
			reply = n.answer(errno)
		}
	}
}

// nextBatch takes as many events as fit into the mailbox.
func (n *node) nextBatch() []byte {
	mono := n.memory.origin + int64(n.proc.Elapsed())
	n.clockAhead = time.Duration(mono) - n.kernel.Now()
	n.batch = wire.Append(n.batch[:0], &wire.Message{Kind: wire.Clock, Time: mono, N: n.proc.Now() - n.shares.lag})
	size, room := len(n.events), len(wire.Mailbox{}.Events)-len(n.batch)
	if size > room {
		var m wire.Message
		size = 0
		for rest, ok := wire.Next(n.events, &m); ok && len(n.events)-len(rest) <= room; rest, ok = wire.Next(rest, &m) {
			size = len(n.events) - len(rest)
		}
		if size == 0 {
			panic("guest: an event exceeds the limits of the protocol")
		}
	}
	n.batch = append(n.batch, n.events[:size]...)
	if size == len(n.events) {
		n.events = n.events[:0]
	} else {
		n.events = n.events[size:]
	}
	return n.batch
}

// idle ends a step. The order of goroutines enters the trace hash.
func (n *node) idle(m *wire.Message) {
	n.started, n.waiting = true, true
	n.logs.record()
	n.noteDeadThread()
	n.net.Flush()
	n.kernel.Digest(uint64(m.ID))
	n.chargeStep(m)
	if n.native() {
		n.children.count = m.Children()
	}
	switch {
	case m.Time == n.wakeAt && !n.dozes:
	case m.Time <= 0:
		n.proc.Cancel(n.timer())
	default:
		due := max(time.Duration(m.Time-n.memory.origin)-n.proc.Elapsed(), 0)
		wait := n.putOff(n.doze(due))
		n.dozes = wait > due
		n.proc.Arm(n.timer(), wait)
	}
	n.wakeAt, n.machine.HasTimer = m.Time, m.Time > 0
	n.showState()
}

// timerDue wakes the guest for one of its own timers.
type timerDue struct {
	told bool // reports tell it as a step, where "timer timer fires" would read badly
}

func (t timerDue) TypeName() string {
	if t.told {
		return "guest.timeout"
	}
	return "guest.timer"
}

func (n *node) timer() timerDue { return timerDue{told: n.spec.Console != nil} }
