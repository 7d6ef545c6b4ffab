package sim

// Focus prepares the look at one machine. It is called after the machine's first event, and again
// whenever the machine has booted or gone down: the place to find its node and what is known of it.
// The look is called after that event and every later one of the machine; nil skips them.
type Focus func(w *World, id NodeID) (look func())

// ObserveFocused is Observe with a look for each machine. It is for one world at a time.
func ObserveFocused(focus Focus) Invariant { return &lenses{focus: focus} }

// NewFocusedPanel is NewPanel with a look for each machine.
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
