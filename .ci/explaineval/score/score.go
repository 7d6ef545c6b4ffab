// Package score compares an explanation with the faulty steps of its run. It also has the messages
// between explaineval and its worker.
package score

import (
	"slices"
	"time"

	"distsim/.ci/explaineval/oracle"
	"distsim/internal/explain/counterfactual"
	"distsim/sim"
)

// Job asks the worker for one run of one bug.
type Job struct {
	Number   int // for bugswitch.Bug
	Funcs    []string
	Fields   []string
	Closures bool

	Scenario string // or the name of a fixture
	Set      []string
	Drawn    bool
	BlackBox bool
	Base     uint64 // the first seed of the hunt
	Plan     string // a file with a failing plan, in place of a hunt

	Files string // the path of the run's files in the cache, without an extension

	Explain bool // also score the other steps of the explanation
	Verbose bool
}

// Result is the worker's answer.
type Result struct {
	Problem string // why the run counts as a miss

	Steps, Faulty int  // up to the failure
	LastThree     bool // one of the last three steps of servers is faulty
	Ranking       Ranking
}

// Ranking scores one explanation.
type Ranking struct {
	Place   int  // of the first faulty step among the unusual ones, from 1; 0: none
	Printed bool // a faulty step is among the unusual steps or those of the explanation

	CPU time.Duration
}

// Baselines scores what needs no explanation.
func Baselines(steps []oracle.Step) Result {
	r, servers := Result{Steps: len(steps)}, 0
	for _, s := range slices.Backward(steps) {
		if s.Server {
			servers++
		}
		if s.Faulty {
			r.Faulty++
			r.LastThree = r.LastThree || s.Server && servers <= 3
		}
	}
	if r.Faulty == 0 {
		r.Problem = "no faulty step"
	}
	return r
}

// Chance is the probability that one of three different random steps is faulty.
func (r *Result) Chance() float64 {
	miss := 1.0
	for i := range min(3, r.Steps) {
		miss *= float64(max(0, r.Steps-r.Faulty-i)) / float64(r.Steps-i)
	}
	return 1 - miss
}

// Of scores an explanation of a trace.
func Of(x *counterfactual.Explanation, trace *sim.Trace, steps []oracle.Step) (r Ranking) {
	r.Printed = slices.ContainsFunc(x.Steps, func(s counterfactual.Step) bool { return inFaultyStep(trace.At(s.Record), steps) })
	if x.Unusual == nil {
		return r
	}
	for i, s := range x.Unusual.Steps {
		if r.Place == 0 && inFaultyStep(trace.At(s.Record), steps) {
			r.Place, r.Printed = i+1, true
		}
	}
	return r
}

// inFaultyStep reports whether a record belongs to a faulty step. So do a message that the step sent but
// a sync held back, and a violation that an invariant found right after the step.
func inFaultyStep(r *sim.Record, steps []oracle.Step) bool {
	if r == nil {
		return false
	}
	seq := r.Seq
	if r.Kind == sim.KindSend || r.Kind == sim.KindUnsent || r.Kind == sim.KindViolated {
		seq = r.Cause
	}
	return slices.ContainsFunc(steps, func(s oracle.Step) bool { return s.Faulty && s.Record <= seq && seq <= s.Last })
}
