package sim

// Focus returns a function, look, that inspects one node. An invariant can thus look up the node, and the data that it
// keeps for that node, once instead of after every event.
//
// Focus is called after the node's first event, and again whenever the node has booted or gone down. look is called
// after that event and after every later event of the node. If look is nil, those events are skipped.
type Focus func(w *World, id NodeID) (look func())

// ObserveFocused is like [Observe], but with a separate function for each node; see [Focus]. Use the result in only one
// world at a time.
func ObserveFocused(focus Focus) Invariant { return &lenses{focus: focus} }

// NewFocusedPanel is like [NewPanel], but with a separate function for each node; see [Focus].
func NewFocusedPanel(focus Focus, names ...string) *Panel {
	l := &lenses{focus: focus}
	p := NewPanel(l.look, names...)
	p.lenses = l
	return p
}

// lenses are the looks that a Focus has prepared.
type lenses struct {
	focus Focus
	run   *byte  // World.identity
	of    []lens // by machine.index
}

type lens struct {
	life uint64 // of the machine when look was prepared; 0: none was
	look func()
}

// life changes whenever the machine boots or goes down, and is never 0.
func (m *machine) life() uint64 { return 2*uint64(m.inc) + uint64(outcome(m.up)) + 1 }

func (l *lenses) current(w *World, m *machine) bool {
	return l.run == w.identity && m.index < len(l.of) && l.of[m.index].life == m.life()
}

func (l *lenses) prepare(w *World, m *machine) {
	if l.run != w.identity {
		l.run, l.of = w.identity, nil
	}
	l.of = append(l.of, make([]lens, len(w.all)-len(l.of))...)
	next := lens{m.life(), l.focus(w, m.id)}
	l.of[m.index] = next
}

// look is for invariants that are wrapped or taken apart; World.inspect does the same without the call.
func (l *lenses) look(w *World, id NodeID) {
	m := w.mustMachine(id)
	if !l.current(w, m) {
		l.prepare(w, m)
	}
	if look := l.of[m.index].look; look != nil {
		look()
	}
}

func (*lenses) Name() string { return "" }

func (l *lenses) Check(w *World, id NodeID) *Violation {
	l.look(w, id)
	return nil
}
