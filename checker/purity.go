package checker

import (
	"reflect"

	"distsim/internal/doubt"
	"distsim/sim/history"
)

// A search returns to earlier states, so a Step that modifies one can make either verdict wrong.
var (
	modifiesState = &doubt.Doubt{Name: doubt.UnsoundModel,
		Text:   "the model's Step modified the state that it was given, so its verdicts cannot be trusted",
		Remedy: "change a copy, as from maps.Clone or slices.Clone, and return that",
	}
	sharesMemory = &doubt.Doubt{Name: doubt.UnsoundModel,
		Text:   "a state of the model changed after Step had returned it, so its verdicts cannot be trusted",
		Remedy: "states must not share memory that Step writes to: use append(slices.Clone(state), x), not append(state, x)",
	}
)

// watchedState is a state with the fingerprint that it had at first.
type watchedState struct {
	state any
	print uint64
}

func watched(state any) watchedState { return watchedState{state, fingerprint(reflect.ValueOf(state))} }

func (w watchedState) changed() bool { return watched(w.state).print != w.print }

// glance is how many steps of a history that holds are taken again to check the specification.
const glance = 6

// impurity repeats the start of a search, and says how a state was modified in it; nil if none was.
// It takes only a glance at a history that holds, because most do.
func (q *inquiry) impurity(verdict Verdict) *doubt.Doubt {
	if !q.spec.opaque() {
		return nil
	}
	if t := reflect.TypeOf(q.spec.Init()); t != nil && (t.Kind() == reflect.String || t.Kind() <= reflect.Complex128) {
		return nil
	}
	until, limit := everything, min(firstRound*nextRound, q.budget.steps())
	if verdict == Holds {
		until, limit = q.ops[min(glance, len(q.ops)-1)].Invoked, glance
	}
	problem, work := watchStates(q.spec, q.view(until, nil), limit)
	q.work += work
	return problem
}

func watchStates(s completeSpec, view []history.Op, limit int64) (problem *doubt.Doubt, work int64) {
	var w Spec[any, any, any]
	hash := s.hasher()
	w.Init = func() any { return watched(s.Init()) }
	w.Equal = func(a, b any) bool { return s.Equal(a.(watchedState).state, b.(watchedState).state) }
	w.Hash = func(state any) uint64 { return hash(state.(watchedState).state) }
	w.Step = func(state, in, out any, known bool) (any, bool) {
		from := state.(watchedState)
		if problem == nil && from.changed() {
			problem = sharesMemory
		}
		if problem != nil {
			return nil, false
		}
		next, ok := s.Step(from.state, in, out, known)
		if from.changed() {
			problem = modifiesState
		}
		return watched(next), ok
	}
	f := s.withStates(w).byDescent(view, allowance{steps: limit})
	return problem, f.work
}
