package checker

import (
	"slices"
	"strings"

	"distsim/sim/history"
)

// The guided search tries only the likely orders. It takes real steps of the specification, so an order that it finds is
// legal. Its failure proves nothing.
//
// Searching a prefix of the history is no shortcut: a search never gets past the first impossible answer, so it already
// costs no more than the shortest prefix without an order.

// anySpec is a specification without its types, so that code for it is compiled only once.
type anySpec = completeSpec[any, any, any]

// opaque reports whether the specification tells the search nothing about its operations, as is usual for a user's own.
func (s completeSpec[S, I, O]) opaque() bool {
	return s.Matters == nil && s.Order == nil && s.Culprit == nil
}

func (s completeSpec[S, I, O]) untyped() anySpec {
	hash := s.hasher()
	return anySpec{
		Init: func() any { return s.Init() },
		Step: func(state, in, out any, known bool) (any, bool) {
			return s.Step(as[S](state), in.(I), as[O](out), known)
		},
		Equal:    func(a, b any) bool { return s.Equal(as[S](a), as[S](b)) },
		Hash:     func(state any) uint64 { return hash(as[S](state)) },
		ReadOnly: func(in any) bool { return s.ReadOnly(in.(I)) },
	}
}

// as is a type assertion that turns nil into the zero value.
func as[T any](x any) T {
	value, _ := x.(T)
	return value
}

// byGuidance returns Holds or Unknown.
func byGuidance(s anySpec, view []history.Op, limit allowance) finding {
	limit.steps = min(limit.steps, max(limit.steps/4, firstRound*nextRound)) // its steps are slower
	f := guided(s, view).byDescent(view, limit)
	f.suspect = f.verdict == Violated && actsAsStringStore(s, view)
	if f.verdict != Holds {
		f.verdict = Unknown
	}
	return f
}

// guidedState is a state with those of its texts with which no output begins.
type guidedState struct {
	state  any
	unseen []string
	hidden bool // it has texts, and all are unseen
}

// guided follows the outputs: an operation of unknown outcome may only produce texts with which some output begins,
// and all hidden states count as one. For get, put and append, that loses no history that has a legal order.
func guided(s anySpec, view []history.Op) anySpec {
	var shown []string
	for i := range view {
		shown = append(shown, textsOf(outputOf(&view[i]))...)
	}
	slices.Sort(shown)
	seen := func(text string) bool {
		i, _ := slices.BinarySearch(shown, text)
		return i < len(shown) && strings.HasPrefix(shown[i], text)
	}
	g := s
	g.Init = func() any { return &guidedState{state: s.Init()} }
	g.Step = func(state, in, out any, known bool) (any, bool) {
		from := state.(*guidedState)
		next, ok := s.Step(from.state, in, out, known)
		if !ok {
			return nil, false
		}
		texts := textsOf(next)
		unseen := slices.DeleteFunc(texts, seen)
		isNew := func(text string) bool { return !slices.Contains(from.unseen, text) }
		return &guidedState{next, unseen, len(texts) > 0 && len(unseen) == len(texts)}, known || !slices.ContainsFunc(unseen, isNew)
	}
	g.Equal = func(a, b any) bool {
		x, y := a.(*guidedState), b.(*guidedState)
		return x.hidden && y.hidden || s.Equal(x.state, y.state)
	}
	g.Hash = func(state any) uint64 {
		if at := state.(*guidedState); !at.hidden {
			return s.Hash(at.state)
		}
		return 0
	}
	return g
}

// outputOf is the output as the client recorded it.
func outputOf(o *history.Op) any {
	if c, ok := o.Input.(modelCall); ok {
		return c.out
	}
	return o.Output
}

// actsAsStringStore reports whether the state is a string that each operation reads, replaces or appends to.
// It tries only a few states, so this is no proof.
func actsAsStringStore(s anySpec, view []history.Op) bool {
	if _, ok := s.Init().(string); !ok {
		return false
	}
	for i := range view {
		o := &view[i]
		step := func(state string) (next any, ok bool) {
			defer func() { _ = recover() }() // the state is invented
			if c, ok := o.Input.(modelCall); ok {
				return c.model.probe(state, c.in, c.out)
			}
			return s.Step(state, o.Input, o.Output, o.Outcome == history.OK)
		}
		reads := func(text string) bool {
			next, ok := step(text)
			return ok && next == text
		}
		a, okA := step("<a>")
		b, okB := step("<b>")
		suffix, appends := strings.CutPrefix(as[string](a), "<a>")
		writes := okA && okB && (a == b || appends && b == "<b>"+suffix)
		if !writes && !slices.ContainsFunc(textsOf(outputOf(o)), reads) {
			return false
		}
	}
	return true
}
