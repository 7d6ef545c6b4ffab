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
	Printed bool // the outline or its hints have a decisive step
	Faults  int  // of the run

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
	r.Faults = x.Size.Faults
	r.Printed = slices.ContainsFunc(x.Steps, func(s counterfactual.Step) bool { return stepOf(trace.At(s.Record), steps).Decisive })
	if x.Unusual == nil {
		return r
	}
	for _, s := range x.Unusual.Hints {
		r.Printed = r.Printed || stepOf(trace.At(s.Record), steps).Decisive
	}
	r.Place = 1 + slices.IndexFunc(x.Unusual.Steps, func(s counterfactual.UnusualStep) bool { return stepOf(trace.At(s.Record), steps).Faulty })
	return r
}

// stepOf returns the step to which a record belongs, or the zero Step. A message that a sync has held back belongs to
// the step that sent it, and a violation to the step after which an invariant found it.
func stepOf(r *sim.Record, steps []oracle.Step) oracle.Step {
	if r == nil {
		return oracle.Step{}
	}
	seq := r.Seq
	if r.Kind == sim.KindSend || r.Kind == sim.KindUnsent || r.Kind == sim.KindViolated {
		seq = r.Cause
	}
	for _, s := range steps {
		if s.Record <= seq && seq <= s.Last {
			return s
		}
	}
	return oracle.Step{}
}
