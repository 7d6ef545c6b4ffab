package analysis

import (
	"cmp"

	"distsim/faults"
	"distsim/internal/check/witness"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// seedsOf says how seeds generate runs like a failed one, and names its own.
func seedsOf(s reduce.Subject, failed *run.Result) *faults.Seeds {
	if e := failed.Plan.Expect; e != nil && e.Seeds != nil { // it has been shrunk before, or its test knows its recipe
		seeds := *e.Seeds
		seeds.Near = faults.Near{}
		return &seeds
	}
	seeds := &faults.Seeds{Failed: []uint64{failed.Plan.Seed}}
	if s.Sizes != nil {
		seeds.Params = failed.Plan.Params
	}
	return seeds
}

// measure fills in the plan's Expect: how many perturbed plans and seeds fail and, if those are too few, how many reseeded runs.
func (a *analyzer) measure(s reduce.Subject, stop func() bool) {
	plan, property, costly := a.Plan, a.o.Property, a.Small.Cost().Costly
	s = judgedAsInACheck(untilViolated(s, a.Small, property), a.Small)
	if costly {
		s, stop = metered(s, cmp.Or(a.o.Budget.Later, costlyBaseline), a.Small.Work(), stop)
	}
	bounds, e := certify.Options{Stop: stop}, plan.Expect
	examined, records := certify.Examined(s)
	e.Near = certify.Measure(examined, plan, property, bounds)
	hasNoRecipe := e.Seeds != nil && e.Seeds.Every == 0
	if costly && hasNoRecipe && (certify.Enough(e.Near) > 0 || stop()) {
		e.Seeds = nil // a check searches some anyway
	}
	e.Seeds = certify.MeasureSeeds(examined, plan, property, bounds)
	all, passing := records()
	e.Idle = certify.MeasureIdle(a.subject, plan, a.Small)
	e.Tested = witness.Tested(all, passing, property)
	if e.Near.Of > 0 && !certify.Suffices(e) && !costly {
		e.Futures = certify.MeasureFutures(s, plan, property, bounds)
	}
}

// costlyBaseline is the default work for the baseline of a costly failure.
const costlyBaseline = 12_000_000

// metered is a subject whose runs count against a budget, and a Stop that also reports when that has no room for one that costs each.
func metered(s reduce.Subject, budget, each uint64, stop func() bool) (reduce.Subject, func() bool) {
	spent, inner := uint64(0), s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := inner(plan, o)
		if err == nil {
			spent += r.Work()
		}
		return r, err
	}
	return s, func() bool { return spent+each > budget || stop() }
}
