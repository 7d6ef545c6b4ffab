package simtest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"

	"pgregory.net/rapid"
)

// search is the state of a test whose cases rapid generates.
type search struct {
	*runner
	order order
	world func(w *sim.World)

	// From the first failure on, rapid shrinks.
	broken  string              // what failed first, which shrinking holds on to
	outside bool                // its plan was outside the fault model
	failing *failure            // the latest case that broke it, which at the end is the smallest
	known   map[string]*failure // by the name of the case, as rapid asks again; nil: it passed
	hung    *failure            // its code goes on in the background, so there are no further runs
}

// failure is a case that has failed.
type failure struct {
	name      string
	plan      faults.Plan // that failed
	generated bool        // the plan leaves its faults to its seed
	text      string
	outcome   *Outcome // only of a hang, which cannot be repeated
	asserted  bool     // the run has passed, and an assertion of the test's own has not
}

// newSearch must be called on the test's own goroutine.
func newSearch(t testing.TB, cfg Config, build func(w *sim.World)) *search {
	t.Helper()
	o, err := environment(1)
	if err = firstError(err, cfg.check()); err != nil {
		fatalf(t, "simtest: %v", err)
	}
	r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { add(build, w) })
	r.shrink, r.breakAt = shrinkBudget(o), o.breakAt
	return &search{runner: r, order: o, world: r.builder(t), known: map[string]*failure{}}
}

// add lets build, if there is one, add to a world.
func add(build func(w *sim.World), w *sim.World) {
	if build != nil {
		build(w)
	}
}

// try fails t if find returns a failure. It asks once for each name.
func (h *search) try(t *rapid.T, name string, find func() *failure) {
	t.Helper()
	f, known := h.known[name]
	switch {
	case known:
	case h.hung != nil:
		t.Skip(notAfterHang)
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

const notAfterHang = "not run, because another plan hangs"

// run returns the failure of a plan, or nil. After the first, only the same property counts.
func (h *search) run(t T, plan faults.Plan) *failure {
	t.Helper()
	if h.hung != nil {
		return nil
	}
	tr, err := h.execute(plan)
	switch {
	case err != nil && h.broken != "": // shrinking has made a plan that does not fit
		return nil
	case err != nil:
		fatalf(t, "simtest: %v", err)
	}
	o := tr.outcome()
	if h.broken == "" {
		h.seen.enter(o)
		h.latest = plan
	}
	if !o.Failed() {
		return nil
	}
	f := &failure{plan: plan, generated: plan.Faults == nil, text: fmt.Sprintf("seed %d: %s", plan.Seed, o.Findings[0].head())}
	if o.hangsForGood() {
		f.outcome = o.recorded(tr)
		h.hung = f
	}
	if h.broken == "" {
		h.broken = o.Findings[0].kind()
		h.outside = o.Result.OutsideModel != nil
	}
	if o.Result.OutsideModel != nil && !h.outside { // correct code may fail there too
		return nil
	}
	if !slices.ContainsFunc(o.Findings, func(x Finding) bool { return x.kind() == h.broken }) {
		return nil
	}
	return f
}

// kind is the property with its verdict.
func (f Finding) kind() string { return f.Property + " " + f.Verdict.String() }

func (h *search) execute(plan faults.Plan) (*trial, error) {
	tr, err := h.cfg.trial(plan, h.world, run.Options{})
	if err == nil {
		err = tr.Run()
	}
	return tr, err
}

// reduced is a failure with a short list of explicit faults, as far as a budget and a limit of wall time allow.
func (h *search) reduced(t testing.TB, f *failure, budget, limit time.Duration) *failure {
	if f.outcome != nil || budget == 0 {
		return f
	}
	tr, err := h.execute(f.plan)
	if err != nil {
		return f
	}
	o := tr.outcome()
	i := slices.IndexFunc(o.Findings, func(x Finding) bool { return x.kind() == h.broken })
	if i < 0 {
		return f
	}
	end := time.Now().Add(limit)
	options := reduce.Options{Budget: work(budget), Stop: func() bool { return time.Now().After(end) }}
	small, err := triage.Run(h.subject(t), o.Result, triage.Options{Property: o.Findings[i].Property, Search: options})
	if err != nil {
		return f
	}
	return &failure{plan: small.Search.Plan, text: f.text}
}

// recorded runs a failure once more, with its records, and returns a note on it.
func (h *search) recorded(t T, f *failure) (o *Outcome, note string) {
	t.Helper()
	if f.outcome != nil {
		return f.outcome, fmt.Sprintf("not shrunk, because each run would hang: %#v\n", f.plan)
	}
	tr, err := h.execute(f.plan)
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	o = tr.outcome()
	if !o.Failed() {
		return o.unsteady("it passed, after " + f.text), ""
	}
	return o.recorded(tr), ""
}

// report fails t with what the smallest failure shows.
func (h *search) report(t *testing.T) {
	t.Helper()
	if h.failing.asserted {
		h.reportAssertion(t)
		return
	}
	outcome, note := h.recorded(t, h.failing)
	outcome.again = h.repeater(t)
	told := h.withSmall(t, outcome, note)
	errorf(t, "%s%s", outcome.Report(), told)
}
