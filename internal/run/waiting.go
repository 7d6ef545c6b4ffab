package run

import (
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/doubt"
	"distsim/internal/evidence"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/history"
)

// The liveness properties of System.ClientsFinish.
const (
	operationsReturn = "operations-return"
	clientsFinish    = "clients-finish"
)

// judgesWaiting ignores Options.Accept, since these checks prolong a run, and a replay has no such options.
func (t *attempt) judgesWaiting() bool {
	return t.system.ClientsFinish && !t.system.Accept.Has(doubt.UnfinishedClients)
}

// A wait is a guest's client that has been held up since some instant of the recovery phase.
type wait struct {
	guesttrace.Waiting
	since  sim.Time
	inCall bool // by its oldest open operation; otherwise it has had no success
}

// judgeWaiting follows a recovery phase that began at healed. A client must be held up for the whole length of
// that, so the run goes on for one that has been for more than half. A later wait is left to awaitLastWaits.
func (t *attempt) judgeWaiting(healed sim.Time) {
	w, limit := t.world, sim.Time(t.system.Quiet)
	first, ok := t.longestWait(healed)
	if !ok || w.Now()-first.since <= limit/2 || !w.RunClients(first.since+limit) {
		return
	}
	if x, ok := t.longestWait(healed); ok && w.Now()-x.since >= limit {
		t.waitOverdue(x, healed)
	}
}

func (t *attempt) waitOverdue(x wait, healed sim.Time) {
	v := t.waitViolation(x, healed)
	t.overdue(lateWork{violation: &v, ends: "the clients are served", resume: func(until sim.Time) bool { return t.awaitClients(healed, until) }})
}

// endsWaiting reports whether a run would pass although a client may be held up for good.
func (t *attempt) endsWaiting() bool {
	if !t.judgesWaiting() || !t.passedSoFar() || t.overtime.takenBack || !t.matters(operationsReturn) && !t.matters(clientsFinish) {
		return false
	}
	_, waits := t.longestWait(t.overtime.healed)
	return waits
}

// awaitLastWaits goes on until each wait that began within the run has ended, or has lasted for a recovery phase.
// The caller takes that back unless it has a violation.
func (t *attempt) awaitLastWaits() {
	const firstStep = 256 // parts of the limit; most waits end at once
	w, healed, limit := t.world, t.overtime.healed, sim.Time(t.system.Quiet)
	for end := w.Now(); len(w.Violations()) == 0; {
		x, ok := t.longestWait(healed)
		switch {
		case !ok || x.since > end:
			return
		case w.Now()-x.since >= limit:
			t.waitOverdue(x, healed)
			return
		case !w.RunClients(min(x.since+limit, w.Now()+max(w.Now()-end, limit/firstStep, 1))):
			return
		}
	}
}

// awaitClients runs until all clients have ended, or have had successes for the length of a recovery phase.
func (t *attempt) awaitClients(healed, until sim.Time) bool {
	w, limit := t.world, sim.Time(t.system.Quiet)
	heldUp := w.Now()
	for w.Now() < until && w.RunClients(min(until, w.Now()+max(limit/8, 1))) {
		x, ok := t.longestWait(healed)
		if ok && w.Now()-x.since >= limit {
			heldUp = w.Now()
		}
		if !ok || w.Now()-heldUp > limit {
			return true
		}
	}
	return false
}

func (t *attempt) longestWait(healed sim.Time) (longest wait, ok bool) {
	for _, c := range guesttrace.WaitingClients(t.world) {
		x := wait{Waiting: c, since: healed}
		for _, op := range t.world.PeekHistory() {
			if op.ID.Client == c.Client.Ordinal() && (op.Outcome == history.OK || t.system.Accept.Has(doubt.NoSuccess)) {
				x.since = max(x.since, sim.Time(op.ReturnedAt))
			}
		}
		// An operation that begins soon after the last success is the better explanation.
		if len(c.Open) > 0 {
			if began := max(healed, sim.Time(c.Open[0].InvokedAt)); began-x.since < (t.world.Now()-x.since)/4 {
				x.since, x.inCall = began, true
			}
		}
		if !ok || x.since < longest.since || x.since == longest.since && x.inCall && !longest.inCall {
			longest, ok = x, true
		}
	}
	return longest, ok
}

func (t *attempt) waitViolation(x wait, healed sim.Time) sim.Violation {
	w := t.world
	after := time.Duration(w.Now() - healed).Round(time.Millisecond)
	v := sim.Violation{Stalled: true, Nodes: []sim.NodeID{x.Client}, Stack: x.Stacks()}
	if x.inCall {
		op := x.Open[0]
		v.Property, v.Headline = operationsReturn, fmt.Sprintf("an operation of %v never returns", x.Client)
		v.Detail = fmt.Sprintf("%v %s has not returned %v after the last fault healed; it began at %v",
			x.Client, op.Call(), after, op.InvokedAt.Round(time.Millisecond))
		v.Evidence.OpenCall = op.Call()
	} else {
		v.Property, v.Headline = clientsFinish, fmt.Sprintf("%v never ends", x.Client)
		v.Detail = fmt.Sprintf("%v has not ended %v after the last fault healed, and has had no successful operation for %v",
			x.Client, after, time.Duration(w.Now()-x.since).Round(time.Millisecond))
		v.Evidence = evidence.Symptomf("%v has not ended … after the last fault healed, and has had no successful operation for …", x.Client)
		if last := lastError(w.PeekHistory(), x); last != "" {
			v.Detail += "; its last error was: " + last
			v.Evidence.LastError = last
		}
	}
	return v
}

func lastError(h []history.Op, x wait) string {
	for _, op := range slices.Backward(h) {
		if op.ID.Client == x.Client.Ordinal() && op.Note != "" && sim.Time(op.ReturnedAt) > x.since {
			return fmt.Sprintf("%.300s", op.Note)
		}
	}
	return ""
}

// listWaiting enters the two properties among those that were checked, if they apply.
func (t *attempt) listWaiting() {
	judged := func(id sim.NodeID) bool { return t.isGuest(id) && id != t.result.SetupClient && id != t.result.Auditor }
	if t.judgesWaiting() && slices.ContainsFunc(t.world.Clients(), judged) {
		t.Find(checker.Result{Property: operationsReturn, Verdict: checker.Holds, Vacuous: t.world.Invoked() == 0})
		t.Find(checker.Result{Property: clientsFinish, Verdict: checker.Holds})
	}
}
