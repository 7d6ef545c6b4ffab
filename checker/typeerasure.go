package checker

import (
	"hash/maphash"
	"reflect"
)

// Go compiles generic code again in each package that instantiates it, and so in a user's test after each edit.
// This file is all that it compiles for a Spec: the search sees states, inputs and outputs only as any.

// specTypes is what the search knows about the types of a specification.
type specTypes struct {
	state, input, output reflect.Type

	step any // the Step of the Spec, with its types

	isInput, isOutput func(any) bool
	newStates         func(capacity int) states
}

// states holds states of a specification in numbered slots. They keep their type there, so a step allocates nothing.
// A slot must be written before it is read, and before the next higher one is written.
type states interface {
	// step writes the state after an operation, unless the specification rejects that.
	step(to, from int32, in, out any, known bool) bool
	copy(to, from int32)
	equal(a, b int32) bool
	equalTo(state any, slot int32) bool
	// hash needs Spec.Hash, or a state that is a plain value.
	hash(slot int32, seed maphash.Seed) uint64
	set(slot int32, state any)
	get(slot int32) any
}

// erase returns a specification without its types. What is nil in s stays nil.
func erase[S, I, O any](s Spec[S, I, O]) completeSpec {
	e := completeSpec{Spec: Spec[any, any, any]{
		Name: s.Name, Matters: s.Matters, Order: s.Order, Propose: s.Propose,
		Culprit: s.Culprit, Refute: s.Refute, Explain: s.Explain,
	}}
	equal := s.Equal
	if equal == nil {
		equal = func(a, b S) bool { return any(a) == any(b) }
	} else {
		e.Equal = func(a, b any) bool { return s.Equal(as[S](a), as[S](b)) }
	}
	if s.Init != nil {
		e.Init = func() any { return s.Init() }
	}
	if s.Step != nil {
		e.Step = func(state, in, out any, known bool) (any, bool) {
			return s.Step(as[S](state), in.(I), as[O](out), known)
		}
	}
	if s.Hash != nil {
		e.Hash = func(state any) uint64 { return s.Hash(as[S](state)) }
	}
	if s.Valid != nil {
		e.Valid = func(in any) error { return s.Valid(in.(I)) }
	}
	if s.Partition != nil {
		e.Partition = func(in any) string { return s.Partition(in.(I)) }
	}
	if s.ReadOnly != nil {
		e.ReadOnly = func(in any) bool { return s.ReadOnly(in.(I)) }
	}
	if s.Describe != nil {
		e.Describe = func(in any) string { return s.Describe(in.(I)) }
	}
	e.types = &specTypes{
		state: reflect.TypeFor[S](), input: reflect.TypeFor[I](), output: reflect.TypeFor[O](),
		step: s.Step, isInput: is[I], isOutput: is[O],
		newStates: func(capacity int) states {
			return &typedStates[S, I, O]{next: s.Step, same: equal, digest: s.Hash, slots: make([]S, 0, capacity)}
		},
	}
	return e
}

// as is a type assertion that turns nil into the zero value.
func as[T any](x any) T {
	value, _ := x.(T)
	return value
}

func is[T any](x any) bool {
	_, ok := x.(T)
	return ok
}

type typedStates[S, I, O any] struct {
	next   func(S, I, O, bool) (S, bool)
	same   func(a, b S) bool
	digest func(S) uint64
	slots  []S
}

func (t *typedStates[S, I, O]) step(to, from int32, in, out any, known bool) bool {
	output, _ := out.(O)
	next, ok := t.next(t.slots[from], in.(I), output, known)
	if ok {
		t.write(to, next)
	}
	return ok
}

func (t *typedStates[S, I, O]) write(slot int32, state S) {
	if int(slot) == len(t.slots) {
		t.slots = append(t.slots, state)
		return
	}
	t.slots[slot] = state
}

func (t *typedStates[S, I, O]) copy(to, from int32) { t.slots[to] = t.slots[from] }

func (t *typedStates[S, I, O]) equal(a, b int32) bool { return t.same(t.slots[a], t.slots[b]) }

func (t *typedStates[S, I, O]) equalTo(state any, slot int32) bool {
	return t.same(as[S](state), t.slots[slot])
}

func (t *typedStates[S, I, O]) hash(slot int32, seed maphash.Seed) uint64 {
	if t.digest != nil {
		return t.digest(t.slots[slot])
	}
	return maphash.Comparable(seed, any(t.slots[slot]))
}

func (t *typedStates[S, I, O]) set(slot int32, state any) { t.write(slot, as[S](state)) }

func (t *typedStates[S, I, O]) get(slot int32) any { return t.slots[slot] }
