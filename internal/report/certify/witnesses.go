package certify

import (
	"distsim/faults"
	"distsim/internal/check/witness"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// How many passing runs of each sort, with listed faults or generated ones, are examined for witnesses. A change gets many
// more chances than the code before it, so that a rare witness is not lost by luck.
const (
	examinedBefore = 8
	examinedAfter  = 200
)

// mostExtraWork limits the runs that are made only to find a witness, in the unit of run.Result.Work.
const mostExtraWork = 20_000_000

// An examiner collects what the runs of a subject could have found.
type examiner struct {
	property     string
	all, passing *witness.Record
	outcomes     run.Coverage
	examined     map[bool]int // passing runs, by whether their faults were generated
	enough       func(examined int) bool
}

// watch returns a subject whose runs are examined, until there have been enough.
func (e *examiner) watch(s reduce.Subject) reduce.Subject {
	inner := s.Run
	e.examined = map[bool]int{}
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		generated := plan.Faults == nil
		if !e.enough(e.examined[generated]) {
			o.Witnesses = witness.New().Plus(e.passing)
		}
		r, err := inner(plan, o)
		if err != nil || r.Coverage == nil {
			return r, err
		}
		e.outcomes.Add(&run.Coverage{Runs: 1, Operations: r.Coverage.Operations, Outcomes: r.Coverage.Outcomes, NeedsSuccess: r.Coverage.NeedsSuccess})
		e.all = e.all.Plus(r.Coverage.Witnesses)
		if len(r.Findings) == 0 {
			e.passing = e.passing.Plus(r.Coverage.Witnesses)
			e.examined[generated]++
		}
		return r, nil
	}
	return s
}

// lost says what the runs so far lack of what a plan records as tested; "" if nothing, or if they cannot tell.
func (e *examiner) lost(p faults.Plan) string {
	var tested []string
	if p.Expect != nil {
		tested = p.Expect.Tested
	}
	if e.all == nil {
		return ""
	}
	lost := e.all.Lost(tested, e.property)
	if _, vacuous := e.outcomes.Vacuous(); vacuous && (lost != "" || tested == nil) {
		return "no operation succeeded"
	}
	return lost
}

// seekLost makes further runs while something is lost, and says what still is. The perturbed plans of a shrunk plan
// may have too few operations, so it also tries seeds.
func (s *sampler) seekLost(e *examiner, p faults.Plan) string {
	var work uint64
	for i := 0; i < examinedAfter && work < mostExtraWork && e.lost(p) != "" && !s.stopped(); i++ {
		var r *run.Result
		var err error
		if i%2 == 1 && p.Expect != nil && p.Expect.Seeds != nil {
			// A run that asks only for an invariant would skip the checker, which the witnesses need.
			r, err = s.subject.Run(seeded(p, uint64(1+i/2)), run.Options{Thorough: s.subject.Sizes != nil})
		} else {
			r, err = s.run(s.bounded(perturbed(p)(i / 2)))
		}
		if err == nil {
			work += r.Work()
		}
	}
	return e.lost(p)
}

// Examined returns a subject for Measure and MeasureSeeds, and a function that gives the records for witness.Tested after
// their runs. It is not part of the API.
func Examined(s reduce.Subject) (_ reduce.Subject, records func() (all, passing *witness.Record)) {
	e := &examiner{enough: func(examined int) bool { return examined >= examinedBefore }}
	return e.watch(s), func() (_, _ *witness.Record) { return e.all, e.passing }
}
