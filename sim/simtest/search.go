package simtest

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// search is the state of a test whose cases rapid generates.
type search struct {
	*runner
	t testing.TB // the subtest that makes the runs

	// From the first failure on, rapid shrinks.
	broken  string              // what failed first, which shrinking holds on to
	anomaly string              // that a user's checker has given it
	outside bool                // its plan was outside the fault model
	failing *failure            // the latest case that broke it, which at the end is the smallest
	known   map[string]*failure // by the name of the case, as rapid asks again; nil: it passed
	final   *failure            // it cannot be repeated, as it hangs or has failed the test, so there are no further runs

	// The first failure, if rapid has drawn more than its seed.
	provisional string // the file that has its plan until it is reported
	secured     bool   // Ctrl-C waits for its report

	aborted  error // see abortOn
	violated bool  // the latest run has a violation, if only a known one
}

// failure is a case that has failed.
type failure struct {
	name      string
	plan      faults.Plan // that failed
	generated bool        // the plan leaves its faults to its seed
	text      string
	outcome   *Outcome // only of a final one
	bits      []uint64 // from which rapid has drawn it; only if the actions of a state machine have failed an assertion
}

// newSearch must be called on the test's own goroutine.
func newSearch(t testing.TB, cfg Config, build func(w *sim.World)) *search {
	t.Helper()
	must(t, rapidFits())
	r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { add(build, w) })
	r.order.shrink, r.sample = shrinkBudget(r.order), true
	return &search{runner: r, t: t, known: map[string]*failure{}}
}

// add lets build, if there is one, add to a world.
func add(build func(w *sim.World), w *sim.World) {
	if build != nil {
		build(w)
	}
}

// tryCase fails t if find returns a failure. It asks once for each name.
func (h *search) tryCase(t *rapid.T, name string, find func() *failure) {
	t.Helper()
	f, known := h.known[name]
	switch {
	case known:
	case h.final != nil:
		t.Skip(h.whyNotRun())
	case h.secured && interrupts.came(), h.inputBudget.isSpent():
	default:
		f = find()
	}
	if h.broken != "" {
		h.known[name] = f
	}
	if f != nil {
		f.name = name
		h.failing = f
		fatalf(t, "%s", f.text)
	}
}

func (h *search) whyNotRun() string {
	if h.final.outcome.hangsForGood() {
		return "not run, because another plan hangs"
	}
	return "not run, because another plan has ended the test"
}

// run returns the failure of a plan, or nil. Until the first one, plans count as the seeds of the hunt.
func (h *search) run(t T, plan faults.Plan) *failure {
	t.Helper()
	h.violated = false
	switch {
	case h.final != nil, h.secured && interrupts.came(), h.inputBudget.isSpent():
		return nil
	case h.broken != "" || h.failing != nil:
		return h.runSmaller(plan)
	}
	h.started.Add(1)
	h.latest = plan
	o, standing, err := h.judge(h.t, attempt{job: hunt.Job{Kind: hunt.Seeds}, plan: plan})
	if err != nil && h.draw != nil && h.cfg.input == nil {
		h.abortOn(fmt.Errorf("%w (seed %d)", err, plan.Seed))
	}
	must(t, err)
	h.violated = standing != hunt.IsPassed && standing != hunt.IsUndecided
	if standing != hunt.IsReported {
		return nil
	}
	h.broken, h.outside = o.Findings[0].kind(), o.Result.OutsideModel != nil
	h.anomaly = ownAnomaly(o, h.broken)
	h.limitInput(o.Result)
	f := h.failureOf(plan, o)
	if h.draw != nil && h.final == nil && (h.cfg.input != nil || !f.generated) {
		h.secure(o)
	}
	return f
}

// secure keeps the first failure from being lost while rapid shrinks it.
func (h *search) secure(o *Outcome) {
	interrupts.hold()
	h.secured = true
	plan := h.planOf(o)
	file := h.site.fileFor(plan)
	if !exists(file) {
		if _, err := h.site.keep(plan); err != nil {
			return
		}
		h.provisional = file
	}
	h.sayAtOnce(h.t, o, file)
}

// dropProvisional comes just before the plan is saved that rapid has arrived at.
func (h *search) dropProvisional() {
	if h.provisional != "" {
		os.Remove(h.provisional)
		h.provisional = ""
	}
}

// ownAnomaly is the one that a user's checker has given to a kind of finding, or "".
func ownAnomaly(o *Outcome, kind string) string {
	for _, f := range o.Result.Findings {
		if (Finding{Property: f.Property, Verdict: f.Verdict}).kind() == kind {
			return f.Evidence.OwnAnomaly
		}
	}
	return ""
}

func (h *search) failureOf(plan faults.Plan, o *Outcome) *failure {
	f := &failure{plan: plan, generated: plan.Faults == nil, text: fmt.Sprintf("seed %d: %s", plan.Seed, o.Findings[0].head())}
	if o.endsSweep() || o.troubled {
		f.outcome, h.final = o, f
	}
	return f
}

// runSmaller is run while rapid shrinks. Only the property of the first failure counts, with a cause that is not known.
func (h *search) runSmaller(plan faults.Plan) *failure {
	tr, err := h.execute(h.t, attempt{plan: plan}, run.Options{})
	if err != nil { // shrinking has made a plan that does not fit
		return nil
	}
	o := tr.outcome()
	if o != nil {
		h.inputBudget.spend(o.Result)
	}
	if o == nil || !o.Failed() {
		return nil
	}
	h.violated = true
	if o.hangsForGood() {
		o = o.recorded(tr)
	}
	f := h.failureOf(plan, o)
	outside := o.Result.OutsideModel != nil && !h.outside // correct code may fail there too
	if _, same := h.symptomIn(o); outside || !same || ownAnomaly(o, h.broken) != h.anomaly {
		return nil
	}
	return f
}

// symptomIn returns the symptom of a run that rapid is shrinking.
func (h *search) symptomIn(o *Outcome) (_ hunt.Symptom, found bool) {
	for _, s := range h.hunt.Fresh(o.symptoms()) {
		if slices.ContainsFunc(o.Findings, func(f Finding) bool { return f.Property == s.Property && f.kind() == h.broken }) {
			return s, true
		}
	}
	return hunt.Symptom{}, false
}

// kind is the property with its verdict.
func (f Finding) kind() string { return f.Property + " " + f.Verdict.String() }

// reduced is a failure with a short list of explicit faults, as far as a budget and a limit of wall time allow.
// It pins no schedule, which would not fit a smaller input.
func (h *search) reduced(t testing.TB, f *failure, budget, limit time.Duration) *failure {
	if f.outcome != nil || budget == 0 {
		return f
	}
	apart(func() {
		failed, err := h.candidate(t, f.plan, run.Options{})
		if err != nil {
			return
		}
		s, found := h.symptomIn(outcomeOf(failed, h.cfg.System == nil))
		if !found {
			return
		}
		end := time.Now().Add(limit)
		stop := func() bool { return interrupts.came() || time.Now().After(end) }
		o := analysis.Options{
			Property: s.Property, NoneKnown: !h.hunt.MustKeep(), Shrink: analysis.FewFaults, Search: reduce.Options{Stop: stop},
			Budget: analysis.Budget{Search: work(budget), Guarded: true},
		}
		if h.hunt.MustKeep() {
			o.Cause = s.Narrow
		}
		small, err := analysis.Run(h.subject(t), failed, o)
		if err != nil {
			return
		}
		f = &failure{plan: small.Search.Plan, text: f.text}
		if small.Overrun != "" {
			logf(t, "simtest: the removal of faults was cut short: %s", small.Overrun)
		}
	})
	return f
}

// reportFailure runs a failure once more, with its records, and fails t. tell saves it, and returns the footer with a note.
func (h *search) reportFailure(t *testing.T, f *failure, tell func(o *Outcome, note string) string) {
	t.Helper()
	a, note := attempt{job: hunt.Job{Kind: hunt.Rerun}, plan: f.plan}, ""
	a.tell = func(o *Outcome) string { return tell(o, note) }
	if f.bits != nil {
		a.plan = withDraws(f.plan, h.cfg.input.forAnySteps(f.plan.Seed, f.bits))
	}
	if f.outcome != nil && f.outcome.hangsForGood() {
		note = fmt.Sprintf("not shrunk, because each run would hang: %#v\n", f.plan)
	}
	if f.outcome != nil {
		h.report(t, f.outcome, a)
	} else if passed := h.try(t, a); passed != nil {
		h.report(t, passed.unsteady("it passed, after "+f.text), a)
	}
}
