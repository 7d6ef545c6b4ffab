package checker

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"distsim/sim/history"
)

// Porcupine has no unknown outcomes, so a model may overlook their effects, which would be a false alarm.
// Such an operation may have had any output. An order that is legal with a guessed one is therefore legal.

// step is the Step of a partition's specification.
func (p *modelPart) step(state any, c modelCall, _ modelOutput, _ bool) (any, bool) {
	m := p.model
	next, ok := m.step(state, c)
	if !c.unknown || ok && !m.equal(next, state) {
		return next, ok
	}
	p.inert = true
	if !ok && p.suspect == nil {
		p.suspect = new(c)
	}
	for _, out := range p.guesses {
		if after, changed := m.guess(state, c.in, out); changed {
			return after, true
		}
	}
	if !ok && p.rejected == nil && (!m.declared || showsEffect(state, next)) {
		p.rejected = new(c)
	}
	return state, true
}

// showsEffect reports whether a rejected step has returned a new state, as a counter's "out == n+1, n+1" does.
func showsEffect(state, next any) bool {
	return next != nil && !reflect.ValueOf(next).IsZero() && !reflect.DeepEqual(state, next)
}

// guess reports whether an operation with this output is legal and changes the state.
func (m *userModel) guess(state, in, out any) (next any, changed bool) {
	defer func() { _ = recover() }() // the output may be of another operation's type
	ok, next := m.unguardedStep(state, in, out)
	return next, ok && !m.unguardedEqual(next, state)
}

const mostGuesses = 16

// likelyOutputs are the most frequent outputs of a history, and true.
func likelyOutputs(h []history.Op) []any {
	var texts []string
	count, output := map[string]int{}, map[string]any{}
	for i := range h {
		if h[i].Outcome != history.OK {
			continue
		}
		text := fmt.Sprintf("%T %#[1]v", h[i].Output)
		if count[text] == 0 {
			texts = append(texts, text)
			output[text] = h[i].Output
		}
		count[text]++
	}
	slices.SortStableFunc(texts, func(a, b string) int { return cmp.Compare(count[b], count[a]) })
	var outputs []any
	for _, text := range texts[:min(len(texts), mostGuesses)] {
		outputs = append(outputs, output[text])
	}
	return append(outputs, true)
}

// unknownRemedy says how to teach the model unknown outcomes.
func (m *userModel) unknownRemedy() string {
	if m.declared {
		return "for that output, make Step return true and the state after the operation"
	}
	return "for a nil output, make Step return true and the state after the operation, " +
		"or pass an output with which every write takes effect: simtest.Porcupine(model, OUTPUT)"
}
