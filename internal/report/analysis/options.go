package analysis

import (
	"distsim/internal/explain/counterfactual"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Options select the steps of [Run]. Each function may be nil.
type Options struct {
	Property string // the violated property to preserve

	// Cause is the narrower name of the cause to preserve. If it is "", any cause will do, unless the evidence of the run
	// tells causes apart. It then is that of the first violation of Property.
	Cause string

	// NoneKnown says that the caller has no other causes that the failure must not turn into.
	NoneKnown bool

	Budget Budget

	Shrink Shrinking

	// Search has the further options of shrinking. Its Stop ends only that step, and Budget.Search replaces its Budget.
	Search reduce.Options

	// OnlyIfSmaller ignores a search that has made nothing smaller. The failed run is then explained, and has no baseline.
	OnlyIfSmaller bool

	Explain  bool // fill in Failure.Why
	TextOnly bool // see counterfactual.Options
	NoRates  bool // see counterfactual.Options

	Rank    bool // with Explain, fill in Failure.Why.Unusual
	BuiltIn bool // the handlers are not the user's own, so their outline gets no hints

	// RankElsewhere ranks the steps of a system in another process.
	RankElsewhere func(*run.Result, string, counterfactual.RankOptions) *counterfactual.Unusual

	// Certify records in Failure.Plan how many similar runs fail. certify.Check compares a fix with that baseline.
	Certify bool

	// Paced is called once, early in the analysis of a costly run.
	Paced func(Pace)

	// AroundSearch and AroundRanking call their step, so that a caller can show progress, repeat the step or isolate it.
	AroundSearch  func(search Search) (shrink.Found, error)
	AroundRanking func(rank func())
}

// A Search shrinks the failed run, with some options in place of Options.Search.
type Search func(reduce.Options) (shrink.Found, error)

// Shrinking says what a search looks for.
type Shrinking int

const (
	// Simplest is the plan that reports show; see [reduce.Minimize].
	Simplest Shrinking = iota

	// FewFaults pins no schedule, so the plan also fits a changed input; see [reduce.Reduce].
	FewFaults

	// AsItIs leaves out the search, as for a plan that is the result of an earlier one.
	AsItIs
)
