package checker

import (
	"cmp"
	"math"
	"reflect"
	"slices"

	"distsim/checker/internal/steps"
	"distsim/sim/history"
)

// descent searches a legal order depth first (Wing and Gong 1993). It remembers from where no
// order exists (Lowe 2017): the object's state, and who has a place. The cost of a turn grows with
// concurrency and with the distinct inputs of unknown outcome, not with the length of the history.
type descent[S, I, O any] struct {
	spec     completeSpec[S, I, O]
	limit    allowance
	steps    int64
	broken   bool // a step was refused for lack of budget
	full     bool // the choices reached mostChoices
	skipped  bool // doubtful operations were left out, so a failure proves nothing
	reach    uint64
	stuck    uint64 // as in finding
	compared int64  // dead ends

	answered []task[I, O] // by invocation
	doubtful []task[I, O] // likewise
	pending  unplaced     // the answered ones without a place
	deepest  int          // the most answered ones that had a place at once
	usable   []int32      // the doubtful ones without a place, sorted; of twins only the first
	used     []*use       // the doubtful ones with a place, in order
	asAsked  bool         // try what was asked for first, instead of what was answered first
	path     []turn[S]
	choices  []choice[S] // those of all turns
	dead     deadEnds[S]
	window   []int32 // memory for candidates
}

// task is an operation that wants a place.
type task[I, O any] struct {
	in         I
	out        O
	from, to   uint64
	looks      bool // it changes no state, though it may tell more about one
	comparable bool // in and out can be compared with ==
	placed     bool
	twin       int32 // the next doubtful one with the same input; 0: none
}

// turn is a place in the order: the state there, and what can come next.
type turn[S any] struct {
	state             S
	until             uint64 // the first return among the pending operations
	urgent            int32  // the operation that returned then
	taken             int32  // the operation placed to get here; -1: none
	begin, next, last int32  // its choices, and those that are left
	listed            bool   // no doubtful operation remains to be added to the choices
}

// choice is an operation that can come next, and the state that it leaves. Numbers from
// len(answered) on are doubtful ones.
type choice[S any] struct {
	task  int32
	rank  int32
	state S
}

// mostChoices bounds the memory of the path: 400 MB if states are strings.
var mostChoices = 1 << 24

// byDescent searches within so many steps of the specification.
func (s completeSpec[S, I, O]) byDescent(view []history.Op, limit allowance) finding {
	d := &descent[S, I, O]{spec: s, limit: limit, dead: deadEnds[S]{hash: s.hasher()},
		answered: make([]task[I, O], 0, len(view)), path: make([]turn[S], 0, len(view)), choices: make([]choice[S], 0, len(view))}
	d.load(view)
	d.pending = newUnplaced(len(d.answered))
	d.findTwins()
	found := d.run()
	f := finding{verdict: Violated, steps: d.steps, reach: d.reach, depth: d.deepest, full: d.full, stuck: d.stuck}
	f.work = d.steps + d.compared/comparisonsPerStep
	if d.broken && !d.full {
		f.steps = max(f.steps, limit.steps) // comparisons may have used it up
	}
	switch {
	case found:
		f.verdict = Holds
	case d.broken || d.skipped:
		f.verdict = Unknown
	}
	return f
}

// load makes tasks of the operations that can influence an answer.
func (d *descent[S, I, O]) load(view []history.Op) {
	matters, always := d.spec.mattering(view), plain(reflect.TypeFor[I]()) && plain(reflect.TypeFor[O]())
	for i := range view {
		o := &view[i]
		t := task[I, O]{in: o.Input.(I), from: o.Invoked, to: math.MaxUint64, looks: d.spec.ReadOnly(o.Input.(I))}
		t.comparable = always || canCompare(o.Input) && canCompare(o.Output)
		if o.Outcome == history.OK {
			t.out, t.to = o.Output.(O), o.Returned
			d.answered = append(d.answered, t)
		} else if from, ever := matters(*o); ever {
			t.from = max(t.from, from)
			d.doubtful = append(d.doubtful, t)
		}
	}
	slices.SortStableFunc(d.doubtful, func(a, b task[I, O]) int { return cmp.Compare(a.from, b.from) })
}

func canCompare(x any) bool { return comparableValue(reflect.ValueOf(x)) }

// comparableValue is reflect.Value.Comparable, which allocates for each struct.
func comparableValue(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Interface:
		return comparableValue(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if !comparableValue(v.Field(i)) {
				return false
			}
		}
		return true
	}
	return !v.IsValid() || v.Comparable()
}

// findTwins finds doubtful operations that ask for the same, so that only one is tried.
func (d *descent[S, I, O]) findTwins() {
	last := map[any]int{}
	for i := range d.doubtful {
		before, seen := 0, false
		if t := &d.doubtful[i]; t.comparable && len(d.doubtful) > 1 {
			before, seen = last[t.in]
			last[t.in] = i
		}
		if seen {
			d.doubtful[before].twin = int32(i)
		} else {
			d.usable = append(d.usable, int32(i))
		}
	}
}

// firstPatience is how many places a search tries without progress before it goes back.
var firstPatience = 1000

// run reports whether a legal order was found.
func (d *descent[S, I, O]) run() bool {
	if len(d.answered) == 0 {
		return true
	}
	d.enter(d.spec.Init(), -1)
	best, since, patience, back := int32(0), 0, firstPatience, 32
	for len(d.path) > 0 && !d.broken {
		if since++; d.pending.first() > best {
			best, since = d.pending.first(), 0
			d.dead.advance(best)
		} else if since > patience && len(d.path) > 1 {
			d.goBack(min(back, len(d.path)-1))
			since, patience, back = 0, 2*patience, 2*back
		}
		c, ok := d.nextChoice()
		if !ok {
			d.leave()
			continue
		}
		d.place(c.task)
		if d.pending.len == 0 {
			return true
		}
		if d.isDead(c.state) {
			d.unplace(c.task)
			continue
		}
		d.enter(c.state, c.task)
	}
	return false
}

// nextChoice takes a choice of the last turn. Doubtful operations rank last and are rarely needed,
// so they are listed only when the answered ones have failed, unless the order is by invocation.
func (d *descent[S, I, O]) nextChoice() (c choice[S], ok bool) {
	at := &d.path[len(d.path)-1]
	if !at.listed && (at.next == at.last || d.asAsked && at.next == at.begin) {
		d.listDoubtful(at)
	}
	if at.next == at.last {
		return c, false
	}
	at.next++
	return d.choices[at.next-1], true
}

func (d *descent[S, I, O]) task(i int32) *task[I, O] {
	if d.isDoubtful(i) {
		return &d.doubtful[int(i)-len(d.answered)]
	}
	return &d.answered[i]
}

func (d *descent[S, I, O]) isDoubtful(task int32) bool { return int(task) >= len(d.answered) }

// leave goes back from a turn without choices. Where all were tried, no order exists: after a
// doubtful operation, needed has left some out.
func (d *descent[S, I, O]) leave() {
	if at := &d.path[len(d.path)-1]; !d.isDoubtful(at.taken) {
		d.markDead(at.state)
	}
	d.pop()
}

// pop undoes the last turn.
func (d *descent[S, I, O]) pop() {
	at := d.path[len(d.path)-1]
	d.path, d.choices = d.path[:len(d.path)-1], d.choices[:at.begin]
	if at.taken >= 0 {
		d.unplace(at.taken)
	}
}

// goBack gives up so many places, and begins again there in another order: the search may have
// lost its way long before it noticed.
func (d *descent[S, I, O]) goBack(places int) {
	for range places {
		d.pop()
	}
	d.asAsked = !d.asAsked
	at := &d.path[len(d.path)-1]
	at.next = at.begin
	d.sort(d.choices[at.begin:at.last])
}

// step asks the specification.
func (d *descent[S, I, O]) step(state S, t *task[I, O]) (next S, ok bool) {
	if limit := d.limit.steps + d.limit.perOp*int64(d.deepest); d.steps >= limit || d.compared > limit && d.compared > d.spec.mostComparisons(limit) {
		d.broken = true
		return next, false
	}
	d.steps++
	steps.Count(d.steps)
	return d.spec.Step(state, t.in, t.out, t.to != math.MaxUint64)
}

// enter begins a turn, and lists the answered operations that can come next.
func (d *descent[S, I, O]) enter(state S, taken int32) {
	if len(d.choices) > mostChoices {
		d.broken, d.full = true, true
		return
	}
	begin := int32(len(d.choices))
	d.path = append(d.path, turn[S]{state: state, taken: taken, begin: begin, next: begin})
	at := &d.path[len(d.path)-1]
	window, urgent := d.candidates()
	at.urgent, at.until = urgent, d.answered[urgent].to
	d.stuck = max(d.stuck, at.until)
	for _, i := range window {
		t := &d.answered[i]
		next, ok := d.step(state, t)
		if !ok || !d.needed(at, i, next) {
			continue
		}
		if t.looks && d.spec.Equal(next, state) { // it may as well be now
			d.choices = append(d.choices[:begin], choice[S]{task: i, state: next})
			at.last, at.listed = begin+1, true
			return
		}
		d.offer(at, choice[S]{i, 1, next})
	}
	d.rank(at, begin)
}

// offer adds an answered operation to the last turn. Of those with the same input and answer only
// the first to return is tried: in any order they can change places so that it goes first.
func (d *descent[S, I, O]) offer(at *turn[S], c choice[S]) {
	t := &d.answered[c.task]
	for i := int(at.begin); t.comparable && i < len(d.choices); i++ {
		if other := &d.answered[d.choices[i].task]; other.comparable && any(other.in) == any(t.in) && any(other.out) == any(t.out) {
			if t.to < other.to {
				d.choices[i] = c
			}
			return
		}
	}
	d.choices = append(d.choices, c)
}

// listDoubtful adds operations that were never answered to the last turn, where they change something.
func (d *descent[S, I, O]) listDoubtful(at *turn[S]) {
	at.listed = true
	for _, i := range d.begun(at.until) {
		next, ok := d.step(at.state, &d.doubtful[i])
		if number := int32(len(d.answered)) + i; ok && !d.spec.Equal(next, at.state) && d.needed(at, number, next) {
			d.choices = append(d.choices, choice[S]{number, 2, next})
		}
	}
	d.rank(at, at.last)
}

// needed reports whether an operation needs the doubtful one that led to the last turn. If not,
// that one can come later or not at all, which is tried elsewhere.
func (d *descent[S, I, O]) needed(at *turn[S], task int32, next S) bool {
	if !d.isDoubtful(at.taken) {
		return true
	}
	before := d.path[len(d.path)-2].state
	other, ok := d.step(before, d.task(task))
	if !ok {
		return true
	}
	if d.spec.Equal(other, next) {
		return false
	}
	if task > at.taken { // of two doubtful ones that can change places, the first goes first
		return true
	}
	swapped, ok := d.step(other, d.task(at.taken))
	return !ok || !d.spec.Equal(swapped, next)
}

// rank adds the new choices, from an index on, to the last turn, and sorts those that are left:
// first what leaves the state as it is, then what lets the operation that was answered first have
// its place, then by the time of the answer.
func (d *descent[S, I, O]) rank(at *turn[S], from int32) {
	at.last = int32(len(d.choices))
	if at.last-at.next < 2 {
		return
	}
	for i := from; i < at.last; i++ {
		c := &d.choices[i]
		if d.spec.Equal(c.state, at.state) || c.task == at.urgent {
			c.rank = 0
		} else if _, ok := d.step(c.state, &d.answered[at.urgent]); ok {
			c.rank--
		}
	}
	d.sort(d.choices[at.next:])
}

func (d *descent[S, I, O]) sort(list []choice[S]) {
	slices.SortStableFunc(list, func(a, b choice[S]) int {
		if d.asAsked {
			return cmp.Compare(d.task(a.task).from, d.task(b.task).from)
		}
		return cmp.Or(int(a.rank-b.rank), cmp.Compare(d.task(a.task).to, d.task(b.task).to))
	})
}
