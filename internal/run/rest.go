package run

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/sim"
)

// RestProperty is the liveness property that a [Rest] states.
const RestProperty = "comes-to-rest"

// Rest states that a healed system finishes its work soon after its clients: transactions end, retries
// stop, and what clients held is reclaimed. After the checkers, the run goes on until that is so. If it
// then passes, its result is that of the run before; see [sim.World.Lookahead]. In a system with an audit,
// it is a part of the run instead, and the last audit follows it.
//
// A run is not checked if it has violated another property, or if its clients are still busy.
type Rest struct {
	// Open returns an error that names what is unfinished, or nil. Without Open only invariants are checked, and
	// Result.Restless lists the messages that are repeated unchanged, at least once in each Hold, until Bound.
	Open func(w *sim.World) error

	// Param names the plan's parameter that asks for a Rest without Open. A run that fails earlier has no need of it.
	Param string

	NoDeadline bool // Bound is only a guess; see System.NoDeadline

	Bound time.Duration // for Open to return nil
	Hold  time.Duration // for how long it must then stay nil: a server that has just restarted shows no work yet

	Heartbeat func(sim.Message) bool  // reports what a system at rest sends too; nil: that is not known
	Busy      func(w *sim.World) bool // whether clients may still bring new work; nil: while any is running
}

func (r *Rest) busy(w *sim.World) bool {
	if r.Busy != nil {
		return r.Busy(w)
	}
	return !w.ClientsDone()
}

// comeToRest runs on after the recovery phase. An error means that a guest could not be run.
func (t *attempt) comeToRest() error {
	w, rest := t.world, t.setup.Rest
	rests := !t.rested && t.mayRest()
	if rests && rest.busy(w) {
		if rests = false; rest.Open != nil {
			t.result.Restless = []Restless{{RestProperty + " was not checked", "the clients had not finished"}}
		}
	}
	watches := t.watchesRestarts()
	unserved := t.endsUnserved()
	waits := t.invariantsWait()
	heldUp := t.endsWaiting()
	if !rests && !watches && !unserved && !waits && !heldUp {
		return nil
	}
	t.guard.pulse.enter(running)
	w.Lookahead(func() (keep bool) {
		if heldUp {
			w.Guard(t.awaitLastWaits)
			rests = rests && len(w.Violations()) == 0
		}
		if t.watched = rests && rest.Open == nil; t.watched {
			t.result.Restless = rest.watch(w)
		} else if rests {
			w.Guard(t.awaitRest)
		}
		if watches && len(w.Violations()) == 0 {
			w.Guard(t.watchRestarts)
		}
		if unserved && len(w.Violations()) == 0 {
			w.Guard(func() { t.checks.AwaitAnySuccess(t.overtime.healed) })
		}
		if waits && len(w.Violations()) == 0 {
			t.awaitInvariants()
		}
		if len(w.Violations()) == 0 && t.cut == nil {
			t.learnAfterRest()
			return false
		}
		t.result.Phases[len(t.result.Phases)-1].To = w.Now()
		return true
	})
	if err := t.guard.pulse.account.Trouble; err != nil {
		t.installed = nil // there is no result
		return err
	}
	return nil
}

func (t *attempt) mayRest() bool {
	return t.setup.Rest != nil && (t.setup.Rest.Open == nil || t.matters(RestProperty)) && t.passedSoFar()
}

// passedSoFar also requires that the run has come to the end of its recovery phase or audit. A search that steers it by a
// Chooser has no use for more decisions.
func (t *attempt) passedSoFar() bool {
	phases := t.result.Phases
	return t.opt.Chooser == nil && (t.cut == nil || !t.cut.whole) &&
		len(phases) > 0 && slices.Contains([]string{"quiet", "audit"}, phases[len(phases)-1].Name) && !t.broken && len(t.world.Violations()) == 0
}

// neededParams are the plan's parameters, without one that asks for a watch which the run has not reached.
func (t *attempt) neededParams() []faults.Param {
	if t.setup.Rest == nil || t.watched {
		return t.plan.Params
	}
	return slices.DeleteFunc(slices.Clone(t.plan.Params), func(p faults.Param) bool { return p.Name == t.setup.Rest.Param })
}

// looksPerHold is how often Open is called in the time of Hold, at first. Later calls are further apart. Once it has
// returned nil, it is also called after each event.
const looksPerHold = 4

// awaitRest runs until nothing has been open for the time of Hold, or until the bound.
func (t *attempt) awaitRest() {
	w, rest := t.world, t.setup.Rest
	var sent *sends
	rests, open := rest.await(w, w.Now()+sim.Time(rest.Bound), func() { sent = watchSends(w, rest.Heartbeat) })
	if open != nil {
		v := restless(w, open, rest.Bound, sent)
		rests = t.overdue(lateWork{violation: &v, ends: "the system comes to rest", ofRest: true, resume: func(until sim.Time) bool {
			rests, _ := rest.await(w, until, func() {})
			return rests
		}})
	}
	if rests {
		t.Find(checker.Result{Property: RestProperty, Verdict: checker.Holds})
	}
}

// await reports whether a time of Hold in which nothing is open begins by the end, or else what is open. It returns neither
// if the run ends. It calls lastQuarter when that part of the time begins.
func (r *Rest) await(w *sim.World, end sim.Time, lastQuarter func()) (rests bool, open error) {
	from, hold := w.Now(), sim.Time(r.Hold)
	calm, told, known := sim.Never, false, len(w.Violations())
	staysCalm := func() bool {
		if calm != sim.Never && open == nil {
			open = r.Open(w)
		}
		return open == nil
	}
	for next := from; w.RunWhile(next, staysCalm) && len(w.Violations()) == known; open = nil {
		if open == nil {
			open = r.Open(w)
		}
		now, step := w.Now(), max(hold/looksPerHold, 1)
		switch {
		case open != nil && now >= end:
			return false, open
		case open != nil:
			calm, step = sim.Never, max(step, (now-from)/8)
		case now-min(calm, now) >= hold:
			return true, nil
		default:
			calm = min(calm, now)
		}
		next = now + step
		if now < end {
			next = min(next, end)
		}
		if !told && next-from > (end-from)/4*3 {
			told = true
			lastQuarter()
		}
	}
	return false, nil
}

// restless is the violation of a system that still has something open. It is placed at the nodes that the
// error names, and at the fields of their views that it quotes.
func restless(w *sim.World, open error, bound time.Duration, sent *sends) sim.Violation {
	text := open.Error()
	v := sim.Violation{Property: RestProperty, Stalled: true, Headline: "the system does not come to rest",
		Detail: fmt.Sprintf("%v after the faults had healed and the clients were done, %s", bound, text)}
	v.Evidence = evidence.Symptomf("… after the faults had healed and the clients were done, %s", text)
	ids := identifiers(text)
	for _, id := range slices.Concat(w.Servers(), w.Clients()) {
		if !slices.Contains(ids, id.String()) {
			continue
		}
		ids, v.Nodes = slices.DeleteFunc(ids, func(x string) bool { return x == id.String() }), append(v.Nodes, id)
		for _, f := range w.ViewOf(id).Fields {
			if len(f.Text) > 1 && strings.Contains(text, f.Text) {
				v.Fields = append(v.Fields, sim.Place{Node: id, Field: f.Name})
			}
		}
	}
	if repeated := sent.about(ids); repeated != "" {
		v.Detail += "; " + repeated
	}
	return v
}
