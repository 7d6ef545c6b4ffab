package analysis

import (
	"cmp"
	"time"

	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/report/cause"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Run analyzes a failed run. It returns [reduce.ErrHangs] for a run that it should shrink but that hangs, and [shrink.ErrHolds]
// if the failure does not reproduce. If the counterexample runs but cannot be explained, it returns that with the error.
func Run(s reduce.Subject, failed *run.Result, o Options) (*Failure, error) {
	a := newAnalyzer(s, failed, o)
	if err := a.shrink(); err != nil {
		return nil, err
	}
	plan := failed.Plan
	if a.Replaced {
		plan = a.Search.Plan
	}
	stop := a.o.Budget.forExplaining()
	measures := o.Certify && (a.Replaced || o.Shrink == AsItIs) && !stop.now()
	overrun, err := a.explain(plan, stop)
	if a.Small == nil {
		return nil, err
	}
	if a.Replaced && a.Search.Size() != a.Search.Before && !stop.now() {
		a.Search.Another = a.Search.Another || cause.StallsOtherwise(a.subject, a.failed, a.Small, o.Property)
	}
	if err != nil {
		return &a.Failure, err
	}
	if o.Explain {
		a.rank(overrun, stop())
	}
	if measures {
		a.certify(plan)
	}
	return &a.Failure, nil
}

// An analyzer fills in a Failure, step by step.
type analyzer struct {
	Failure
	o       Options
	subject reduce.Subject
	failed  *run.Result
}

func newAnalyzer(s reduce.Subject, failed *run.Result, o Options) *analyzer {
	if failed.Cost().Costly {
		if o.Paced != nil {
			s = timed(s, time.Now, o.Paced)
		}
		// If the failure needs extra time, every candidate of a search is a plain run, and none is repeated.
		s = remembering(s, func() bool { return !failed.WentOn || o.Budget.Stop.now() })
	}
	if o.Cause == "" && failed.Evidence().Causes {
		o.Cause = cause.First(failed, o.Property)
		if o.NoneKnown {
			o.Cause = cause.WithoutGuess(failed, o.Property)
		}
	}
	if o.Cause != "" {
		s, failed = cause.Leading(s, o.Cause), cause.Lead(failed, o.Cause)
	}
	return &analyzer{o: o, subject: s, failed: failed}
}

// shrink searches for a smaller run, and decides whether the later steps take it.
func (a *analyzer) shrink() (err error) {
	if a.o.Shrink == AsItIs {
		return nil
	}
	late := a.o.Budget.Time.searchOver()
	var why string // the latest search was stopped
	search := func(o reduce.Options) (found shrink.Found, err error) {
		found, why, err = a.search(o, a.o.Budget.until(late))
		return found, err
	}
	if a.o.AroundSearch != nil {
		a.Search, err = a.o.AroundSearch(search)
	} else {
		a.Search, err = search(a.o.Search)
	}
	if err != nil {
		return err
	}
	found := &a.Search
	if reduce.IsPlain(found.Plan) && late() { // only its polishing has ended early
		found.Stopped, found.CutShort = false, false
	}
	a.Unfinished.Search(*found, why)
	// Of a costly run, only a change of size is worth a second report.
	calmer := found.Plan.Calm != a.failed.Plan.Calm && !a.failed.Cost().Costly
	a.Replaced = !a.o.OnlyIfSmaller || found.Size() != found.Before || calmer
	return nil
}

// search is one search for a smaller run. If that is stopped, it says why.
func (a *analyzer) search(o reduce.Options, stop Stop) (found shrink.Found, why string, err error) {
	s, failed, budget := a.subject, a.failed, a.o.Budget
	if a.o.Cause != "" {
		s, failed = cause.Only(s, failed, a.o.Property, a.o.Cause)
	}
	parts := time.Duration(1)
	if a.o.Shrink == FewFaults { // a caller may search like this for each of many inputs
		parts = laterSteps
	}
	g, own := budget.guard(failed, parts), o.Stop
	o.Workers = withCause(o.Workers, a.o.Cause)
	if g.watch != nil {
		o.Overran = g.watch.End
	}
	o.Budget, o.Effort, o.Enough = budget.Search, budget.Effort, budget.Time.after(budget.Time.share(forPolishing))
	o.Stop = g.stop(func() bool { return own != nil && own() || stop.now() })
	s = searched(g.subject(s))
	if a.o.Shrink == FewFaults {
		found, err = reduce.Reduce(s, failed, a.o.Property, o)
	} else {
		found, err = reduce.Minimize(s, failed, a.o.Property, account.CountFaults, o)
	}
	if err != nil {
		return found, "", err
	}
	if found.StepsBefore > 0 || found.Unpinned != nil || failed.Cost().Costly {
		found.Plan.Expect = &faults.Expect{Seeds: seedsOf(s, failed)}
	}
	if found.Unpinned != nil {
		found.Plan.Expect.Unpinned = &found.Unpinned.Plan
	}
	a.Overrun = g.reason()
	found.Stopped = found.Stopped || a.Overrun != "" // the guard may have ended only the search for an unpinned plan
	return found, cmp.Or(a.Overrun, stop(), "it was stopped"), nil
}

// explain runs the plan to report, and explains it if that is asked for. It returns why its guard has ended that, if it has.
func (a *analyzer) explain(plan faults.Plan, stop Stop) (overrun string, err error) {
	g := a.o.Budget.guard(a.failed, laterSteps)
	s, property := g.subject(a.subject), a.o.Property
	if a.Small, err = s.Run(plan, run.Options{Records: a.o.Explain}); err != nil {
		a.Small = nil
		return "", err
	}
	a.Plan = recorded(a.Small, property)
	if plan.Expect != nil {
		a.Plan.Expect.Unpinned = plan.Expect.Unpinned
	}
	if a.o.Explain {
		o := counterfactual.Options{Budget: a.o.Budget.Later, Stop: g.stop(stop.now), TextOnly: a.o.TextOnly, NoRates: a.o.NoRates}
		a.Why, err = counterfactual.Explain(explained(s, a.Small, property), a.Small, property, o)
	}
	return g.reason(), err
}

// rank adds the unusual steps to the explanation, and notes why either is incomplete. The arguments say why the
// explanation's guard or its Stop has ended it.
func (a *analyzer) rank(overrun, stopped string) {
	budget := a.o.Budget
	stop := budget.forRanking()
	o := counterfactual.RankOptions{Budget: budget.Later}
	if a.o.Rank && !a.o.BuiltIn {
		o.Shown = a.Why.Shown(a.Small.Trace)
	}
	// The text about a run with an account needs the ranking only for its hints.
	needed := a.Why.Account == nil || !a.o.TextOnly || o.Shown != nil
	ranks := a.o.Rank && needed && overrun == ""
	step := func() {
		if ranks && !stop.now() {
			o.Spent = budget.Time.spent(budget.Time.left(forRanking) * 3 / 4)
			overrun = a.findUnusual(o, stop)
		}
		if a.Why.Unusual == nil {
			stopped = cmp.Or(stopped, stop())
		}
	}
	if a.o.AroundRanking != nil {
		a.o.AroundRanking(step)
	} else {
		step()
	}
	switch {
	case overrun != "":
		a.Unfinished.Overrun(overrun)
	case stopped != "":
		a.Unfinished.Stopped(stopped)
	case ranks && a.Small.Evidence().Memory:
		a.Unfinished.Ranking(a.Why, budget.Later)
	}
}

// findUnusual ranks the steps, if the run has the evidence for that. It returns why its guard has ended it, if it has.
func (a *analyzer) findUnusual(o counterfactual.RankOptions, stop Stop) (overrun string) {
	small, property := a.Small, a.o.Property
	if e := small.Evidence(); !e.Memory && !e.Packets { // the state is in other processes, whose libraries log every message
		return ""
	}
	if a.o.RankElsewhere != nil { // a guard would not see the runs of another process
		o.Stop = stop.now
		a.Why.SetUnusual(a.o.RankElsewhere(small, property, o))
		return ""
	}
	g := a.o.Budget.guard(small, laterSteps)
	o.Stop = g.stop(stop.now)
	a.Why.SetUnusual(counterfactual.Rank(searched(untilViolated(g.subject(a.subject), small, property)), small, property, o))
	return g.reason()
}

// certify adds the baseline to the plan. It comes last, since a user who interrupts the analysis misses it least.
func (a *analyzer) certify(found faults.Plan) {
	if found.Expect != nil { // even without a baseline, simctl fixed can run the seed that has failed
		a.Plan.Expect.Seeds = found.Expect.Seeds
	}
	g, stop := a.o.Budget.guard(a.failed, laterSteps), a.o.Budget.forBaseline()
	if !stop.now() {
		a.measure(g.subject(a.subject), g.stop(stop.now))
	}
	why := g.reason()
	if stop.now() && !certify.Suffices(a.Plan.Expect) {
		why = stop()
	}
	a.Unfinished.Baseline(why)
}
