package checker

import (
	"reflect"
	"slices"

	"distsim/internal/doubt"
)

// The output that stands for an unknown outcome may be an ordinary value too. Step can then be wrong in two ways: it takes
// a true answer for an unknown outcome, or the reverse. This file looks for calls of Step that show either.

// A sample is a state, and an output that some operation may have in it.
type sample struct{ state, out any }

// mostSampled is how many operations of a partition give samples.
const mostSampled = 8

// samples come from answered operations that the search has placed.
func (p *modelPart) samples() (all []sample) {
	placed := slices.DeleteFunc(slices.Clone(p.notes), func(n *callNotes) bool { return !n.placed })
	for some := range slices.Chunk(placed, len(placed)/mostSampled+1) {
		n := some[0]
		all = append(all, sample{n.before, n.out}, sample{n.after, n.after})
		for _, out := range echoes(n.in, p.model.unknown) {
			all = append(all, sample{n.after, out})
		}
	}
	return slices.DeleteFunc(all, func(s sample) bool {
		return p.model.unknown != nil && reflect.TypeOf(s.out) != reflect.TypeOf(p.model.unknown)
	})
}

// probe is a step that the history does not have, so a panic counts as a rejection.
func (m *userModel) probe(state, in, out any) (next any, ok bool) {
	defer func() { _ = recover() }()
	m.work++
	ok, next = m.unguardedStep(state, in, out)
	return next, ok
}

func (m *userModel) accepts(state, in, out any) bool {
	_, ok := m.probe(state, in, out)
	return ok
}

// differ is false if Equal panics on the result of a probe.
func (m *userModel) differ(a, b any) bool {
	defer func() { _ = recover() }()
	return !m.unguardedEqual(a, b)
}

// rejectsWrite reports whether Step rejects an operation's unknown outcome in a state that the operation can change.
func (m *userModel) rejectsWrite(n *callNotes, samples []sample) bool {
	return slices.ContainsFunc(append(samples, sample{n.before, nil}), func(s sample) bool {
		next, ok := m.probe(s.state, n.in, s.out)
		return ok && m.differ(next, s.state) && !m.accepts(s.state, n.in, m.unknown)
	})
}

// blindSpot is the doubt about a true answer that Step accepts as it does an unknown outcome; nil if there is none.
// A test can accept it, because a correct model may allow one answer in every state, such as a cache's miss.
func (p *modelPart) blindSpot() *doubt.Doubt {
	m := p.model
	var samples []sample
	for _, n := range p.notes {
		if !n.placed || !reflect.DeepEqual(n.out, m.unknown) {
			continue
		}
		if samples == nil {
			samples = p.samples()
		}
		if m.isWildcard(n, samples) {
			return new(doubt.New(doubt.UnsoundModel, "remove that case from Step, "+useMarker, "an operation really returned %#v, which also stands for an unknown outcome, "+
				"and the Porcupine model's Step accepts it in place of the right output, so a wrong answer can pass", m.unknown))
		}
	}
	return nil
}

// isWildcard reports whether an operation's output does the work of another one, which Step accepts only in some states.
func (m *userModel) isWildcard(n *callNotes, samples []sample) bool {
	initial := m.initial()
	return slices.ContainsFunc(samples, func(s sample) bool {
		tellsApart := func(state any) bool { return !m.accepts(state, n.in, s.out) && m.accepts(state, n.in, n.out) }
		right, ok := m.probe(s.state, n.in, s.out)
		if !ok || !tellsApart(initial) && !tellsApart(n.before) {
			return false
		}
		next, ok := m.probe(s.state, n.in, n.out)
		return ok && !m.differ(next, right)
	})
}
