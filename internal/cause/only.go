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
	whole, records := s.Run, NeedsStories(failed)
	s.Run = func(plan faults.Plan, o run.Options) (*run.Result, error) {
		o.Records = o.Records || records
		r, err := whole(plan, o)
		if err != nil {
			return nil, err
		}
		return narrowed(r, property, name), nil
	}
	if records { // it may lack them
		return s, failed
	}
	return s, narrowed(failed, property, name)
}

// narrowed is a copy of a result in which the property is violated only by the named cause.
func narrowed(r *run.Result, property, name string) *run.Result {
	var stories []*story.Story
	if NeedsStories(r) {
		stories = r.Stories()
	}
	out := *r
	out.Findings = slices.Clone(r.Findings)
	for i := range out.Findings {
		if f := &out.Findings[i]; f.Property == property && Name(f, nodeNames(r), rootWait(stories, property)) != name {
			f.Verdict = checker.Unknown
		}
	}
	return &out
}
