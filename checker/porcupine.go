package checker

import (
	"github.com/anishathalye/porcupine"

	"distsim/checker/internal/steps"
	"distsim/sim/history"
)

// porcupineRun decides one view of one partition: operations answered or unknown, by
// invocation. It hands Porcupine a model whose Step counts, and refuses
// everything once the budget is spent, so that the search unwinds in linear
// time. That is sound: a legal order found is made of steps really taken, and
// "no legal order" is believed only if no step was ever refused for lack of
// budget.
type porcupineRun struct {
	spec     completeSpec
	slots    states // for one step
	loaded   *place // the place whose state is in slot 0
	limit    int64
	steps    int64
	compared int64 // states, which takes most of the time without a Hash
	broken   bool  // a step was refused for lack of budget
	room     int64 // points that Porcupine may still store
	reach    uint64
	guard    *guard

	mostCompared int64
}

// call is one operation as the model sees it, passed to Porcupine by pointer so
// that nothing is boxed.
type call struct {
	in   any
	out  any
	from uint64 // when it was invoked or, in doubt, begins to matter
	kind callKind
}

type callKind uint8

const (
	answered callKind = iota
	inDoubt
	// theEnd is invoked after every answer. Before it, an operation in doubt is
	// tried only where it changes the state: elsewhere it might as well come
	// later. After it, whatever is still in doubt never happened.
	theEnd
)

// place is a point of the search: the object's state, and whether the end has
// come.
type place struct {
	state any
	over  bool
}

// porcupineMemory bounds the bytes that Porcupine stores: a bit for each operation at each point
// of its search, which is quadratic in the length of a history.
var porcupineMemory int64 = 1 << 30

// porcupineRoom is how many points of a history of so many operations fit into porcupineMemory.
func porcupineRoom(ops int) int64 {
	const overhead = 128 // the entry of its cache, and the state
	return porcupineMemory / int64(ops/8+overhead)
}

// porcupineCanReach reports whether Porcupine has the steps and the memory to place so many
// operations. If they are known to have an order, it can decide nothing without.
func porcupineCanReach(depth, ops int, limit int64) bool {
	return int64(depth) <= min(limit, porcupineRoom(ops))
}

// byPorcupine searches within the budget.
func (s completeSpec) byPorcupine(view []history.Op, limit int64) finding {
	run := &porcupineRun{spec: s, limit: limit, room: porcupineRoom(len(view)), guard: newGuard(), mostCompared: s.mostComparisons(limit)}
	run.slots = s.start(2) // here, because Porcupine's goroutine must not panic
	first := &place{state: run.slots.get(0)}
	run.loaded = first
	model := porcupine.Model{
		Init:  func() any { return first },
		Step:  run.step,
		Equal: run.equal,
	}
	if s.Hash != nil {
		model.Hash = run.hash
	}
	legal := run.guard.watch(func() bool { return porcupine.CheckOperations(model, run.operations(view)) })
	f := finding{verdict: Violated, steps: run.steps, reach: run.reach, work: run.steps + run.compared/comparisonsPerStep}
	switch {
	case legal:
		f.verdict = Holds
	case run.broken && run.compared > run.mostCompared:
		f.verdict, f.steps = Unknown, limit
	case run.broken:
		f.verdict, f.full = Unknown, run.steps < limit
	}
	return f
}

func (r *porcupineRun) step(state, input, _ any) (ok bool, next any) {
	if r.steps >= r.limit || r.compared > r.mostCompared || r.room <= 0 || r.guard.fault != nil {
		r.broken = true
		return false, nil
	}
	r.steps++
	steps.Count(r.steps)
	defer r.guard.leave()
	r.guard.inside = true
	ok, next = r.take(state, input)
	r.guard.inside = false
	if ok {
		r.room--
	}
	return ok, next
}

func (r *porcupineRun) take(state, input any) (bool, any) {
	at, c := state.(*place), input.(*call)
	r.reach = max(r.reach, c.from)
	switch {
	case c.kind == theEnd:
		return true, &place{state: at.state, over: true}
	case at.over:
		return true, at
	}
	const current, next = 0, 1
	if r.loaded != at {
		r.slots.set(current, at.state)
		r.loaded = at
	}
	ok := r.slots.step(next, current, c.in, c.out, c.kind == answered)
	same := ok && r.slots.equal(next, current)
	switch {
	case !ok || same && c.kind == inDoubt:
		return false, nil
	case same:
		return true, at
	}
	return true, &place{state: r.slots.get(next)}
}

func (r *porcupineRun) equal(a, b any) (same bool) {
	defer r.guard.leave()
	r.guard.inside = true
	r.compared++
	steps.Count(r.compared)
	x, y := a.(*place), b.(*place)
	same = x == y || x.over == y.over && r.spec.Equal(x.state, y.state)
	r.guard.inside = false
	if same { // the point of the last step was stored before
		r.room++
	}
	return same
}

func (r *porcupineRun) hash(state any) (h uint64) {
	defer r.guard.leave()
	r.guard.inside = true
	h = r.spec.Hash(state.(*place).state)
	r.guard.inside = false
	return h
}

// operations translates a view. Sequence numbers serve as times; whatever is in
// doubt returns after the end.
func (r *porcupineRun) operations(view []history.Op) []porcupine.Operation {
	matters := r.spec.mattering(view)
	calls := make([]call, 0, len(view)+1) // never grows: Porcupine holds pointers into it
	list := make([]porcupine.Operation, 0, len(view)+1)
	add := func(c call, process int, to uint64) {
		calls = append(calls, c)
		list = append(list, porcupine.Operation{
			ClientId: process, Input: &calls[len(calls)-1], Call: int64(c.from), Return: int64(to),
		})
	}
	end := lastNumber(view) + 1
	for i := range view {
		o := &view[i]
		if o.Outcome == history.OK {
			add(call{in: o.Input, out: o.Output, from: o.Invoked}, o.Process, o.Returned)
		} else if from, ever := matters(*o); ever {
			add(call{in: o.Input, from: max(from, o.Invoked), kind: inDoubt}, o.Process, end+uint64(2+i))
		}
	}
	if len(list) > 0 {
		add(call{from: end, kind: theEnd}, -1, end+1)
	}
	return list
}

// mattering asks the specification which unknown outcomes make a difference, if
// it can tell and there are any.
func (s completeSpec) mattering(view []history.Op) func(history.Op) (uint64, bool) {
	for i := range view {
		if view[i].Outcome == history.Unknown && s.Matters != nil {
			return s.Matters(view)
		}
	}
	return func(o history.Op) (uint64, bool) { return o.Invoked, true }
}

// lastNumber is the greatest sequence number in the view.
func lastNumber(view []history.Op) uint64 {
	var last uint64
	for i := range view {
		last = max(last, view[i].Invoked, view[i].Returned)
	}
	return last
}
