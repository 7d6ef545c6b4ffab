package sim

import "distsim/internal/guests"

// summary is a message's text if records are kept, else nil. It is taken when the message is
// sent, because a sender with a bug may change the message later.
func (w *World) summary(m Message) *string {
	if !w.trace.keep || w.startup.NoTexts {
		return nil
	}
	text := Summary(m)
	return &text
}

// summarize keeps a message's text, if any, with the latest record. The records of its arrival
// need not repeat it.
func (w *World) summarize(text *string) {
	if text != nil {
		w.trace.kept.message(*text)
	}
}

// keepSend keeps the text of the send in record seq, and what is known of a guest's packet.
func (w *World) keepSend(seq uint64, o *outgoing) {
	w.summarize(o.text)
	if m, ok := o.msg.(guests.Described); ok {
		p := m.Packet()
		p.Record = seq
		w.trace.Packets = append(w.trace.Packets, p)
	}
}

// FaultBegins records that a fault takes hold, as it is written in a plan, and
// returns the number by which FaultEnds closes the interval.
func (w *World) FaultBegins(text string) uint64 {
	seq := w.story(KindFault, 0, text)
	if w.current == 0 {
		w.cause = seq // what the fault now does, it has caused
	}
	return seq
}

// FaultEnds records that the fault of record begin is over, and returns the number
// of the record that says so.
func (w *World) FaultEnds(begin uint64, text string) uint64 { return w.story(KindHeal, begin, text) }

// Remark adds words to the text of a record, when records are kept; only then are
// they asked for. They follow a colon, unless they begin with a space. No hash knows them.
func (w *World) Remark(seq uint64, words func() string) {
	if w.trace.keep {
		w.trace.kept.remark(seq, words())
	}
}

// FaultSkipped records that a fault found nothing to act on, and why.
func (w *World) FaultSkipped(text string) { w.story(KindSkip, 0, text) }

// Phase records that the run enters a phase; env.Buggify returns true in the
// phase called chaos only, in which every run begins.
func (w *World) Phase(name string) {
	w.chaos = name == "chaos"
	w.story(KindPhase, 0, name)
}

func (w *World) story(kind Kind, begin uint64, text string) uint64 {
	c := w.rec(kind, nil)
	c.K, c.Cause, c.Cause2 = begin, begin, 0
	seq := w.seal(c)
	if w.trace.keep {
		w.trace.kept.text(seq, text)
	}
	return seq
}
