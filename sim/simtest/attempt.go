package simtest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/hunt"
	"distsim/internal/plan/down"
	"distsim/internal/report/cause"
	"distsim/internal/resources/overrun"
	"distsim/internal/run"
)

// attempt is a plan to run for a job, and what to say of it beside the report.
type attempt struct {
	job      hunt.Job
	plan     faults.Plan
	parallel bool                  // other runs are made at the same time
	whole    bool                  // tell the whole story, with a transcript
	tell     func(*Outcome) string // of a failure: how to repeat it; nil: it is saved and shrunk
	blame    func(error) error     // gives an error its place in the plan's file; nil: there is none
}

// try runs a plan as all that a subtest does, and reports a failure. It returns the outcome if the run has passed.
func (r *runner) try(t testing.TB, a attempt) (passed *Outcome) {
	t.Helper()
	o, standing, err := r.judge(t, a)
	if err != nil && a.blame != nil {
		err = a.blame(err)
	}
	switch {
	case err != nil:
		fatalf(t, "simtest: %v", err)
	case standing == hunt.IsPassed:
		return o
	case standing == hunt.IsKnown:
		logf(t, "fails with a known cause: %s", o.symptoms()[0].Narrow)
	case standing == hunt.IsUndecided:
		logf(t, "is counted as undecided: %v", o.Findings[0])
	case standing == hunt.IsCounted:
		t.Skip(printable("fails, and is counted under its cause: %s", o.fresh[0]))
	default:
		r.report(t, o, a)
	}
	return nil
}

// judge runs a plan, records it if it fails, and enters it in the hunt. The outcome is nil if the test has skipped the run,
// or a worker has passed it.
func (r *runner) judge(t testing.TB, a attempt) (*Outcome, hunt.Standing, error) {
	if r.adopt(a) {
		return nil, hunt.IsPassed, nil
	}
	tr, err := r.firstRun(t, a)
	if err != nil {
		t.Helper()
		r.skipUnsupported(t, err)
	}
	isSeed := a.job.Kind == hunt.Seeds
	if err == errSkipped {
		if isSeed {
			r.seen.skip()
		} else if a.whole {
			say(t, fmt.Sprintf("simtest: %s was skipped, so nothing was checked\n", t.Name()))
		}
		return nil, hunt.IsPassed, nil
	}
	if err != nil {
		r.erred.Store(true)
		return nil, hunt.IsPassed, err
	}
	o := tr.outcome()
	if o == nil { // the test has ended itself before its world was complete
		t.FailNow()
	}
	drawnList := isSeed && a.plan.Faults != nil && r.cfg.input == nil
	if drawnList && !o.asserted && errors.Is(o.Result.OutsideModel, down.ErrTooMany) { // its generator could not know
		return nil, hunt.IsPassed, nil
	}
	if isSeed {
		if !o.Failed() {
			r.noteSample(a, o.Result)
		}
		r.examine(t, o.Result, a, r.placeOf(a))
		r.seen.enter(o)
		r.ballast.after(r.started.Load())
	}
	if o.Failed() && !(isSeed && r.onlyCounts(o)) {
		since := overrun.Stopwatch()
		tr.again = r.listening(t, tr.again)
		record := func() { o = r.chooseFailure(o.recorded(tr), tr, a) }
		if failed, _ := r.failsTest(t, a, func() bool { return apart(record) }); failed {
			o.troubled, o.asserted = true, true
		}
		o.since = since
	}
	return o, r.enter(o, a, false), nil
}

// onlyCounts reports whether a failed seed needs no second run with records. With guests that run and its stories can cost
// more than the search, so they are left to the report of its cause. A known cause of an older name may need them, though.
func (r *runner) onlyCounts(o *Outcome) bool {
	if hunt.OutOfBudget(o.Result) && !o.Result.Verdict().Broken() {
		return true
	}
	if !o.Result.Cost().Costly || len(o.Result.Further) > 0 || o.endsSweep() || o.tooLong() {
		return false
	}
	if len(r.hunt.Known) > 0 && cause.NeedsStories(o.Result) {
		return false
	}
	fresh := r.hunt.Fresh(o.symptoms())
	return len(fresh) == 0 || r.hunt.KeepGoing && fresh[0].Violated()
}

// firstRun executes a plan, and names its seed if that takes long.
func (r *runner) firstRun(t testing.TB, a attempt) (*trial, error) {
	opt := run.Options{Records: a.whole, Cells: r.control(a), Shortcuts: run.Shortcuts{Messages: r.watchesMessages}}
	opt.Shortcuts.NoNote = r.hunt.KeepGoing && a.job.Kind == hunt.Seeds // only the rerun of its cause is reported
	defer r.watchSeed(a.plan.Seed).Stop()
	return r.execute(t, a, opt)
}

// watchSeed names a seed if the timer is not stopped soon.
func (r *runner) watchSeed(seed uint64) *time.Timer {
	return r.slow.Watch(seed, 0, func(line string) { fmt.Print(printable("simtest: %s: %s\n", r.site.test, line)) })
}

// execute runs a plan. The trial may be nil after an error.
func (r *runner) execute(t testing.TB, a attempt, opt run.Options) (tr *trial, err error) {
	asserts := &assertions{}
	opt.Shortcuts.Test = asserts
	asserted, skipped := r.failsTest(t, a, func() bool {
		var exited evidence.Exited
		if tr, err = r.cfg.trial(a.plan, r.builder(t), opt); err == nil {
			tr.numbered = isNumbered(a.plan)
			r.tellOfControl()
			asserts.watch(t)
			if !a.parallel {
				asserts.watch(r.root)
			}
			exited, err = tr.Try()
		}
		return bool(exited)
	})
	if asserted && tr != nil { // its run is not repeated to record it, or the test would say everything twice
		tr.told, tr.asserted = true, true
		tr.Find(r.failedItself(t))
	}
	if asserts.failed && !asserted && err == nil && !tr.failed() {
		err = errUnconfirmed
	}
	if asserts.failed && testingFits() != nil {
		err = testingFits()
	}
	if skipped {
		err = errSkipped
	}
	return tr, err
}

var errSkipped = errors.New("the test has skipped a run that it made before")

// report fails the test with a failed run.
func (r *runner) report(t testing.TB, o *Outcome, a attempt) {
	t.Helper()
	var text string
	interrupts.hold()
	defer interrupts.release(func() { sayLast(t, text) })
	r.workers.rest()
	r.ballast.allocate() // a failure is followed by many runs
	r.looks.Add(o.Result)
	r.confirm(t, o, a)
	if !o.asserted {
		o.again = r.repeater(t)
	}
	if a.tell == nil {
		a.tell = func(o *Outcome) string { return r.withSmall(t, o, "") }
	}
	told := a.tell(o) // which may find out why it failed
	r.reported(o)
	told += r.knownNote(o)
	r.fitScreen(o, a, told)
	text = o.report(a.whole) + told
	errorf(t, "%s", text)
}
