package saga

import (
	"slices"
	"time"

	"distsim/nodes/events"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Manager is the process that takes the steps of every order, or undoes them. Before it ends it reads
// all events once more, so that the history has them for Audit.
type Manager struct {
	Steps []Step
	Until time.Duration // it ends when all orders are settled, but not before; 0: never

	// Forgetful begins with new orders after a crash, as a manager does that keeps its list in memory
	// only. Orders that it was working on stay as they are.
	Forgetful bool
}

// wait is how long the manager waits for an event.
const wait = 200 * time.Millisecond

// Node builds the manager's Proc, anew for every incarnation; for World.AddClient.
func (c Manager) Node() sim.Node { return sim.NewProc(c.run) }

func (c Manager) run(p *sim.Proc) {
	w := work{Session: events.Open(p), next: 1}
	for _, s := range c.Steps {
		w.steps = append(w.steps, newParticipant(s))
	}
	if c.Forgetful && p.Incarnation() > 1 {
		w.next = w.read(1, 1).Position + 1
	}
	for !w.look() || len(w.open) > 0 || c.Until == 0 || p.Elapsed() < c.Until {
		w.open = slices.DeleteFunc(w.open, w.settle)
	}
	w.read(1, w.next-1)
}

// work is what a manager knows.
type work struct {
	*events.Session
	steps []*participant
	open  []string // orders that are not settled
	next  int64    // the position to read from
}

// read reads events until the store answers.
func (w *work) read(from, limit int64) ops.EventAnswer {
	for {
		if answer, ok := w.ReadAll(from, limit, 0); ok {
			return answer
		}
	}
}

// look finds new orders. It reports whether the store has answered that nothing is new.
func (w *work) look() (idle bool) {
	answer, ok := w.ReadAll(w.next, 0, wait)
	for _, e := range answer.Events {
		if w.next = e.Position + 1; places(e) {
			w.open = append(w.open, e.Stream)
		}
	}
	return ok && len(answer.Events) == 0
}

// settle runs the saga of an order from its beginning; steps that were taken are skipped. It
// reports whether the order is settled.
func (w *work) settle(name string) bool {
	o := newOrder(name)
	if !o.Load(w.Session) {
		return false
	}
	if o.State() == placed {
		end, ok := w.take(name)
		if !ok || !answered(o.Do(w.Session, change(placed, end))) {
			return false
		}
	}
	return o.State() == confirmed || w.undo(name)
}

// take takes all steps for an order, up to one that is refused. The result is how the order ends.
func (w *work) take(order string) (end string, ok bool) {
	for _, s := range w.steps {
		word, ok := s.do(w.Session, s.take, order)
		if !ok {
			return "", false
		}
		if word != s.taken {
			return cancelled, true
		}
	}
	return confirmed, true
}

// undo undoes the steps for an order, the latest first.
func (w *work) undo(order string) (ok bool) {
	for _, s := range slices.Backward(w.steps) {
		if _, ok := s.do(w.Session, s.undo, order); !ok {
			return false
		}
	}
	return true
}
