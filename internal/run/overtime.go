package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/lookahead"
	"distsim/internal/guests"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// A liveness failure may only mean that the run was too short for the system's timers. So the run goes on before one is
// reported. Work that ends then was late and not lost. If it does not end, the run is taken back to where it failed.

// The limits of that, in virtual time and in work. Without guests, the work is a multiple of the run's.
const (
	overtime           = sim.Time(time.Hour)
	guestOvertimeWork  = 10_000_000
	handlerOvertimeMin = 100_000
	handlerOvertime    = 10
)

// Guests that poll make idle time expensive. They go on until the usual timers of up to a quarter of an hour have run
// out, and beyond that only while all the extra time has cost little.
const (
	usualTimers       = sim.Time(16 * time.Minute) // from the end of the faults
	cheapOvertimeWork = 3_000_000
)

// lateWork is something that is unfinished when its time is up.
type lateWork struct {
	violation *sim.Violation // to report; nil: a checker finds it in the history
	property  string         // of one that has been reported
	ends      string         // such as "the audit passes"
	ofRest    bool           // its time is that of the Rest, and not Quiet
	deadline  sim.Time

	resume func(until sim.Time) (ended bool)
	passes *bool // whether the run passes once it has ended; nil: it does
}

// overtimeState is the outcome of a run's work past the deadline.
type overtimeState struct {
	healed sim.Time  // when the recovery phase began
	missed *lateWork // has missed a deadline
	late   *Late

	looks   []lookahead.Look // ahead, so far
	checked sim.Time         // in the latest: when the work was last found unfinished before the run went on to a timer

	ofPromise    bool // a check of recovery waits, and goes beyond the usual timers only for a timer that is known
	auditFollows bool // a check of recovery is under way, after whose failure the run goes on
	unrecovered  bool // a check of recovery has failed, under the rule AuditAfterRecovery
	takenBack    bool // the nodes are in a later state than the history

	property, note string // for the failure; without a property, for those that checkers find
	lost           bool   // the note says that the work does not end

	within time.Duration // after the faults, if the work might still have ended after the extra time

	judged []checker.Result // after the latest audit
}

// Late counts the runs that pass although some work ended only after the time for it.
type Late struct {
	Runs int `json:"runs"`

	// Of the run in which it took longest.
	Seed    uint64 `json:"seed"`
	What    string `json:"what"`     // such as "the audit passes"
	AtNS    int64  `json:"at_ns"`    // when
	AfterNS int64  `json:"after_ns"` // how long after the faults had healed
}

func (l *Late) plus(other *Late) *Late {
	if l == nil || other == nil {
		return cmp.Or(l, other)
	}
	sum := *l
	if cmp.Or(cmp.Compare(other.AfterNS, l.AfterNS), cmp.Compare(l.Seed, other.Seed)) > 0 {
		sum = *other
	}
	sum.Runs = l.Runs + other.Runs
	return &sum
}

func (l *Late) lines(runs int, who advice.Audience) []string {
	if l == nil {
		return nil
	}
	after := time.Duration(l.AfterNS).Round(time.Second)
	text := fmt.Sprintf("%s only at %s, %v after the faults had healed", l.What, phrase.Seconds(sim.Time(l.AtNS)), after)
	if runs > 1 {
		text = fmt.Sprintf("%s had to go on; in seed %d, %s", english.Amount(l.Runs, "run"), l.Seed, text)
	}
	return []string{text + advice.SetRecovery.After("; ", who)}
}

// overdue reports the violation of work that is unfinished, unless there is no deadline and the work ends after all.
func (t *attempt) overdue(x lateWork) (ended bool) {
	w := t.world
	x.deadline = w.Now()
	if x.violation != nil {
		x.property = x.violation.Property
	}
	noDeadline := t.system.NoDeadline
	if x.ofRest {
		noDeadline = t.setup.Rest.NoDeadline
	}
	switch {
	case len(w.Violations()) > 0:
	case t.isHasty():
		t.batch.suspect = true
	case !noDeadline:
		t.overtime.missed = &x
	case t.goOn(x):
		return len(w.Violations()) == 0
	}
	if x.violation != nil {
		w.Report(*x.violation)
	}
	return false
}

// goOn gives work more time. It reports whether the run keeps that: the work has ended, or something else has happened.
func (t *attempt) goOn(x lateWork) (kept bool) {
	w, o := t.world, &t.overtime
	from := w.Now()
	ended, until := t.extraTime(x.resume)
	switch {
	case len(w.Violations()) > 0 || t.cut != nil && w.Now() == until && !o.auditFollows:
		return true
	case !ended:
		o.property, o.lost = x.property, true
		o.note = "that is still so if the run goes on until " + phrase.Seconds(until)
		limited := until < from+overtime
		if limited || slices.ContainsFunc(w.Internals().Guests(), mayActLater) {
			o.within = time.Duration(until - o.healed)
		}
		if limited && !t.overtime.ofPromise {
			o.note += ", where its limit of work ends it" + advice.LengthenRecovery.After("; ", t.settings.Audience)
		}
	case x.passes == nil || *x.passes:
		o.late = &Late{Runs: 1, Seed: t.plan.Seed, What: x.ends, AtNS: int64(until), AfterNS: int64(until - o.healed)}
	}
	return ended
}

// extraTime runs on, and returns whether the work has ended, and how far that was.
func (t *attempt) extraTime(resume func(until sim.Time) bool) (ended bool, until sim.Time) {
	if t.overtime.auditFollows {
		return t.runOn(resume), t.world.Now()
	}
	if late := &t.guard.Account().Late; late.Used { // by a released plan, whose failure is repeated with exact timers
		late.Since = time.Duration(t.world.Now())
	}
	ended, until = t.lookAhead(true, resume)
	if !t.overtime.takenBack {
		t.checks.EndLateTimers(t.world.Now())
	}
	return ended, until
}

// runOn is lookAhead for a run that must be able to continue. It keeps the extra time, and checks the limit of work only
// between growing steps.
func (t *attempt) runOn(resume func(until sim.Time) bool) (ended bool) {
	w, g := t.world, &t.guard
	from, limit := w.Now(), t.Work()+t.overtimeWork()
	end := max(t.overtime.healed+usualTimers, from+usualTimers/2)
	end = max(end, t.afterTimers(end, from+overtime))
	g.backsOff, g.overtimeFrom = true, from
	for !ended && w.Now() < end && t.Work() < limit && len(w.Violations()) == 0 && w.RunUntil(w.Now()) {
		ended = resume(min(w.Now()+max(w.Now()-from, startsPatience), end))
	}
	g.backsOff, g.Account().Backoff = false, 0
	t.result.WentOn = t.result.WentOn || ended
	t.overtime.looks = append(t.overtime.looks, lookahead.Look{Until: w.Now()})
	return ended
}

func mayActLater(m *guests.Machine) bool { return sim.NodeID(m.ID).IsServer() && m.HasTimer }

// lookPastDeadline finds out whether work that has missed its deadline ends later, for the report of the failure.
func (t *attempt) lookPastDeadline() {
	o := &t.overtime
	x := o.missed
	searching := t.opt.Property != "" || t.opt.Brief || t.opt.Chooser != nil || t.opt.Shortcuts.NoNote
	if x == nil || searching || t.guard.limited || !t.unexpected(x.property) || len(t.programs) > 0 && t.failsAnyway() {
		return
	}
	t.guard.pulse.enter(running)
	ended, until := t.lookAhead(false, x.resume)
	if !ended || x.passes != nil && !*x.passes {
		return
	}
	o.property, o.lost = x.property, false
	o.note = fmt.Sprintf("it is late, not lost: the time was up at %s, and if the run goes on, %s at %s",
		phrase.Seconds(x.deadline), x.ends, phrase.Seconds(until))
	switch {
	case x.ofRest:
		o.note += inParentheses(advice.RestSetsTime.For(t.settings.Audience))
	case x.property != faults.ProgressProperty:
		o.note += inParentheses(advice.RecoverySetsTime.For(t.settings.Audience))
	}
}

// failsAnyway reports whether the run has an unexpected violation that no more time would repair.
func (t *attempt) failsAnyway() bool {
	ofWorld := func(v sim.Violation) bool { return !v.Stalled && t.unexpected(v.Property) }
	ofHistory := func(f Finding) bool { return f.Verdict == checker.Violated && t.unexpected(f.Property) }
	return slices.ContainsFunc(t.world.Violations(), ofWorld) || slices.ContainsFunc(t.result.Findings, ofHistory)
}

func inParentheses(remark string) string {
	if remark == "" {
		return ""
	}
	return " (" + remark + ")"
}

// unexpected reports whether the violation of a property fails the run. "" stands for those that checkers find.
func (t *attempt) unexpected(property string) bool {
	if property != "" {
		return Promised(t.system.Declared, property) == Holds
	}
	for _, f := range t.result.Findings {
		if f.Verdict == checker.Stalled && t.unexpected(f.Property) {
			return true
		}
	}
	return false
}

// lookAhead runs on within the limits, and returns how far that was. Unless mayKeep is set and the work has ended or a
// property is violated, the run is then taken back, and is over.
func (t *attempt) lookAhead(mayKeep bool, resume func(until sim.Time) bool) (ended bool, until sim.Time) {
	w, g := t.world, &t.guard
	t.snapshot()
	g.work, g.overtimeFrom = g.workOf(w)+t.overtimeWork(), w.Now()
	g.backsOff = true
	kept := false
	w.Lookahead(func() (keep bool) {
		known := len(w.Violations())
		if n, first := len(t.overtime.looks), t.opt.Repeats; first != nil && n < len(first.Looks) && first.Looks[n].InVain {
			until = first.Looks[n].Until
			t.overtime.judged = first.Looks[n].Judged
			return false
		}
		t.overtime.checked = 0
		w.Guard(func() { ended = t.resumeWithinLimits(resume) })
		until = w.Now()
		violated := len(w.Violations()) > known
		ended = ended && !violated && g.workOf(w) < g.work
		atLastEvent := t.cut != nil && !t.cut.whole && w.Events() >= t.cut.events
		kept = mayKeep && (ended || violated || atLastEvent)
		if exhausted := g.workOf(w) >= g.work; exhausted && !kept && t.overtime.checked != 0 {
			until = t.overtime.checked
		}
		return kept
	})
	g.work, g.backsOff, g.Account().Backoff = 0, false, 0
	t.result.WentOn = t.result.WentOn || kept
	t.overtime.takenBack = t.overtime.takenBack || !kept
	t.overtime.looks = append(t.overtime.looks, lookahead.Look{InVain: !ended && !kept, Until: until, Judged: t.overtime.judged})
	return ended, until
}

// resumeWithinLimits chooses for how long to go on. It estimates that time beforehand, so that the work is checked once more at its end.
func (t *attempt) resumeWithinLimits(resume func(until sim.Time) bool) (ended bool) {
	w, g := t.world, &t.guard
	from, before, known := w.Now(), g.workOf(w), len(w.Violations())
	if !w.Internals().Cost().Costly {
		return resume(from + overtime)
	}
	least := max(t.overtime.healed+usualTimers, from+usualTimers/2)
	timers := t.afterTimers(least, from+overtime)
	if resume(least) {
		return true
	}
	reached := func(until sim.Time) bool { return w.Now() >= until && len(w.Violations()) == known }
	if !reached(least) || g.Account().Late.Since != 0 {
		return false
	}
	spent := max(g.workOf(w)-before, 1)
	perWork := (w.Now() - from) / sim.Time(spent)
	horizon := from + timeFor(g.work-before, perWork)
	if timers > horizon {
		timers = 0
	}
	timers = max(timers, t.afterTimers(least+sim.Time(guestSettle), horizon)) // earlier ones are those of polls
	if spent < cheapOvertimeWork && !t.overtime.ofPromise {
		least = from + timeFor(cheapOvertimeWork, perWork)
		if resume(least) {
			return true
		}
	}
	if !reached(least) || timers <= w.Now() {
		return false
	}
	t.overtime.checked = w.Now()
	return resume(timers)
}

// timeFor is how much of the extra time some work pays for.
func timeFor(work uint64, perWork sim.Time) sim.Time {
	if perWork > overtime/sim.Time(work) {
		return overtime
	}
	return perWork * sim.Time(work)
}

// afterTimers is when the timers that servers have now set between two instants have done their work; 0 without any.
func (t *attempt) afterTimers(from, limit sim.Time) (end sim.Time) {
	w := t.world
	for _, m := range w.Internals().Guests() {
		server, ok := w.Node(sim.NodeID(m.ID)).(guests.Inspected)
		if !ok || !mayActLater(m) {
			continue
		}
		if due := sim.Time(server.LastTimer(time.Duration(limit))); due > from {
			end = max(end, due+sim.Time(guestSettle))
		}
	}
	return min(end, limit)
}

func (t *attempt) overtimeWork() uint64 {
	sofar := t.guard.workOf(t.world)
	switch {
	case t.opt.Brief:
		return sofar/2 + 1
	case t.world.Internals().Cost().Costly:
		return max(guestOvertimeWork, sofar)
	}
	return max(handlerOvertimeMin, handlerOvertime*sofar)
}

// annotate adds what has come of late work to the finding about it.
func (o *overtimeState) annotate(findings []Finding) {
	for i := range findings {
		if f := &findings[i]; f.Verdict == checker.Stalled && (o.property == "" || o.property == f.Property) {
			f.Evidence.Note, f.Evidence.Within = o.noteOn(f), o.within
			f.Detail = f.Evidence.WithNote(f.Detail)
		} else if f.Verdict == checker.Stalled && o.unrecovered {
			f.Evidence.Within = o.within
		}
	}
}

// noteOn claims nothing of a finding if the checker has named only other operations in the end.
func (o *overtimeState) noteOn(f *Finding) string {
	if !o.lost {
		return o.note
	}
	last := o.looks[len(o.looks)-1]
	note := o.note
	for _, r := range last.Judged {
		switch {
		case r.Property != f.Property || r.Verdict != checker.Stalled:
		case culprit(r.Ops) == culprit(f.Ops):
			return o.note
		default:
			note = "that may only be late: if the run goes on until " + phrase.Seconds(last.Until) + ", the finding is another: " + r.Detail
		}
	}
	return note
}

// culprit is the first of some operations that is not the audit's.
func culprit(ops []history.Op) (id history.ID) {
	if i := slices.IndexFunc(ops, func(op history.Op) bool { return !op.Audit }); i >= 0 {
		id = ops[i].ID
	}
	return id
}
