// Package analysis is the one sequence from a failed run to its explanation, for go test and for simctl: shrink it,
// explain and certify the result, rank its steps, and note what was left unfinished. The callers choose budgets,
// deadlines, file names and text.
package analysis

import (
	"cmp"
	"time"

	"distsim/internal/explain/causes"
	"distsim/internal/report/cause"
	"distsim/internal/report/certify"
	"distsim/internal/report/shrunk"
	"distsim/internal/report/triage"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Options select the steps and bound them.
type Options struct {
	// These are as for triage. Search.Stop must not be nil, and ends the search and the ranking.
	triage.Options

	Time TimeLimit

	Stop          func() bool   // ends the explanation and the baseline; must not be nil
	SearchStopped func() string // why Search.Stop would have ended the search, for its note; may be nil
	LaterStopped  func() string // likewise for Stop and the later steps

	// Shrunk leaves out the search and the baseline, for a plan that is the result of an earlier search.
	Shrunk bool

	// Cause is the narrower name of the cause that the search must keep. "": that of the first violation of Property if
	// the run has guests with sockets, and otherwise any.
	Cause string

	// OnlyIfSmaller ignores a search that has made nothing smaller. The failed run is then explained, and has no baseline.
	OnlyIfSmaller bool

	// BuiltIn says that the handlers are not the user's own. Their outline gets no hints.
	BuiltIn bool

	// RankFirst ranks the steps before the baseline is measured, for a user who may interrupt the latter.
	RankFirst bool

	// Paced is called once, early in the analysis of a run with guests; may be nil.
	Paced func(Pace)

	// AroundSearch and AroundRanking call their step, so that a caller can show progress, repeat the step or replace it.
	// Neither may be nil.
	AroundSearch  func(search Search) (*triage.Failure, error)
	AroundRanking func(rank Rank) *causes.Unusual
}

// Search shrinks the failed run within some bounds.
type Search func(reduce.Options) (*triage.Failure, error)

// Rank ranks the steps of the explained run. It returns nil without Options.Rank, or if it cannot.
type Rank func() *causes.Unusual

// Result is what has been made of a failed run.
type Result struct {
	*triage.Failure
	Replaced   bool // Failure is of the plan that the search found, and not of the failed run
	Unfinished shrunk.Unfinished
}

// Run analyzes a failed run. If the counterexample runs but cannot be explained, it returns that with the error.
func Run(s reduce.Subject, failed *run.Result, o Options) (*Result, error) {
	if failed.Cost().Costly && o.Paced != nil {
		s = timed(s, time.Now, o.Paced)
	}
	if failed.Cost().Costly {
		s = remembering(s, func() bool { return !failed.WentOn || o.Stop() }) // or else every candidate is a plain run
	}
	if o.Cause == "" && failed.Evidence().Causes {
		o.Cause = cause.First(failed, o.Property)
	}
	if o.Cause != "" {
		s, failed = cause.Leading(s, o.Cause), cause.Lead(failed, o.Cause)
	}
	r := &Result{}
	found, err := r.search(s, failed, o)
	if err != nil {
		return nil, err
	}
	mostOver, ownOver := o.Time.until(o.Time.share(lastEnd)), o.Time.after(max(o.Time.share(forExplaining), time.Second))
	o = o.until(func() bool { return ownOver() && mostOver() })
	plan := failed.Plan
	if r.Replaced {
		plan = found.Plan
	}

	steps := o.Options
	steps.Rank = false
	later := step{}
	analyze := func() (*triage.Failure, error) {
		later = begin(failed, grace(o.Search.Budget)/3)
		steps.Search.Stop = later.stop(o.Stop)
		return triage.Analyze(later.subject(s), plan, steps)
	}
	measures := o.Certify && r.Replaced && !o.Stop()
	certifyLast := measures && o.Explain && o.RankFirst
	steps.Certify = measures && !certifyLast
	r.Failure, err = analyze()
	if r.Failure == nil {
		return nil, err
	}
	if r.Replaced && found.Size() != found.Before && !o.Stop() {
		found.Another = found.Another || cause.StallsOtherwise(s, failed, r.Small, o.Property)
	}
	r.Search = found
	overrun := later.guard.Reason()
	if err != nil || !o.Explain {
		r.Unfinished.Baseline(overrun)
		return r, err
	}
	cutShort := o.Stop()
	o = o.until(mostOver)
	if !o.BuiltIn {
		o.Shown = r.Why.Shown(r.Small.Trace)
	}
	// The text about a run of handlers needs the ranking only for its hints.
	needed := r.Why.Account == nil || !o.TextOnly || o.Shown != nil
	o.Rank = o.Rank && overrun == "" && needed
	overrun = cmp.Or(overrun, r.rank(s, o))
	r.noteUnfinished(cutShort, overrun, o)
	if !certifyLast {
		return r, nil
	}
	o, overrun = o.until(o.Time.after(o.Time.left(forBaseline))), ""
	if !o.Stop() {
		steps.Explain, steps.Certify = false, true
		certified, err := analyze()
		if err != nil {
			return nil, err
		}
		r.Plan = certified.Plan
		overrun = later.guard.Reason()
	} else if plan.Expect != nil {
		r.Plan.Expect.Seeds = plan.Expect.Seeds // simctl fixed can still run the seed that has failed
	}
	if o.Stop() && !certify.Suffices(r.Plan.Expect) {
		overrun = reason(o.LaterStopped)
	}
	r.Unfinished.Baseline(overrun)
	return r, nil
}

// search shrinks the failed run, and decides whether the later steps take the result.
func (r *Result) search(s reduce.Subject, failed *run.Result, o Options) (shrink.Found, error) {
	if o.Shrunk {
		return shrink.Found{}, nil
	}
	if o.Cause != "" {
		s, failed = cause.Only(s, failed, o.Property, o.Cause)
	}
	var search step
	late := o.Time.searchOver()
	o = o.until(late)
	small, err := o.AroundSearch(func(bounds reduce.Options) (*triage.Failure, error) {
		search = begin(failed, grace(bounds.Budget))
		own := bounds.Stop
		bounds.Enough, bounds.Stop = o.Time.after(o.Time.share(forPolishing)), search.stop(func() bool { return own() || late() })
		return triage.Run(search.subject(s), failed, triage.Options{Property: o.Property, Search: bounds, Minimize: true})
	})
	if err != nil {
		return shrink.Found{}, err
	}
	found := small.Search
	found.Stopped = found.Stopped || search.guard.Reason() != "" // it may have ended only the search for an unpinned plan
	why := search.guard.Reason()
	if found.Stopped && why == "" {
		why = reason(o.SearchStopped)
	}
	if reduce.IsPlain(found.Plan) && late() { // only its polishing has ended early
		found.Stopped, found.CutShort = false, false
	}
	r.Unfinished.Search(found, why)
	r.Replaced = !o.OnlyIfSmaller || found.Size() != found.Before || found.Plan.Calm != failed.Plan.Calm && !failed.Cost().Costly
	return found, nil
}

// rank adds the unusual steps to the explanation. It returns why its guard has ended that, if it has.
func (r *Result) rank(s reduce.Subject, o Options) (overrun string) {
	r.Why.SetUnusual(o.AroundRanking(func() *causes.Unusual {
		if !o.Rank || o.Search.Stop() {
			return nil
		}
		var ranking step
		if o.RankElsewhere == nil { // a guard would not see the runs of another process
			ranking = begin(r.Small, grace(o.Search.Budget)/3)
		}
		o.Search.Stop, o.RankSpent = ranking.stop(o.Search.Stop), o.Time.spent(o.Time.left(forRanking)*3/4)
		defer func() { overrun = ranking.guard.Reason() }()
		return triage.Unusual(ranking.subject(s), r.Small, o.Options)
	}))
	return overrun
}

// noteUnfinished says why the explanation was cut short, or has no unusual steps.
func (r *Result) noteUnfinished(cutShort bool, overrun string, o Options) {
	switch {
	case overrun != "":
		r.Unfinished.Overrun(overrun)
	case cutShort || r.Why.Unusual == nil && o.Stop():
		r.Unfinished.Stopped(reason(o.LaterStopped))
	case o.Rank && !r.Small.Cost().Costly:
		r.Unfinished.Ranking(r.Why, o.ExplainBudget)
	}
}

// reason is what a caller says about a stop, if it says anything.
func reason(why func() string) string {
	if why == nil {
		return "it was stopped"
	}
	return why()
}
