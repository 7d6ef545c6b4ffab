// Package triage takes a failed run through shrinking, explaining and certifying. Both simctl and go test use it, so
// they make the same plan from the same run and budget. They also call account.Of and outline.Of directly, to list the
// steps of a run and to build its outline.
//
//	f, err := triage.Run(subject, failed, triage.Options{Property: "linearizable", Minimize: true, Explain: true, Certify: true})
//	// f.Plan replays the shrunk run, f.Why explains it, and f.Page(name) is its HTML report
//
// Callers choose budgets, file names and replay commands. Results are deterministic unless
// Options.Search.Stop ends a step early.
//
// For a scenario, the subject is that of its method Subject. [Analyze] explains a plan as it is, and [CheckFix]
// implements simctl fixed. Other packages have the rest of what a tool needs:
//
//   - [run.Facts] has the [faults.Bounds] within which a derived plan must stay, and the cost of guests.
//   - [shrink.Found] says whether the search has finished, and which budget it had.
//   - [causes.Explanation] has the rows of an explanation, and [causes.Unusual] its unusual steps.
//   - [shrink.Search] shrinks the plans of a [shrink.System] of your own.
package triage

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/check/witness"
	"distsim/internal/explain/account"
	"distsim/internal/explain/causes"
	"distsim/internal/report/cause"
	"distsim/internal/report/certify"
	"distsim/internal/report/page"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Options select the steps and bound them.
type Options struct {
	Property string         // the violated property to preserve
	Search   reduce.Options // bounds shrinking; its Stop also ends the later steps

	// Minimize shrinks with [reduce.Minimize], as go test and simctl do. Otherwise [reduce.Reduce] looks for few faults.
	Minimize bool

	Explain       bool   // fill in Failure.Why
	TextOnly      bool   // see causes.Options
	ExplainBudget uint64 // records of all reruns for the explanation; 0: 5 million. With guests it bounds Certify too, and 0 is 16 and 12 million

	Rank bool // with Explain, fill in Failure.Why.Unusual

	NoRates bool // see causes.Options

	Shown     []uint64      // see causes.RankOptions
	RankSpent func() uint64 // likewise Spent

	// RankElsewhere ranks the steps of a system in another process; nil: the system is in this one.
	RankElsewhere func(*run.Result, string, causes.RankOptions) *causes.Unusual

	// Certify records in Failure.Plan how many similar runs fail: the baseline for [CheckFix].
	Certify bool
}

// Failure is a counterexample and what is known about it.
type Failure struct {
	Search shrink.Found        // the outcome of shrinking; zero after [Analyze]
	Small  *run.Result         // the counterexample's run; with its records if it was explained
	Plan   faults.Plan         // replays Small, with its expectations
	Why    *causes.Explanation // nil without Options.Explain
}

// Run shrinks a failed run and passes the result to [Analyze]. It returns [reduce.ErrHangs] for a run
// that hangs, and [shrink.ErrHolds] if the failure does not reproduce.
func Run(s reduce.Subject, failed *run.Result, o Options) (*Failure, error) {
	found, err := search(searched(s), failed, o)
	if err != nil {
		return nil, err
	}
	if found.StepsBefore > 0 || found.Unpinned != nil || failed.Cost().Costly {
		found.Plan.Expect = &faults.Expect{Seeds: seedsOf(s, failed)}
	}
	if found.Unpinned != nil {
		found.Plan.Expect.Unpinned = &found.Unpinned.Plan
	}
	f, err := Analyze(s, found.Plan, o)
	if err != nil {
		return nil, err
	}
	f.Search = found
	return f, nil
}

func search(s reduce.Subject, failed *run.Result, o Options) (shrink.Found, error) {
	if o.Minimize {
		return reduce.Minimize(s, failed, o.Property, account.CountFaults, o.Search)
	}
	return reduce.Reduce(s, failed, o.Property, o.Search)
}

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

// searched is the subject as shrinking runs it. For a system with sizes, such as a scenario, the other
// seeds that the search tries draw their faults as a hunt does.
func searched(s reduce.Subject) reduce.Subject {
	if s.Sizes == nil {
		return s
	}
	return reduce.Subject{Sizes: s.Sizes, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Thorough = true
		return s.Run(plan, o)
	}}
}

// Analyze explains and certifies a failing plan without shrinking it. If the plan runs but cannot be
// explained, because it no longer fails, Analyze returns both the run and an error.
func Analyze(s reduce.Subject, plan faults.Plan, o Options) (*Failure, error) {
	small, err := s.Run(plan, run.Options{Records: o.Explain})
	if err != nil {
		return nil, err
	}
	f := &Failure{Small: small, Plan: recorded(small, o.Property)}
	if plan.Expect != nil {
		f.Plan.Expect.Unpinned = plan.Expect.Unpinned
	}
	if plan.Expect != nil && o.Certify {
		f.Plan.Expect.Seeds = plan.Expect.Seeds
	}
	if o.Explain {
		bounds := causes.Options{Budget: o.ExplainBudget, Stop: o.Search.Stop, TextOnly: o.TextOnly, NoRates: o.NoRates}
		if f.Why, err = causes.Explain(explained(untilViolated(s, small, o.Property), small), small, o.Property, bounds); err != nil {
			return f, err
		}
		if o.Rank {
			f.Why.SetUnusual(Unusual(s, small, o))
		}
	}
	if o.Certify {
		measure(judgedAsInACheck(untilViolated(s, small, o.Property), small), f, o)
	}
	return f, nil
}

// untilViolated is the subject for the reruns of a failure of guests in the fault phase. One that has the violation
// again needs no liveness check and no audit, which a broken service would make it wait for.
func untilViolated(s reduce.Subject, small *run.Result, property string) reduce.Subject {
	early := func(f run.Finding) bool {
		return f.Property == property && f.Verdict == checker.Violated && len(small.Phases) > 0 && f.At <= small.Phases[0].To
	}
	if !small.Cost().Lingers || !slices.ContainsFunc(small.Findings, early) {
		return s
	}
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		if o.Observer == nil { // an observed run must have the failing one's hash
			o.Shortcuts.Until = property
		}
		return whole(plan, o)
	}
	return s
}

// explained is the subject for the reruns of an explanation. Only those of guests are worth a shortcut.
func explained(s reduce.Subject, small *run.Result) reduce.Subject {
	if small.Cost().Costly {
		return s.BriefFor(small)
	}
	return s
}

// judgedAsInACheck is the subject for the baseline of certify.Check. A brief run would count work that is only late as a failure.
func judgedAsInACheck(s reduce.Subject, small *run.Result) reduce.Subject {
	if slices.ContainsFunc(small.Findings, func(f run.Finding) bool { return f.Verdict == checker.Stalled }) {
		return s
	}
	return s.BriefFor(small)
}

// Unusual ranks the steps of a small failing run that has its records, within Options.ExplainBudget.
// It returns nil if it cannot, as with a Maelstrom program; see [causes.Rank].
func Unusual(s reduce.Subject, small *run.Result, o Options) *causes.Unusual {
	if e := small.Evidence(); !e.Memory && !e.Packets { // its state is in other processes, and its libraries log every message
		return nil
	}
	bounds := causes.RankOptions{Budget: o.ExplainBudget, Stop: o.Search.Stop, Shown: o.Shown, Spent: o.RankSpent}
	if o.RankElsewhere != nil {
		return o.RankElsewhere(small, o.Property, bounds)
	}
	return causes.Rank(searched(untilViolated(s, small, o.Property)), small, o.Property, bounds)
}

// recorded is the plan of a run. It lists the given property first, which is the one that simctl fixed checks.
func recorded(r *run.Result, property string) faults.Plan {
	plan := cause.Recorded(r)
	list := plan.Expect.Properties
	if i := slices.IndexFunc(list, func(p faults.Property) bool { return p.Name == property }); i > 0 {
		first := list[i]
		copy(list[1:], list[:i])
		list[0] = first
	}
	return plan
}

// measure fills in plan.Expect: how many perturbed plans and seeds fail and, if those are too few, how many reseeded runs.
func measure(s reduce.Subject, f *Failure, o Options) {
	plan, bounds := f.Plan, certify.Options{Stop: o.Search.Stop}
	if f.Small.Cost().Costly {
		s, bounds.Stop = metered(s, cmp.Or(o.ExplainBudget, guestBaseline), f.Small.Work(), o.Search.Stop)
	}
	examined, records := certify.Examined(s)
	plan.Expect.Near = certify.Measure(examined, plan, o.Property, bounds)
	if seeds := plan.Expect.Seeds; f.Small.Cost().Costly && seeds != nil && seeds.Every == 0 && (certify.Enough(plan.Expect.Near) > 0 || bounds.Stop()) {
		plan.Expect.Seeds = nil // they are costly, and a check searches some anyway
	}
	plan.Expect.Seeds = certify.MeasureSeeds(examined, plan, o.Property, bounds)
	all, passing := records()
	plan.Expect.Tested = witness.Tested(all, passing, o.Property)
	if plan.Expect.Near.Of > 0 && !certify.Suffices(plan.Expect) && !f.Small.Cost().Costly {
		plan.Expect.Futures = certify.MeasureFutures(s, plan, o.Property, bounds)
	}
}

// guestBaseline is the default work for the baseline of a failure with guests.
const guestBaseline = 12_000_000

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
	return s, func() bool { return spent+each > budget || stop != nil && stop() }
}

// Page is the HTML report of an explained failure of the named scenario or test. The caller adds the
// replay command and the link to the original run's report.
func (f *Failure) Page(name string) page.Run {
	report := page.Run{Title: fmt.Sprintf("%s, seed %d, shrunk", name, f.Plan.Seed), Result: f.Small}
	if f.Why == nil {
		return report
	}
	steps, remarks := f.Why.Summary()
	report.Account = f.Why.Account
	report.Why = remarks
	for _, s := range f.Small.Stories() {
		if s.Property != f.Why.Property {
			report.Stories = append(report.Stories, s)
			continue
		}
		s.Headline, s.Steps, s.Tested = f.Why.Headline, steps, f.Why.Tested
		report.Stories = slices.Insert(report.Stories, 0, s)
	}
	return report
}

// CheckFix runs a plan that used to violate a property, and similar plans, against the changed system.
// It compares their failure rate with the one that Options.Certify recorded.
func CheckFix(s reduce.Subject, plan faults.Plan, property string, o certify.Options) (*certify.Certificate, error) {
	return certify.Check(s, plan, property, o)
}
