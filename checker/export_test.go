package checker

import (
	"hash/maphash"

	"github.com/anishathalye/porcupine"

	"distsim/sim/history"
)

// Decide is the verdict on a history of one object alone, without words for a violation.
func Decide[S, I, O any](h []history.Op, spec Spec[S, I, O]) Verdict {
	s, err := withDefaults(erase(spec))
	if err != nil {
		panic(err)
	}
	q := inquiry{spec: s, ops: h}
	if f := s.settle(h, 0); f.verdict != Unknown {
		return f.verdict
	}
	return s.decide(q.view(everything, nil), 0).verdict
}

// SetPatience lets searches go back sooner, until the function that it returns is called.
func SetPatience(places int) (reset func()) {
	before := firstPatience
	firstPatience = places
	return func() { firstPatience = before }
}

// ByDescent is the verdict of our own search alone.
func ByDescent[S, I, O any](h []history.Op, spec Spec[S, I, O]) Verdict {
	s, err := withDefaults(erase(spec))
	if err != nil {
		panic(err)
	}
	q := inquiry{spec: s, ops: h}
	return s.byDescent(q.view(everything, nil), allowance{steps: 1_000_000}).verdict
}

// ByPorcupine is the verdict of Porcupine alone.
func ByPorcupine[S, I, O any](h []history.Op, spec Spec[S, I, O], limit int64) Verdict {
	s, err := withDefaults(erase(spec))
	if err != nil {
		panic(err)
	}
	q := inquiry{spec: s, ops: h}
	return s.byPorcupine(q.view(everything, nil), limit).verdict
}

// SetMemory lowers the searches' limits on memory, until the function that it returns is called.
func SetMemory(choices int, porcupineBytes int64) (reset func()) {
	oldChoices, oldBytes := mostChoices, porcupineMemory
	mostChoices, porcupineMemory = choices, porcupineBytes
	return func() { mostChoices, porcupineMemory = oldChoices, oldBytes }
}

// ByGuidance is the result of the guided search alone, for a model without partitions.
func ByGuidance(h []history.Op, model porcupine.Model, unknown any) (holds, exhausted bool) {
	p := (&userModel{Model: model, h: h, seed: maphash.MakeSeed(), unknown: unknown, declared: true}).partitions()[0]
	s, _ := withDefaults(erase(p.spec()))
	f := byGuidance(s, p.ops, allowance{steps: 1_000_000})
	return f.verdict == Holds, f.exhausted != 0
}

// IsShipped reports whether a Step is exempt from the check for determinism.
var IsShipped = isShipped
