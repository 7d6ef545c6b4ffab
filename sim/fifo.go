package sim

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/guests"
	"distsim/internal/semantics"
)

// A message that a hold or a clog has stopped may be due after a later one of its link. A FIFO link lists such messages, and
// lets the later ones wait for them.

// late is a message of a FIFO link that has been stopped, and has not arrived yet.
type late struct {
	send    uint64 // its record
	epoch   uint32
	waiting *event // if it only waits for its turn
}

// linkOf is the link of a message that must keep its order, or nil. A connection of guests orders its segments itself.
func (w *World) linkOf(ev *event) *link {
	if !w.net.cfg.FIFO || ev.from == ev.to {
		return nil
	}
	if segment, ok := ev.msg.(guests.Segment); ok {
		if source, _ := segment.Ends(); source != 0 {
			return nil
		}
	}
	return w.machine(ev.from).links.get(w.machine(ev.to).index)
}

func (l *link) find(ev *event) (i int, found bool) {
	return slices.BinarySearchFunc(l.late, ev.cause, func(x late, send uint64) int { return cmp.Compare(x.send, send) })
}

// enter lists a message, unless it is listed.
func (l *link) enter(ev *event) *late {
	i, found := l.find(ev)
	if !found {
		l.late = slices.Insert(l.late, i, late{send: ev.cause, epoch: ev.inc})
	}
	return &l.late[i]
}

// noteStopped follows the parking of a message.
func (w *World) noteStopped(ev *event) {
	if l := w.linkOf(ev); l != nil {
		l.enter(ev)
		w.net.reorders = true
	}
}

// awaitsTurn keeps back a message that would overtake an earlier one, and reports whether it has.
func (w *World) awaitsTurn(ev *event) bool {
	l := w.linkOf(ev)
	if l == nil {
		return false
	}
	i, _ := l.find(ev)
	if i == 0 || l.late[i-1].epoch != ev.inc {
		return false
	}
	if !w.startup.Rules.Has(semantics.OrderedRelease) {
		w.startup.NoteBroken(semantics.OrderedRelease, fmt.Sprintf("at %s a message from %v to %v overtakes another on a FIFO link", seconds(w.now), ev.from, ev.to))
		return false
	}
	waiting := *ev
	l.enter(ev).waiting = &waiting
	return true
}

// passTurn follows the end of a message's flight. The next one of its link arrives if it has waited.
func (w *World) passTurn(ev *event) {
	l := w.linkOf(ev)
	if l == nil {
		return
	}
	i, found := l.find(ev)
	if !found {
		return
	}
	if i == 0 {
		l.late = l.late[1:]
	} else {
		l.late = slices.Delete(l.late, i, i+1)
	}
	if i < len(l.late) && l.late[i].waiting != nil {
		*w.queue.push(w.now) = *l.late[i].waiting
		l.late[i].waiting = nil
	}
}
