package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/history"
)

// AuditProperty is violated if a system's audit does not succeed in time.
const AuditProperty = "audit"

// firstAuditPause divides the audit's time limit into the pause after its first attempt. Each later one is twice as long.
const firstAuditPause = 256

// auditState is how far the audit of a run has got.
type auditState struct {
	skipped  string // why it has not started
	passed   bool   // its latest attempt succeeded
	timedOut bool   // that was the last for which there was time
}

// runAudit runs the system's auditor until another attempt would change nothing, or for as long as a recovery phase lasts.
func (t *Trial) runAudit() bool {
	w, limit := t.world, sim.Time(t.system.Quiet)
	if !w.ClientsDone() {
		t.audit.skipped = fmt.Sprintf("the audit did not start, as a client was still running at the end of the recovery phase (%v); "+
			"let all clients end, or lengthen that phase", t.system.Quiet)
		return true
	}
	began := w.Now()
	for pause := max(limit/firstAuditPause, 1); ; pause *= 2 {
		first, last := w.Invoked(), w.Now() >= began+limit
		t.result.Auditor, t.audit.passed = w.Audit(t.system.Audit), false
		if !w.RunClients(max(began+limit, w.Now()+limit/2)) { // the last attempt needs time too
			return false
		}
		failure := t.auditFailure(w.PeekHistory()[first:])
		t.audit.passed, t.audit.timedOut = failure == nil, last || !w.ClientsDone()
		if t.audit.timedOut && failure != nil {
			failure.Detail = fmt.Sprintf("the audit has not succeeded %v after it began: %s", time.Duration(w.Now()-began).Round(time.Millisecond), failure.Detail)
			w.Report(*failure)
		}
		if t.audit.timedOut || !t.auditAgain(failure != nil) {
			return true
		}
		if !w.RunUntil(min(w.Now()+pause, began+limit)) {
			return false
		}
	}
}

// auditFailure describes an attempt with these operations that has not ended, or has one that did not succeed.
func (t *Trial) auditFailure(attempt []history.Op) *sim.Violation {
	v := &sim.Violation{Property: AuditProperty, Stalled: true, Headline: "the audit never succeeds", Nodes: []sim.NodeID{t.result.Auditor}}
	failed := slices.IndexFunc(attempt, func(op history.Op) bool { return op.Outcome != history.OK })
	switch ended := t.world.ClientsDone(); {
	case failed >= 0:
		v.Detail = fmt.Sprintf("%s: %.300s", attempt[failed].Call(), cmp.Or(attempt[failed].Note, "it has not returned"))
	case !ended:
		v.Detail = "it is still running"
	case t.world.Halted(t.result.Auditor):
		v.Detail = "it has ended with a fatal error"
	default:
		return nil
	}
	for _, c := range guesttrace.WaitingClients(t.world) {
		v.Stack = c.Stacks()
	}
	return v
}

// auditAgain reports whether another attempt may change the verdict: the latest has failed, or a checker only misses something.
func (t *Trial) auditAgain(failed bool) bool {
	if t.setup.Judge == nil {
		return failed
	}
	t.guard.pulse.enter(judging)
	defer t.guard.pulse.enter(running)
	results, err := t.setup.Judge()
	has := func(v checker.Verdict) bool {
		return slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict == v })
	}
	return err == nil && !has(checker.Violated) && (failed || has(checker.Stalled))
}

// judgeAudit enters the audit among the checked properties. A run that has violated another needs no word on it.
func (t *Trial) judgeAudit() {
	switch {
	case t.audit.passed:
		t.Find(checker.Result{Property: AuditProperty, Verdict: checker.Holds})
	case t.audit.skipped != "" && len(t.world.Violations()) == 0:
		t.Find(checker.Result{Property: AuditProperty, Verdict: checker.Unknown, Detail: t.audit.skipped})
	}
}

// withoutUnaudited drops the results that more of an audit might have changed: what is missing although its time was not
// up, and after a violation or without an audit, what could not be checked.
func (t *Trial) withoutUnaudited(results []checker.Result) []checker.Result {
	violated := slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict == checker.Violated })
	if t.system.Audit == nil {
		return results
	}
	explained := violated || t.audit.skipped != "" || len(t.world.Violations()) > 0
	return slices.DeleteFunc(slices.Clone(results), func(r checker.Result) bool {
		return r.Verdict == checker.Unknown && explained || r.Verdict == checker.Stalled && !t.audit.timedOut
	})
}

// workload is a history without the audit's operations, whose success says nothing about the other clients'.
// If the audit is the only client, it is the whole history.
func (t *Trial) workload(h []history.Op) []history.Op {
	if first := slices.IndexFunc(h, func(op history.Op) bool { return op.Audit }); first >= 0 && t.result.Auditor != sim.Client(1) {
		return h[:first]
	}
	return h
}

// WorkloadClients counts the clients that the system's Build has added: all but the liveness probe and the auditor.
func (f *Facts) WorkloadClients() int {
	n := len(f.Clients)
	if f.Auditor != 0 {
		n--
	}
	if slices.ContainsFunc(f.Phases, func(p Phase) bool { return p.Name == "core" }) {
		n--
	}
	return n
}
