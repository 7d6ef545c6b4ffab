package checker

import (
	"fmt"

	"distsim/checker/internal/steps"
	"distsim/sim/history"
)

// Spec is the sequential specification of an object: how it would behave if
// operations came one at a time. S is its state, I an operation's input and O
// its answer. Name, Init and Step suffice; the rest makes checks faster and
// violations readable.
//
// Step must be pure and deterministic: it never changes the state it is given
// and, for one state and input, allows one next state.
type Spec[S, I, O any] struct {
	// Name says what is specified, for sentences: "register".
	Name string

	// Init returns the state before the first operation.
	Init func() S

	// Step reports whether, in this state, the operation may answer out, and the
	// state it leaves. With known false the outcome is unknown: out is
	// meaningless and every answer is possible. ("It never happened" needs no
	// case of its own: such an operation may take effect after all others.)
	Step func(state S, in I, out O, known bool) (next S, ok bool)

	// Equal compares states. Nil means ==, and then S must be comparable.
	Equal func(a, b S) bool

	// Hash gives equal states the same number and, ideally, others another; it
	// only makes long searches faster. Nil means none.
	Hash func(state S) uint64

	// Valid rejects inputs that the specification does not know. Nil accepts all.
	Valid func(in I) error

	// Partition names the independent object that an input concerns. A history
	// is linearizable if and only if that of each object is (locality, Herlihy
	// and Wing 1990, section 3.2), and small histories are much cheaper. Nil
	// means one object, named "".
	Partition func(in I) string

	// ReadOnly reports that an input never changes the state. Such an operation
	// constrains nothing when its answer is unknown, and is dropped.
	ReadOnly func(in I) bool

	// Matters narrows down when operations of unknown outcome can make a
	// difference; without it each can double the search. Given the operations of a
	// partition (answered and unknown, by invocation) it returns a function that
	// says of an unknown one: from which sequence number on its taking effect can
	// matter to any answer, or that it never can. It must err on the early side:
	// whenever the history has a legal order, it must have one in which the
	// operation takes effect after from, or not at all.
	Matters func(partition []history.Op) func(unknown history.Op) (from uint64, ever bool)

	// Order decides a partition without a search, if it can. It gets the operations by
	// invocation; those that failed have no effect. With Holds it returns an order in which they took effect, as
	// indices, and is believed only once that was checked. It may leave out unknown ones, and those
	// that changed nothing, which get their places by what they were answered.
	// Violated is believed, and Unknown leaves the partition to the search.
	Order func(partition []history.Op) (Verdict, []int)

	// Propose returns an order in which the operations of a partition may have taken effect, as
	// indices: that in which a server applied them, say. It is asked before a search begins, and is
	// believed and may leave out operations as with Order.
	Propose func(partition []history.Op) []int

	// Culprit finds the operation whose answer completed the shortest prefix without a legal order,
	// by return, if that takes no search; or it says that it cannot, as where there is none. It is
	// asked about partitions that Order called Violated, and once a search takes long.
	Culprit func(partition []history.Op) (index int, ok bool)

	// Refute looks for a few answers that contradict each other whatever came before, and returns their
	// operations, the culprit first, or nil. It is believed. It is asked when a long search has not got past
	// the sequence number stuck, and should take about as many steps as the budget. It is not asked if Culprit is
	// nil, so a specification that is derived from another and clears that field needs no change.
	Refute func(partition []history.Op, stuck uint64, budget Budget) []history.ID

	// Describe names an operation in reports: "deposit 5 for alice". Nil means as the input
	// prints. The general explanation uses it, and Result.Ops carry it as Asked.
	Describe func(in I) string

	// Explain says in one sentence why the culprit's answer is impossible: the
	// answer that completed the shortest prefix without a legal order. The
	// partition is whole: by invocation, with failed and later operations. Without a Sentence
	// the general one is used, about Ops if there are any: answers that exclude each other.
	Explain func(culprit history.Op, partition []history.Op) Explanation
}

// Explanation is why a history is impossible.
type Explanation struct {
	Anomaly  string       // the kind, in the field's terms: "stale read"
	Sentence string       // what was impossible, without the kind; every claim in it verified
	Ops      []history.Op // the operations it names, the culprit first
}

// Budget bounds the search, in steps of the specification per partition, so
// that the same history always gets the same verdict. Zero means DefaultBudget.
// With that or more, a partition of 2,000 operations or more gets another 256
// steps for each operation that the search has placed, so that length alone
// does not use up the budget.
type Budget int64

// Steps is how many steps all searches of this process have taken so far, nearly. It goes up while any
// of them is at work, which is how a watchdog tells a long judgement from one that hangs.
func Steps() int64 { return steps.Taken() }

// DefaultBudget decides anything but histories with many operations of unknown
// outcome, and gives up on those within seconds.
const DefaultBudget Budget = 2_000_000

func (b Budget) steps() int64 {
	if b <= 0 {
		return int64(DefaultBudget)
	}
	return int64(b)
}

// A completeSpec is a Spec without its types, and after withDefaults with its defaults. The search consists of its
// methods. Spec itself has none, because Go would compile them in every package that only names a specification.
type completeSpec struct {
	Spec[any, any, any]
	types *specTypes
}

// withDefaults fills in the defaults, or says what is missing.
func withDefaults(s completeSpec) (completeSpec, error) {
	if s.Init == nil || s.Step == nil {
		return s, fmt.Errorf("specification %q needs Init and Step", s.Name)
	}
	if s.Equal == nil {
		if t := s.types.state; !t.Comparable() {
			return s, fmt.Errorf("specification %q needs Equal: its state %v cannot be compared with ==", s.Name, t)
		}
		if state := s.Init(); !canCompare(state) {
			return s, fmt.Errorf("specification %q needs Equal: its state %T cannot be compared with ==", s.Name, state)
		}
		s.Equal = func(a, b any) bool { return a == b }
	}
	if s.Partition == nil {
		s.Partition = func(any) string { return "" }
	}
	if s.ReadOnly == nil {
		s.ReadOnly = func(any) bool { return false }
	}
	if s.Valid == nil {
		s.Valid = func(any) error { return nil }
	}
	return s, nil
}

// start returns slots for a search, of which slot 0 has the initial state.
func (s completeSpec) start(capacity int) states {
	slots := s.types.newStates(capacity)
	slots.set(0, s.Init())
	return slots
}

// subject names a partition in a sentence.
func (s completeSpec) subject(key string) string {
	switch {
	case key != "":
		return key
	case s.Name != "":
		return "the " + s.Name
	default:
		return "the object"
	}
}
