package sim

import (
	"maps"
	"slices"
)

// Lookahead calls goOn to continue a finished run, and see what would happen next. If goOn returns true, the
// continuation is kept. Otherwise Lookahead restores the clock, the trace, the history, the violations and the coverage
// probes, and the world cannot run further. It does not restore nodes and disks.
func (w *World) Lookahead(goOn func() (keep bool)) {
	trace, now, events := w.trace.share(), w.now, w.events
	ops, reached, violated := slices.Clone(w.ops), maps.Clone(w.reached), len(w.violated)
	restoreLives := w.saveLives()
	resumeGaps := w.suspendGaps()
	keep := goOn()
	w.trace.shared = trace.shared // an enclosing Lookahead still has its copy
	if keep {
		resumeGaps()
		return
	}
	for _, v := range w.violated[violated:] {
		delete(w.failed, v.Property)
	}
	restoreLives()
	w.trace, w.now, w.events, w.stopped = trace, now, events, true
	w.ops, w.reached, w.violated = append(w.ops[:0], ops...), reached, w.violated[:violated]
}

// share returns a copy of the trace that later records do not change. The two share the pages of
// the ring, until the original writes to them.
func (t *Trace) share() Trace {
	c := *t
	k := &c.kept
	k.pages, k.messages, k.texts = slices.Clone(k.pages), slices.Clone(k.messages), slices.Clone(k.texts)
	k.outputs, k.digests, k.forms.list = slices.Clone(k.outputs), maps.Clone(k.digests), slices.Clone(k.forms.list)
	k.forms.places, c.Walls = slices.Clone(k.forms.places), slices.Clone(c.Walls)
	t.shared = true
	t.turn()
	return c
}
