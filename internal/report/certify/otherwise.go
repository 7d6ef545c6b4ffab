package certify

import (
	"slices"

	"distsim/faults"
	"distsim/internal/report/cause"
	"distsim/internal/run"
)

// Otherwise describes the runs that fail, but not as the plan did.
type Otherwise struct {
	Runs   int      `json:"runs"`
	Plan   bool     `json:"plan"`   // the plan's own run is among them
	Causes []string `json:"causes"` // in the order in which they appeared

	// Example is the first that violates the same property; nil: they all violate others. One bug can have several
	// causes, so such a run prevents the verdict Fixed.
	Example *faults.Plan `json:"-"`
}

// outcome is what a run does to the property.
type outcome int

const (
	passes outcome = iota // it may violate other properties
	failsAsBefore
	failsOtherwise
	endsEarly // the violation of another property has kept it from being checked
)

// outcome judges the run of a plan, and notes its causes unless it fails as before.
func (s *sampler) outcome(p faults.Plan, r *run.Result) outcome {
	_, violates := s.judge.Seen(r)
	s.violated = s.violated || violates
	names := cause.Violations(r)
	if violates && !s.hasAnotherCause(r) {
		return failsAsBefore
	}
	s.others.add(names)
	if !violates && r.EndedEarly {
		return endsEarly
	}
	if !violates {
		return passes
	}
	if s.others.Example == nil {
		s.others.Example = &p
	}
	return failsOtherwise
}

// hasAnotherCause reports whether a run fails, and with none of the causes that the plan records.
func (s *sampler) hasAnotherCause(r *run.Result) bool {
	names := cause.Violations(r)
	recorded := func(name string) bool { return slices.Contains(cause.Current(r, s.causes), name) }
	return len(s.causes) > 0 && len(names) > 0 && !slices.ContainsFunc(names, recorded)
}

// add counts a run if it has causes.
func (o *Otherwise) add(causes []string) {
	if len(causes) > 0 {
		o.Runs++
	}
	for _, name := range causes {
		if !slices.Contains(o.Causes, name) {
			o.Causes = append(o.Causes, name)
		}
	}
}
