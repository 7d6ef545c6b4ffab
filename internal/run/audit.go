package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/check/resilience"
	"distsim/internal/guests"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/semantics"
	"distsim/sim"
	"distsim/sim/history"
)

// AuditProperty is violated if a system's audit does not succeed in time.
const AuditProperty = "audit"

// firstAuditPause divides the audit's time limit into the pause after its first attempt. Each later one is twice as long.
const firstAuditPause = 256

// Each attempt of a native program is the boot of an interpreter, so its first pause and their growth are larger.
const firstNativeAuditPause, nativeAuditGrowth = 64, 4

// auditState is how far the audit of a run has got.
type auditState struct {
	skipped  string // why it has not started
	passed   bool   // its latest attempt succeeded
	timedOut bool   // that was the last for which there was time
	first    int    // the index in the history of that attempt's first operation

	settled *Settled // nil: the run has not come to that
}

// runAudit audits the system, lets it settle, and audits it again.
func (t *attempt) runAudit() bool {
	if !t.world.ClientsDone() && !t.awaitLateClients() {
		t.audit.skipped = fmt.Sprintf("the audit did not start, as a client was still running at the end of the recovery phase (%v); "+
			"let all clients end, or lengthen that phase", t.system.Quiet)
		return true
	}
	passes := t.auditInTime()
	complete := t.audit.passed && !t.audit.timedOut
	if (passes || complete && t.violations() > 0 && t.goesOnPastViolations()) && t.settle() {
		t.auditInTime()
	}
	return true
}

// goesOnPastViolations reports whether the audit looks for further anomalies, which a known one would otherwise hide.
func (t *attempt) goesOnPastViolations() bool {
	return t.rules.Has(semantics.AuditGoesOn) && !t.opt.Shortcuts.FirstViolation
}

// violations counts the anomalies that the checker has found after the latest attempt, and that no waiting can repair.
func (t *attempt) violations() (n int) {
	for _, r := range t.overtime.judged {
		if r.Verdict == checker.Violated {
			n++
		}
	}
	return n
}

// awaitLateClients reports whether the clients end after all, where the recovery phase is no deadline.
func (t *attempt) awaitLateClients() bool {
	w := t.world
	return t.system.NoDeadline && len(w.Violations()) == 0 && t.goOn(lateWork{ends: "the clients end", resume: func(until sim.Time) bool {
		return w.RunClients(until) && w.ClientsDone()
	}}) && w.ClientsDone()
}

// auditInTime runs the auditor until another attempt would change nothing, or for as long as a recovery phase lasts.
// It reports whether the run has passed so far.
func (t *attempt) auditInTime() bool {
	w, limit := t.world, sim.Time(t.system.Quiet)
	began := w.Now()
	first, growth := limit/firstAuditPause, sim.Time(2)
	if audit := t.system.Audit; t.rules.Has(semantics.NativeAuditPauses) && guests.Marked(audit) && audit().(guests.Node).Program().Native {
		first, growth = limit/firstNativeAuditPause, nativeAuditGrowth
	}
	for pause := max(first, 1); ; pause *= growth {
		last := w.Now() >= began+limit
		t.beginAudit()
		if !w.RunClients(max(began+limit, w.Now()+limit/2)) { // the last attempt needs time too
			return false
		}
		failure := t.auditFailure()
		t.audit.passed, t.audit.timedOut = failure == nil, last || !w.ClientsDone()
		if t.audit.timedOut {
			return t.auditOverdue(began, failure)
		}
		if again, passes := t.auditAgain(failure != nil); !again {
			return passes
		}
		if !w.RunUntil(min(w.Now()+pause, began+limit)) {
			return false
		}
	}
}

func (t *attempt) beginAudit() {
	t.audit.first, t.audit.passed = t.world.Invoked(), false
	t.guard.Account().Auditing = true
	t.checks.ExactForAWhile()
	t.result.Auditor = t.world.Audit(t.informedAudit())
}

// mostLooks ends a run whose checker finds a new violation in each attempt.
const mostLooks = 8

// auditOverdue follows the last attempt for which there was time. It reports whether the run has passed so far.
func (t *attempt) auditOverdue(began sim.Time, failure *sim.Violation) bool {
	w, before := t.world, t.audit
	if failure != nil {
		failure.Evidence.Symptom = "the audit has not succeeded … after it began: " + failure.Evidence.Symptom
		failure.Detail = fmt.Sprintf("the audit has not succeeded %v after it began: %s", time.Duration(w.Now()-began).Round(time.Millisecond), failure.Detail)
	}
	again, passes := t.auditAgain(failure != nil)
	if !again || t.overtime.unrecovered {
		if failure != nil && !t.overtime.unrecovered {
			w.Report(*failure)
		}
		return passes
	}
	known := t.violations()
	resume := func(until sim.Time) bool {
		for again && t.violations() == known && w.Now() < until {
			if w.ClientsDone() && w.RunUntil(min(until, w.Now()+max((w.Now()-began)/4, sim.Time(time.Millisecond)))) {
				t.beginAudit()
			}
			if !w.RunClients(max(until, w.Now()+sim.Time(t.system.Quiet)/2)) {
				break
			}
			again, passes = t.auditAgain(t.auditFailure() != nil)
		}
		kept := !again || t.violations() != known
		if !kept || !t.system.NoDeadline { // the run is taken back
			t.audit = before
		}
		return kept
	}
	if !t.overdue(lateWork{violation: failure, ends: "the audit passes", resume: resume, passes: &passes}) {
		return false
	}
	if again { // a new violation has ended the extra time, so that the run keeps it
		t.audit.passed = t.auditFailure() == nil
		goesOn := t.violations() > known && len(t.overtime.looks) < mostLooks && w.RunUntil(w.Now())
		return goesOn && t.auditOverdue(began, t.auditFailure())
	}
	t.audit.passed, t.audit.timedOut = t.auditFailure() == nil, false
	return passes
}

// auditFailure describes the latest attempt if it has not ended, or has an operation that did not succeed.
// Its words are in the names of causes.
func (t *attempt) auditFailure() *sim.Violation {
	attempt := t.world.PeekHistory()[t.audit.first:]
	v := &sim.Violation{Property: AuditProperty, Stalled: true, Headline: "the audit never succeeds", Nodes: []sim.NodeID{t.result.Auditor}}
	failed := slices.IndexFunc(attempt, func(op history.Op) bool { return op.Outcome != history.OK })
	switch ended := t.world.ClientsDone(); {
	case failed >= 0:
		v.Detail = fmt.Sprintf("%s: %.300s", attempt[failed].Call(), cmp.Or(attempt[failed].Note, "it has not returned"))
		v.Evidence.Fact, v.Evidence.Error = resilience.CallKind(&attempt[failed]), cmp.Or(attempt[failed].Note, "it has not returned")
	case !ended:
		v.Detail = "it is still running"
	case t.world.Halted(t.result.Auditor):
		v.Detail = "it has ended with a fatal error"
	default:
		return nil
	}
	v.Evidence.Symptom = v.Detail
	for _, c := range guesttrace.WaitingClients(t.world) {
		v.Stack = c.Stacks()
	}
	return v
}

// auditAgain reports whether another attempt may change the verdict: the latest has failed, or a checker only misses something.
// It also reports whether the run passes as it is.
func (t *attempt) auditAgain(failed bool) (again, passes bool) {
	if t.setup.Judge == nil {
		return failed, !failed
	}
	t.guard.pulse.enter(judging)
	defer t.guard.pulse.enter(running)
	results, err := t.judged()
	t.overtime.judged = results
	has := func(v checker.Verdict) bool {
		return slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict == v })
	}
	safe, unfinished := err == nil && !has(checker.Violated), failed || has(checker.Stalled)
	return (safe || err == nil && t.goesOnPastViolations()) && unfinished, safe && !unfinished
}

// judgeAudit enters the audit among the checked properties. A run that has violated another needs no word on it.
func (t *attempt) judgeAudit() {
	switch {
	case t.audit.passed:
		t.Find(checker.Result{Property: AuditProperty, Verdict: checker.Holds})
	case t.audit.skipped != "" && len(t.world.Violations()) == 0:
		t.Find(checker.Result{Property: AuditProperty, Verdict: checker.Unknown, Detail: t.audit.skipped})
	}
}

// withoutUnaudited drops the results that more of an audit might have changed: what is missing although its time was not
// up, and after a violation or without an audit, what could not be checked.
func (t *attempt) withoutUnaudited(results []checker.Result) []checker.Result {
	violated := slices.ContainsFunc(results, func(r checker.Result) bool { return r.Verdict == checker.Violated })
	if t.system.Audit == nil {
		return results
	}
	explained := violated || t.audit.skipped != "" || len(t.world.Violations()) > 0
	return slices.DeleteFunc(slices.Clone(results), func(r checker.Result) bool {
		return r.Verdict == checker.Unknown && explained || r.Verdict == checker.Stalled && !t.audit.timedOut
	})
}

// workload is a history without the operations of the setup and the audit, whose success says nothing about the other
// clients'. If there is no other client, it has those of the audit.
func (t *attempt) workload(h []history.Op) []history.Op {
	for len(h) > 0 && h[0].Setup {
		h = h[1:]
	}
	if first := slices.IndexFunc(h, func(op history.Op) bool { return op.Audit }); first >= 0 && t.clientsBeforeAudit() > 0 {
		return h[:first]
	}
	return h
}

func (t *attempt) clientsBeforeAudit() int {
	n := t.result.Auditor.Ordinal() - 1
	if t.result.SetupClient != 0 {
		n--
	}
	return n
}

// WorkloadClients counts the clients that the system's Build has added: all but the setup client, the liveness probe and
// the auditor.
func (f *Facts) WorkloadClients() int {
	n := len(f.Clients)
	if f.SetupClient != 0 {
		n--
	}
	if f.Auditor != 0 {
		n--
	}
	if slices.ContainsFunc(f.Phases, func(p Phase) bool { return p.Name == "core" }) {
		n--
	}
	return n
}

// informedAudit shows the world to the audit of a protocol, which finds there what it must read.
func (t *attempt) informedAudit() func() sim.Node {
	if !t.facts().Protocol || guests.Marked(t.system.Audit) {
		return t.system.Audit
	}
	return func() sim.Node {
		node := t.system.Audit()
		if audit, ok := node.(interface{ SetWorld(*sim.World) }); ok {
			audit.SetWorld(t.world)
		}
		return node
	}
}
