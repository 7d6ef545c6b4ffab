package reduce

import (
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
)

// Judge tells whether plans fail as a run did. It uses its worlds again.
type Judge struct {
	judge *judge
	ask   shrink.Ask
}

// NewJudge compares with a finished run that violates a property. A plan may lie outside the fault model:
// whether a message matters is found out by losing it, wherever that can happen.
func NewJudge(s Subject, failing *run.Result, property string) *Judge {
	j := newJudge(s, failing, property)
	j.inside, j.bounds = false, faults.Bounds{}
	return &Judge{judge: j, ask: shrink.Ask{Quick: failing.Cost().Lingers && !j.hasCore}}
}

// NewJudgeOf takes any violation of a property for the failure, inside the fault model or not.
func NewJudgeOf(s Subject, property string) *Judge {
	return &Judge{judge: &judge{Subject: s, property: property, any: true, sizes: map[string][2]int{}}}
}

// Fails runs a whole plan, with guests only up to its violation. Seen says when it came to the failure, and in any case what the run cost.
func (j *Judge) Fails(plan faults.Plan) (seen shrink.Seen, fails bool) {
	return j.judge.run(plan, j.ask)
}

// Run runs a whole plan.
func (j *Judge) Run(plan faults.Plan) (*run.Result, error) {
	return j.judge.Run(plan, run.Options{})
}

// Open reports whether a finished run leaves the property undecided.
func (j *Judge) Open(r *run.Result) bool { return open(r, j.judge.property) }

// Seen says when a finished run came to its failure; false: it did not fail that way.
func (j *Judge) Seen(r *run.Result) (seen shrink.Seen, fails bool) {
	f := found(r, j.judge.property)
	if f == nil {
		return seen, false
	}
	j.judge.before(r, f, &seen)
	return seen, true
}
