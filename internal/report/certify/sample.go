package certify

import (
	"cmp"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// sample is a series of plans. Running it ends at whichever limit comes first.
type sample struct {
	plan    func(i int) faults.Plan
	runs    int
	enough  int    // runs that count; 0: any number
	broken  int    // violations of the property; 0: any number
	records uint64 // of all runs together; 0: any number

	recipe   string // after a change, only passes with it count; "": all do
	patience int    // runs that count, for each violation and one more; 0: any number

	failed func(faults.Plan) // is called with each that fails as before; may be nil
}

// mostRepeats is after how many repeated traces in a row a sample is taken to have no others.
const mostRepeats = 200

// sampler runs variations of one plan.
type sampler struct {
	Options
	subject  reduce.Subject
	ahead    *ahead // beneath the subject; may be nil
	judge    *reduce.Judge
	property string
	result   *run.Result // of the plan itself
	causes   []string    // of which a failure must have one to count; none: any
	baseline bool        // it measures a rate, to which runs with other causes count as passes

	runs, expected int       // for Options.Ran
	violated       bool      // a run has violated the property, with any cause
	others         Otherwise // the runs with other causes
	cutShort       bool      // Stop has prevented a run
}

func newSampler(s reduce.Subject, p faults.Plan, property string, o Options) (*sampler, error) {
	judge := reduce.NewJudgeOf(s, property)
	r, err := judge.Run(p)
	return &sampler{Options: o, subject: s, judge: judge, property: property, result: r, causes: cause.Expected(p, property)}, err
}

// cost is what a run takes of a sample's records. Samples with guests get ten times as long.
func cost(r *run.Result) uint64 { return r.Trace.Len + r.CheckerWork + r.GuestWork/10 }

// stopped is asked before a run that is due.
func (s *sampler) stopped() bool {
	s.cutShort = s.cutShort || s.Stop != nil && s.Stop()
	return s.cutShort
}

// ran reports a run to Options.Ran.
func (s *sampler) ran() {
	s.runs++
	if s.Ran != nil {
		s.Ran(s.runs, max(s.runs, s.expected))
	}
}

// complete reports whether a sample needs no more runs after so many that count, violations and records.
func (x sample) complete(counted, violations int, spent uint64) bool {
	enough := x.enough > 0 && counted >= x.enough
	refuted := x.broken > 0 && violations >= x.broken
	exhausted := x.records > 0 && spent >= x.records
	rare := x.patience > 0 && counted >= x.patience*(violations+1)
	return enough || refuted || exhausted || rare
}

// count runs a sample and counts each trace once, unless it fails otherwise. It also returns the first plan that fails as before.
func (s *sampler) count(x sample) (share faults.Near, example *faults.Plan) {
	defer s.ahead.forget()
	share.Distinct = true
	seen, spent, repeats, violations := map[uint64]bool{}, uint64(0), 0, 0
	for i := 0; i < x.runs && repeats < mostRepeats; i++ {
		if x.complete(share.Of, violations, spent) || s.stopped() {
			break
		}
		s.ahead.expect(i, x.runs, func(i int) faults.Plan { return s.bounded(x.plan(i)) })
		plan := s.bounded(x.plan(i))
		r, err := s.run(plan)
		if err == nil && seen[r.Hash] && plan.Calm && plan.Seed != s.result.Plan.Seed {
			spent += cost(r)
			plan.Calm = false // fixed latencies often leave the seed nothing to vary
			r, err = s.judge.Run(plan)
		}
		s.ran()
		if err != nil { // the variation does not fit the system
			continue
		}
		if spent += cost(r); seen[r.Hash] {
			repeats++
			continue
		}
		seen[r.Hash], repeats = true, 0
		if s.ignores(r) || plan.Faults == nil && s.isBeside(r) {
			continue
		}
		switch s.outcome(plan, r) {
		case passes:
			if s.baseline || x.recipe == "" || follows(r, x.recipe) {
				share.Of++
			}
		case failsAsBefore:
			share.Of++
			share.Broken++
			violations++
			plan = listed(plan, r)
			example = cmp.Or(example, &plan)
			if x.failed != nil {
				x.failed(plan)
			}
		case failsOtherwise:
			violations++
			fallthrough
		case endsEarly:
			if s.baseline {
				share.Of++
			}
		}
	}
	return share, example
}

// run generates the faults of a plan that lists none as a hunt does, and then checks only the property.
func (s *sampler) run(p faults.Plan) (*run.Result, error) {
	if p.Faults != nil {
		return s.judge.Run(p)
	}
	return s.subject.Run(p, run.Options{Thorough: s.subject.Sizes != nil, Property: s.property})
}

// isBeside reports whether a seed that runs after a change fails only in other properties. That says nothing about the change.
func (s *sampler) isBeside(r *run.Result) bool {
	_, violates := s.judge.Seen(r)
	return !s.baseline && !violates && s.hasAnotherCause(r)
}

// listed is a plan with the faults that its run has generated, if it has.
func listed(p faults.Plan, r *run.Result) faults.Plan {
	if p.Faults == nil {
		return r.Plan
	}
	return p
}

// ignores reports whether a run is undecided, or has left a fault model which the plan itself keeps to.
func (s *sampler) ignores(r *run.Result) bool {
	return s.judge.Open(r) || r.OutsideModel != nil && s.result.OutsideModel == nil
}

// passesNeeded is how many runs in a row must pass to reject, at 1 in 1,000, that they fail as often as the
// counted ones did. It is 0 if that takes more than limit, or if the counts may include repeated runs.
//
// This is Fisher's exact test, applied after each pass: if k of m runs failed, it needs the first n(k) with
// h = ∏ (m−i)/(m+n−i) < 1/1,000, for i < k. Looking after each pass costs nothing, at any true rate. Let S(t) count the
// failures in the first t of all runs, old and new. Wherever Check stops, a false certificate needs S(m) = k = S(m+n(k))
// for some k. Given S(m+n(k)) = k, all places of those failures are equally likely, so S(m) = k has the chance h.
// And S(m+n(k)) = k for at most one k, since S never falls and n(k) never rises. So the chances sum to less than 1/1,000.
//
// That proof is for a fixed m. TestEnoughBoundsFalseCertificates computes the chance for a baseline that ends early.
func passesNeeded(before faults.Near, limit int) int {
	if before.Broken == 0 || !before.Distinct {
		return 0
	}
	const billion, rare, least = 1_000_000_000, 1_000_000, 20
	for n := least; n <= limit; n++ {
		chance := int64(billion)
		for i := 0; i < before.Broken && chance >= rare; i++ {
			chance = chance * int64(before.Of-i) / int64(before.Of+n-i)
		}
		if chance < rare {
			return n
		}
	}
	return 0
}
