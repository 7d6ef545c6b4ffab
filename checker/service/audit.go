package service

import (
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// isRead reports whether an operation only reads what others have done.
func isRead(o *history.Op) bool {
	switch o.Input.(type) {
	case ops.Effects, ops.Decisions, ops.AcceptedTokens:
		return true
	}
	return false
}

// repeatableAudit reports whether an operation is of an audit that runs again while work is missing. The final reads
// of a recorded history are not.
func repeatableAudit(o *history.Op) bool { return o.Audit && o.Life != nil }

// audits has the latest successful read of an audit for each subject: a kind of effect, or a participant.
type audits struct {
	subjects []string // of all reads, whatever their outcome, in the order of the history
	latest   map[string]*history.Op
}

func auditsOf[Read any](h []history.Op, subject func(Read) string) audits {
	a := audits{latest: map[string]*history.Op{}}
	for i := range h {
		o := &h[i]
		if in, ok := o.Input.(Read); ok {
			s := subject(in)
			a.expect(s)
			if last := a.latest[s]; o.Audit && o.Outcome == history.OK && (last == nil || last.Invoked <= o.Invoked) {
				a.latest[s] = o
			}
		}
	}
	return a
}

// expect adds a subject that an audit must read.
func (a *audits) expect(subject string) {
	if _, known := a.latest[subject]; !known {
		a.subjects, a.latest[subject] = append(a.subjects, subject), nil
	}
}

// incomplete finds a subject that no audit has read.
func (a *audits) incomplete(h []history.Op, read auditRead) *finding {
	if len(a.subjects) == 0 {
		return unaudited(h, read, anySubject)
	}
	for _, s := range a.subjects {
		if a.latest[s] == nil {
			return unaudited(h, read, s)
		}
	}
	return nil
}

// request is all attempts with one ID.
type request struct {
	id       string
	first    *history.Op
	possible *history.Op // the first that did not fail
}

func (r *request) add(o *history.Op) {
	if r.first == nil || o.Invoked < r.first.Invoked {
		r.first = o
	}
	if o.Outcome != history.Failed && (r.possible == nil || o.Invoked < r.possible.Invoked) {
		r.possible = o
	}
}

// unfounded says why a request cannot have had an effect that a read shows, or "" if it can. It also returns the
// attempt that the reason names.
func (r *request) unfounded(read *history.Op) (why string, attempt *history.Op) {
	switch {
	case r.first == nil:
		return "no client requested it", nil
	case r.first.Invoked > read.Returned:
		return named(r.first) + " began only later", r.first
	case r.possible == nil || r.possible.Invoked > read.Returned:
		return named(r.first) + " failed, so it must have no effect", r.first
	}
	return "", nil
}
