package simtest

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/run/triage"
)

// Check is a property-based test: rapid generates plans (see [Plans]), and each runs in a new world. A
// failing plan is shrunk, keeping the violated property, and reported like a failing seed of [Run]. It
// is saved in testdata/sim/<Test>, and runs first until it passes.
//
// The flag -rapid.checks sets the number of plans, and -rapid.seed which ones; without it, every go
// test generates different plans. SIM_SEED, SIM_SEEDS and the limits of time are ignored; SIM_PLAN applies.
// build may run many times, and must not reuse state between calls.
//
// A plan lists all faults before its run, so Check and [Fuzz] accept [Standard] but cannot play its scenes.
// They do best with a model of few kinds.
func Check(t *testing.T, cfg Config, build func(w *sim.World)) {
	t.Helper()
	cfg.byRapid = true
	o, err := environment(1)
	var space Config
	if err == nil {
		space, err = cfg.space(build)
	}
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { add(build, w) })
	r.shrink, r.breakAt = o.shrink, o.breakAt
	if r.served(t) {
		return
	}
	if o.plan != "" {
		r.replay(t, o.plan)
		return
	}
	if !r.saved(t) {
		return
	}
	h := newHunt(cfg, space, build)
	t.Run("plans", func(t *testing.T) { // apart, for rapid ends the test that it fails
		t.Helper()
		rapid.Check(t, h.property)
	})
	if h.failing != nil {
		h.report(t, r)
		return
	}
	h.seen.fail(t, h.seen.sweep(cfg.Judge), "the plans")
	verdict := "PASS, no violations in"
	if t.Failed() {
		verdict = "FAIL (see above) after"
	}
	say(t, fmt.Sprintf("simtest: %s: %s %s\n%s", t.Name(), verdict, count(h.seen.coverage.Runs, "plan"), h.seen.covered(cfg)))
}

// search is a property over plans: none of them fails.
type search struct {
	cfg     Config
	model   faults.Model // that plans are drawn from
	build   func(w *sim.World)
	plans   *rapid.Generator[faults.Plan]
	seen    *sightings
	known   map[string]*verdict // by plan: rapid asks again, and so do plans that came out alike
	broken  string              // what failed first: shrinking holds on to it
	first   *faults.Plan        // the plan that showed it
	failing *faults.Plan        // the last plan that broke it, which at the end is the smallest
	hung    *hung
}

// hung is the run that ended a hunt, because code under test did not return: it goes on in the
// background, and each further run would take as long to be given up.
type hung struct {
	outcome *Outcome // nil: none has hung
	plan    string
	verdict *verdict
}

// verdict is what a run came to.
type verdict struct {
	broken []string // the properties that do not hold, and how
	text   string
	err    error // the plan does not fit the world
}

// newHunt draws plans from a space (see Config.space).
func newHunt(cfg, space Config, build func(w *sim.World)) *search {
	return &search{cfg: cfg.complete(), model: space.Faults, build: build, plans: plansOf(space, space.Faults.Servers), known: map[string]*verdict{}, seen: &sightings{}, hung: &hung{}}
}

// add lets build, if there is one, add to a world.
func add(build func(w *sim.World), w *sim.World) {
	if build != nil {
		build(w)
	}
}

// property fails if the plan that t draws does.
func (h *search) property(t *rapid.T) {
	t.Helper()
	plan := h.plans.Draw(t, "plan")
	if h.hung.outcome != nil && h.hung.plan != plan.GoString() {
		t.Skip("not run, because another plan hangs")
	}
	v := h.judge(plan)
	if v.err != nil {
		fatalf(t, "simtest: %v", v.err)
	}
	if h.broken == "" && len(v.broken) > 0 {
		h.broken, h.first = v.broken[0], &plan
	}
	if !h.fails(plan) {
		return
	}
	h.failing = &plan
	fatalf(t, "%s", v.text)
}

// judge runs a plan, unless it has been run: a run is a function of its plan.
func (h *search) judge(plan faults.Plan) *verdict {
	name := plan.GoString()
	if v := h.known[name]; v != nil {
		return v
	}
	if h.hung.plan == name {
		return h.hung.verdict
	}
	v := &verdict{}
	h.known[name] = v
	tr, err := h.run(plan)
	if v.err = err; err != nil {
		return v
	}
	outcome := tr.outcome()
	h.seen.enter(outcome)
	for _, f := range outcome.Findings {
		v.broken = append(v.broken, f.Property+" "+f.Verdict.String())
	}
	if outcome.Failed() {
		v.text = fmt.Sprintf("seed %d: %s", plan.Seed, outcome.Findings[0].head())
		if outcome.hangsForGood() {
			*h.hung = hung{outcome.recorded(tr), name, v}
		}
	}
	return v
}

// run runs a plan.
func (h *search) run(plan faults.Plan) (*trial, error) {
	tr, err := h.cfg.trial(plan, h.build, run.Options{})
	if err == nil {
		err = tr.Run()
	}
	return tr, err
}

// fails reports whether a plan breaks what failed first.
func (h *search) fails(plan faults.Plan) bool {
	return slices.Contains(h.judge(plan).broken, h.broken)
}

// smallest is the plan that rapid ended with, unless delta debugging leaves fewer
// faults of it or of the one that was found first: making a fault milder
// may make another superfluous, and a smaller seed may need another.
func (h *search) smallest() faults.Plan {
	bounds := h.cfg.bounds(h.model)
	return triage.FewestFaults([]faults.Plan{*h.failing, *h.first}, &h.model, func(p faults.Plan) bool {
		return bounds.Check(p.Faults, h.first.Faults) == nil && h.fails(p)
	})
}

// report fails t with what the smallest failing plan shows.
func (h *search) report(t *testing.T, r *runner) {
	t.Helper()
	how, outcome, err := h.explain()
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	told := r.withSmall(t, outcome, how)
	errorf(t, "%s%s", outcome.Report(), told)
}

// explain runs the smallest failing plan once more, with records, and says how it was found. One that
// hangs is told as it is.
func (h *search) explain() (how string, o *Outcome, err error) {
	if o := h.hung.outcome; o != nil {
		return fmt.Sprintf("not shrunk, because each run would hang: %#v\n", *h.failing), o, nil
	}
	plan := h.smallest()
	tr, err := h.run(plan)
	if err != nil {
		return "", nil, err
	}
	o = tr.outcome().recorded(tr)
	how = fmt.Sprintf("%s: %#v\n", reduction(len(h.first.Faults), len(plan.Faults), len(h.known)), plan)
	return how, o, nil
}

// reduction says in words what became of how many faults.
func reduction(from, to, runs int) string {
	switch {
	case from == 0:
		return fmt.Sprintf("rapid found it with no faults (%s)", count(runs, "run"))
	case from == to:
		return fmt.Sprintf("rapid found it with %s and could remove none (%s)", count(from, "fault"), count(runs, "run"))
	}
	return fmt.Sprintf("rapid's plan was shrunk from %s to %d (%s)", count(from, "fault"), to, count(runs, "run"))
}
