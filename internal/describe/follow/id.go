package follow

import (
	"cmp"
	"slices"
	"strings"

	"distsim/internal/text/words"
	"distsim/sim"
)

// mostAttempts is how many operations may have an id. A word of more is a key, which names no one piece of work.
const mostAttempts = 3

// idOf is the id of the one piece of work that a violation is about.
func (f *follower) idOf(v Violation) (id words.Word, ok bool) {
	if len(v.Operations) > 0 && !v.OfWork {
		return id, false
	}
	for _, w := range words.NamesIn(cmp.Or(v.Missing, v.Subject, v.Text)) {
		if n := f.operationsWith(w); w.IsName() && n > 0 && n <= mostAttempts {
			return w, true
		}
	}
	return id, false
}

// operationsWith counts those whose calls have a word.
func (f *follower) operationsWith(id words.Word) (n int) {
	for _, ofNode := range f.operations {
		for _, op := range ofNode {
			_, call, _ := strings.Cut(op.begin.Text, " ")
			n += points(1, words.Contain(words.Of(call), id))
		}
	}
	return n
}

// byID puts the log lines with the id of a violation before those about other work, and keeps the last one:
//
//	1.0s  n1 logs: order c1.3 is reserved
//	1.1s  n1 crashes
//	2.1s  n1 logs: order c1.4 is paid
func (f *follower) byID(v Violation) {
	id, ok := f.idOf(v)
	if !ok {
		return
	}
	last := -1
	for i, e := range f.events {
		switch {
		case words.Contain(e.Words, id):
			f.score[i] += points(forOwnLine, e.Kind == sim.KindLog)
			if e.Kind == sim.KindLog {
				last = i
			}
		case e.Kind == sim.KindLog && !f.clued[e] && !e.Alarming() && isAboutOtherWork(e, id):
			f.score[i] /= 2
		}
	}
	if last >= 0 {
		f.events[last].LastOfID = true
		f.score[last] += forEvidence / 2
	}
}

// isAboutOtherWork reports whether an event has another id of the same form.
func isAboutOtherWork(e *Event, id words.Word) bool {
	return slices.ContainsFunc(e.Words, func(w words.Word) bool { return w.IsName() && form(w) == form(id) })
}
