package cause

import (
	"slices"

	"distsim/checker"
	"distsim/checker/story"
	"distsim/faults"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
)

// Only prepares a search that keeps one cause of a failed run. In the runs of the subject that it returns, any other
// violation of the property is inconclusive. Otherwise a new failure could shrink to a known one.
func Only(s reduce.Subject, failed *run.Result, property, name string) (reduce.Subject, *run.Result) {
	whole := s.Run
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := whole(plan, o)
		if err != nil {
			return nil, err
		}
		if !NeedsStories(r) {
			return narrowed(r, nil, property, name), nil
		}
		again, _, err := run.Repeat(r, func(recording run.Options) (*run.Result, error) { // the runs of a search have no chain of waits
			recording.Property, recording.Bound, recording.MaxRecords = o.Property, o.Bound, o.MaxRecords
			recording.Excerpt, recording.Thorough = o.Excerpt, o.Thorough
			return whole(plan, recording)
		})
		if err != nil {
			return nil, err
		}
		out := narrowed(r, again.Stories(), property, name)
		out.GuestWork += again.GuestWork // for the budget
		return out, nil
	}
	if NeedsStories(failed) { // it may lack its records
		return s, failed
	}
	return s, narrowed(failed, nil, property, name)
}

// narrowed is a copy of a result in which the property is violated only by the named cause.
func narrowed(r *run.Result, stories []*story.Story, property, name string) *run.Result {
	out := *r
	out.Findings = slices.Clone(r.Findings)
	for i := range out.Findings {
		if f := &out.Findings[i]; f.Property == property && nameIn(r, f, stories) != name {
			f.Verdict = checker.Unknown
		}
	}
	return &out
}
