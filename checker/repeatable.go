package checker

import (
	"path"
	"reflect"
	"runtime"
	"strings"

	"distsim/internal/doubt"
	"distsim/internal/self"
	"distsim/sim/history"
)

// A search relies on Step to give equal results for equal arguments, and on Equal to recognize them.
var (
	notDeterministic = &doubt.Doubt{Name: doubt.UnsoundModel,
		Text:   "the model's Step gives different results for equal arguments, so its verdicts cannot be trusted",
		Remedy: "look for iteration over a map, randomness, the clock, and variables that Step changes",
	}
	needsEqual = &doubt.Doubt{Name: doubt.Note,
		Text:   "equal states of the model compare as different, which makes the search slow and leaves histories undecided",
		Remedy: "a state that is or contains a pointer needs an Equal that compares the contents",
	}
)

// A small map has the same order in seven of eight iterations, so one further call is not enough before a violation is reported.
const (
	mostRepeats   = 64  // of one step
	repeatedSteps = 512 // are shared by the steps of a short search
)

// A repeater takes steps of a specification several times, and compares the results.
type repeater struct {
	spec    completeSpec
	repeats int64
	steps   int64
	problem *doubt.Doubt
}

// unrepeatable returns notDeterministic or needsEqual if repeated calls of Step show that problem, and otherwise nil.
// If the history holds, it repeats only the first operations, and each only once.
func (q *inquiry) unrepeatable(found finding) *doubt.Doubt {
	if isShipped(q.spec.types.step) {
		return nil
	}
	r := &repeater{spec: q.spec, repeats: 1}
	if found.verdict == Holds {
		r.follow(q.ops[:min(glance, len(q.ops))])
	} else {
		steps := max(found.steps, int64(len(q.ops)))
		r.repeats = min(max(repeatedSteps/steps, 1), mostRepeats)
		r.search(q.view(everything, nil), min(2*steps, firstRound*nextRound, q.budget.steps()))
	}
	q.work += r.steps
	if found.verdict == Violated && r.problem == needsEqual { // the violation is certain all the same
		return nil
	}
	return r.problem
}

// isShipped reports whether a function is defined in a package below this one, such as spec. A method value has no
// file, and an inlined closure has the name of its caller.
func isShipped(function any) bool {
	pc := reflect.ValueOf(function).Pointer()
	f := runtime.FuncForPC(pc)
	file, _ := f.FileLine(pc)
	return strings.HasPrefix(f.Name(), self.Prefix+"checker/") || path.Dir(path.Dir(file)) == ownFolder
}

var ownFolder = func() string {
	_, file, _, _ := runtime.Caller(0)
	return path.Dir(file)
}()

// follow applies answered operations in turn, until Step rejects one.
func (r *repeater) follow(ops []history.Op) {
	state, ok := r.spec.Init(), true
	for i := 0; i < len(ops) && ok; i++ {
		if o := &ops[i]; o.Outcome == history.OK {
			state, ok = r.step(state, o.Input, o.Output, true)
		}
	}
}

// search takes the steps with which a search of the view begins.
func (r *repeater) search(view []history.Op, limit int64) {
	s := r.spec.withStates(Spec[any, any, any]{Init: r.spec.Init, Step: r.step, Equal: r.spec.Equal, Hash: r.spec.hasher()})
	s.Matters = r.spec.Matters
	s.byDescent(view, allowance{steps: limit})
}

// step is the specification's Step, except that it rejects everything once that has proved not to be deterministic.
func (r *repeater) step(state, in, out any, known bool) (next any, ok bool) {
	if r.problem == notDeterministic {
		return nil, false
	}
	next, ok = r.spec.Step(state, in, out, known)
	r.steps += 1 + r.repeats
	for range r.repeats {
		other, otherOK := r.spec.Step(state, in, out, known)
		if ok != otherOK {
			r.problem = notDeterministic
		} else if ok && r.problem != notDeterministic {
			r.compare(next, other)
		}
	}
	return next, ok
}

// compare looks at two results of one step. It calls Equal last, since a model without one may have states on which == panics.
func (r *repeater) compare(a, b any) {
	if reflect.DeepEqual(a, b) {
		if canCompare(a) && !r.spec.Equal(a, b) {
			r.problem = needsEqual
		}
	} else if fingerprint(reflect.ValueOf(a)) != fingerprint(reflect.ValueOf(b)) && !r.spec.Equal(a, b) {
		r.problem = notDeterministic
	}
}
