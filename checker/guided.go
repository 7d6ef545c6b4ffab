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

// opaque reports whether the specification tells the search nothing about its operations, as is usual for a user's own.
func (s completeSpec) opaque() bool {
	return s.Matters == nil && s.Order == nil && s.Culprit == nil
}

// withStates returns a specification of the same operations, with the Init, Step, Equal and Hash of another.
func (s completeSpec) withStates(other Spec[any, any, any]) completeSpec {
	derived := erase(other)
	derived.ReadOnly = s.ReadOnly
	derived.types.input, derived.types.output = s.types.input, s.types.output
	return derived
}

// ofShortcut is the part of a round's allowance that a search of only some orders gets.
func (a allowance) ofShortcut() allowance {
	a.steps = min(a.steps, max(a.steps/4, firstRound*nextRound))
	return a
}

// byShortcuts returns Holds or Unknown.
func byShortcuts(s completeSpec, view []history.Op, limit allowance) finding {
	f := byGuidance(s, view, limit)
	if f.verdict == Holds || f.suspicion != "" {
		return f
	}
	return byOmission(s, view, limit).after(f)
}

// byGuidance returns Holds or Unknown.
func byGuidance(s completeSpec, view []history.Op, limit allowance) finding {
	f := guided(s, view).byDescent(view, limit.ofShortcut())
	if f.verdict == Violated && actsAsStore(s, view) {
		f.suspicion = "the model acts like a store with get, put and append, for which an answer is impossible; check with spec.KV to be sure"
	}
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
func guided(s completeSpec, view []history.Op) completeSpec {
	var shown []string
	for i := range view {
		shown = append(shown, textsOf(outputOf(&view[i]))...)
	}
	slices.Sort(shown)
	seen := func(text string) bool {
		i, _ := slices.BinarySearch(shown, text)
		return i < len(shown) && strings.HasPrefix(shown[i], text)
	}
	var g Spec[any, any, any]
	hash := s.hasher()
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
			return hash(at.state)
		}
		return 0
	}
	return s.withStates(g)
}

// outputOf is the output as the client recorded it.
func outputOf(o *history.Op) any {
	if c, ok := o.Input.(modelCall); ok {
		return c.out
	}
	return o.Output
}

// actsAsStringStore reports whether each operation reads, replaces or appends to the state, which is a string.
// It tries only a few states, so this is no proof.
func actsAsStringStore(s completeSpec, view []history.Op) bool {
	for i := range view {
		o := &view[i]
		reads := func(text string) bool {
			next, ok := tryStep(s, text, o)
			return ok && next == text
		}
		a, okA := tryStep(s, "<a>", o)
		b, okB := tryStep(s, "<b>", o)
		suffix, appends := strings.CutPrefix(as[string](a), "<a>")
		writes := okA && okB && (a == b || appends && b == "<b>"+suffix)
		if !writes && !slices.ContainsFunc(textsOf(outputOf(o)), reads) {
			return false
		}
	}
	return true
}

// actsAsStore also covers texts within a state, as in a map. Such a state cannot be invented, so it applies the
// operations in turn: each must set or append what it writes to the initial state, and some output must show that.
func actsAsStore(s completeSpec, view []history.Op) bool {
	var written, shown []string
	state := s.Init()
	if _, ok := state.(string); ok {
		return actsAsStringStore(s, view)
	}
	for i := range view {
		o := &view[i]
		shown = append(shown, textsOf(outputOf(o))...)
		next, ok := tryStep(s, state, o)
		if !ok {
			continue
		}
		alone, _ := tryStep(s, s.Init(), o)
		before, own := append(textsOf(state), ""), textsOf(alone)
		for _, text := range textsOf(next) {
			ends := func(suffix string) bool {
				start, ok := strings.CutSuffix(text, suffix)
				return ok && slices.Contains(before, start)
			}
			if !ends("") && !slices.ContainsFunc(own, ends) {
				return false
			}
		}
		state, written = next, append(written, own...)
	}
	return slices.ContainsFunc(written, func(text string) bool {
		return text != "" && slices.ContainsFunc(shown, func(out string) bool { return strings.HasPrefix(out, text) })
	})
}

// tryStep is a step that no order need have, so a panic counts as a rejection.
func tryStep(s completeSpec, state any, o *history.Op) (next any, ok bool) {
	defer func() { _ = recover() }()
	if c, ok := o.Input.(modelCall); ok {
		return c.model.probe(state, c.in, c.out)
	}
	return s.Step(state, o.Input, o.Output, o.Outcome == history.OK)
}
