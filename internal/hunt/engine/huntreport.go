package engine

import (
	"slices"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/check/lookahead"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/internal/plan/matrix"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/shrink"
)

// HuntReport is what a hunt found, as `simctl hunt --json` prints it. Apart
// from WallNS it is a function of the hunt alone, whatever the timing: a hunt
// that stops at a failure covers exactly the seeds up to it.
type HuntReport struct {
	Version int `json:"version,omitempty"` // of the JSON of simctl test; without it, 1

	Scenario string  `json:"scenario"`
	BlackBox bool    `json:"black_box,omitempty"`
	From     uint64  `json:"from"`
	To       *uint64 `json:"to"` // null: only its time ends it

	hunt.Tally

	Failures    []Failure `json:"failures"`      // undeclared violations
	Declared    uint64    `json:"declared"`      // runs with declared violations
	Seen        []Failure `json:"declared_runs"` // the first of them
	FirstSeen   *uint64   `json:"first_declared,omitempty"`
	Undecided   uint64    `json:"undecided"`
	Missing     uint64    `json:"missing"` // runs without their violated-always
	Lacking     *uint64   `json:"first_missing,omitempty"`
	Doubtful    *uint64   `json:"first_undecided,omitempty"`
	Reason      string    `json:"first_undecided_reason,omitempty"`
	Covered     string    `json:"covered"` // the seeds judged, such as 1-2000
	WallNS      int64     `json:"wall_ns"`
	Interrupted bool      `json:"interrupted,omitempty"`
	Measures    []Spread  `json:"measures,omitempty"`

	Stuck   []uint64 `json:"stuck,omitempty"`   // seeds whose runs had not ended long after time was up
	Causes  []Cause  `json:"causes,omitempty"`  // that the failures seem to have
	Setback *Setback `json:"setback,omitempty"` // that has ended the hunt of a Crew

	Known []KnownCause `json:"known,omitempty"` // one for each of Hunt.Known

	Doubts doubt.Verdict `json:"doubts,omitzero"` // only for the JSON of simctl; its type is not part of the API

	// Of the undecided runs, those that a larger budget may decide, and the first seeds of those. A few do not make the
	// hunt inconclusive.
	OutOfBudget      uint64   `json:"out_of_budget,omitempty"`
	OutOfBudgetSeeds []uint64 `json:"out_of_budget_seeds,omitempty"`

	Plans []SavedPlan `json:"saved_plans,omitempty"` // that ran before the seeds; those of a Compose project are in Test

	Shards hunt.ShardRuns `json:"shards,omitempty"` // if it has only some shards' seeds; its type is not part of the API

	proven, dispelled, more doubt.List // see hunt.Sweep
	final                   bool       // likewise

	known   hunt.Known
	promise Promise
	listed  int // how many Seen may be
}

// SavedPlan is the result of a plan that a team keeps as a regression test.
type SavedPlan = hunt.SavedPlan

// seenFirst is how many runs with declared violations a report lists if it is not asked for
// some number.
const seenFirst = 10

// Failure is one seed with a violation: undeclared, or declared and seen.
type Failure struct {
	Seed     uint64 `json:"seed"`
	Property string `json:"property"`
	Detail   string `json:"detail"`
	Artifact string `json:"artifact"` // path of the plan that replays it; empty: none was written
	Small    *Small `json:"small,omitempty"`

	// Of an undeclared violation: the name of its cause, the other new causes of the run, and the size of the run.
	Cause       string    `json:"cause,omitempty"`
	NarrowCause string    `json:"narrow_cause,omitempty"` // see Cause.NarrowName
	Also        []Symptom `json:"also,omitempty"`
	Faults      int       `json:"faults,omitempty"`
	Operations  int       `json:"operations,omitempty"`

	// Unconfirmed is set only in results that an earlier release has stored. The plan of such a failure may pass.
	Unconfirmed bool `json:"unconfirmed,omitempty"`

	Plan   faults.Plan `json:"-"` // of a find from before a hunt was resumed only after Hunt.Again, and so is Report
	Report *Report     `json:"-"`
	Replay []string    `json:"-"` // how simctl is asked to repeat it without the plan: replay raft --seed 57

	Lookahead *lookahead.Record `json:"-"` // of a test's seed that this process has run; it is not part of the API

	Further matrix.Failures[Failure] `json:"-"` // of its batch of a fault matrix, if this process has run that; it is not part of the API

	hash uint64 // of its trace, if it came in a Batch
}

// Small is a smaller run that fails as a find does.
type Small struct {
	Artifact string `json:"artifact"` // path of the plan that replays it
	shrink.Size
	CutShort bool `json:"cut_short,omitempty"` // the budget or an interrupt ended the search
}

// enter adds the outcome of the next seed, except for its failure.
func (r *HuntReport) enter(o outcome) {
	r.Add(&o.tally)
	for _, p := range o.report.Properties {
		r.promise = r.promise.or(p.promise)
	}
	r.Measures = addMeasures(r.Measures, o.report.Measures)
	if o.failure != nil {
		return
	}
	switch o.report.Verdict {
	case "violated", "stalled":
		r.see(o)
	}
	if o.report.Verdict == "unknown" || o.report.undecided() {
		r.enterUndecided(o.seed, o.report.whyUndecided(), o.outOfBudget)
	}
	if o.report.AsDeclared != nil && !*o.report.AsDeclared {
		r.Missing++
		r.Lacking = lowest(r.Lacking, new(o.seed))
	}
}

func (r *HuntReport) enterUndecided(seed uint64, reason string, outOfBudget bool) {
	one := HuntReport{Undecided: 1, Doubtful: &seed, Reason: reason}
	if outOfBudget {
		one.OutOfBudget, one.OutOfBudgetSeeds = 1, []uint64{seed}
	}
	r.addUndecided(&one)
}

func (r *HuntReport) undecideds() hunt.Undecideds {
	return hunt.Undecideds{Count: r.Undecided, OutOfBudget: r.OutOfBudget, Seeds: r.OutOfBudgetSeeds}
}

func (r *HuntReport) addUndecided(other *HuntReport) {
	u := r.undecideds()
	u.Add(other.undecideds())
	r.Undecided, r.OutOfBudget, r.OutOfBudgetSeeds = u.Count, u.OutOfBudget, u.Seeds
	r.Doubtful = lowest(r.Doubtful, other.Doubtful)
	if r.Doubtful == other.Doubtful {
		r.Reason = other.Reason
	}
}

// AddCounts adds the counts and the coverage of a report on other seeds. It leaves the lists of runs, the known causes and the
// measures as they are.
func (r *HuntReport) AddCounts(other *HuntReport) {
	r.Add(&other.Tally)
	r.Declared, r.FirstSeen = r.Declared+other.Declared, lowest(r.FirstSeen, other.FirstSeen)
	r.Missing, r.Lacking = r.Missing+other.Missing, lowest(r.Lacking, other.Lacking)
	r.addUndecided(other)
	r.promise = r.promise.or(other.promise)
}

// lowest is that of two seeds, which may be nil.
func lowest(a, b *uint64) *uint64 {
	if a == nil || b != nil && *b < *a {
		return b
	}
	return a
}

// setPlans enters the results of the saved plans.
func (r *HuntReport) setPlans(plans []SavedPlan) {
	if r.Test != nil {
		r.Test.Plans = plans
		return
	}
	r.Plans = plans
}

// see adds a run with declared violations.
func (r *HuntReport) see(o outcome) {
	r.Declared++
	r.FirstSeen = lowest(r.FirstSeen, new(o.seed))
	if p, ok := o.report.Violated(); ok && len(r.Seen) < r.listed {
		r.Seen = append(r.Seen, o.as(p))
	}
}

// as is the run as a report keeps it, for a violation of p.
func (o outcome) as(p PropertyReport) Failure {
	return Failure{Seed: o.seed, Property: p.Name, Detail: p.Detail, Plan: o.plan, Report: o.report, Replay: o.replay}
}

// Exit is the exit code a hunt deserves.
func (r *HuntReport) Exit() int { return r.Sweep().Verdict().Exit() }

// Sweep is what the verdict and the summary depend on.
func (r *HuntReport) Sweep() *hunt.Sweep {
	s := &hunt.Sweep{
		Tally:  r.Tally,
		Failed: len(r.Failures) > 0, Expected: r.Declared > 0, Missing: r.Missing > 0,
		Undecided: r.undecideds(), Plans: r.Plans, Tallies: r.known,
		Stuck: len(r.Stuck) > 0, Setback: r.Setback != nil, Interrupted: r.Interrupted,
		Proven: r.proven, More: r.more, Final: r.final, Dispelled: r.dispelled,
		Checker: r.Coverage.NeedsOperations, Replay: r.To != nil && *r.To == r.From && len(r.Shards) == 0,
	}
	s.Slow = !slices.ContainsFunc(r.Failures, func(x Failure) bool { return !hanglimit.Reached(x.Property, x.Detail) })
	s.IdleShard = len(r.Shards) == 1 && r.To != nil && r.From > *r.To
	expects := r.promise == SometimesFails || slices.ContainsFunc(r.Shards, func(x hunt.ShardRun) bool { return x.Expects })
	s.Unseen = expects && r.Declared == 0 && r.Ran > 0
	s.Known = slices.ContainsFunc(r.Known, func(k KnownCause) bool { return k.Count > 0 })
	if r.Test != nil {
		s.Calm = r.Test.WithoutFaults || r.Test.NoFaults
		s.Replay = (s.Replay || r.Interrupted) && !s.Calm
		s.Checker, s.Plans = r.Coverage.NeedsSuccess, r.Test.Plans
		s.Coverage.Audience = advice.Compose // a stored coverage lacks it
	}
	return s
}
