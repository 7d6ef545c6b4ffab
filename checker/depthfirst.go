package checker

import (
	"cmp"
	"hash/maphash"
	"math"
	"reflect"
	"slices"

	"distsim/checker/internal/steps"
	"distsim/sim/history"
)

// descent searches a legal order depth first (Wing and Gong 1993). It remembers from where no
// order exists (Lowe 2017): the object's state, and who has a place. The cost of a turn grows with
// concurrency and with the distinct inputs of unknown outcome, not with the length of the history.
type descent struct {
	spec     completeSpec
	limit    allowance
	steps    int64
	broken   bool // a step was refused for lack of budget
	full     bool // the choices reached mostChoices
	skipped  bool // doubtful operations were left out, so a failure proves nothing
	reach    uint64
	stuck    uint64 // as in finding
	compared int64  // dead ends

	answered []task   // by invocation
	doubtful []task   // likewise
	pending  unplaced // the answered ones without a place
	deepest  int      // the most answered ones that had a place at once
	usable   []int32  // the doubtful ones without a place, sorted; of twins only the first
	used     []*use   // the doubtful ones with a place, in order
	asAsked  bool     // try what was asked for first, instead of what was answered first
	path     []turn
	choices  []choice // those of all turns
	slots    states   // the initial state, those of the choices, and some spare ones
	dead     deadEnds
	window   []int32 // the result of candidates; empty once an answered operation has moved
	urgent   int32   // likewise
	last     int32   // the operation that has completed a legal order
}

// task is an operation that wants a place.
type task struct {
	in, out    any
	from, to   uint64
	index      int32 // in the view
	looks      bool  // it changes no state, though it may tell more about one
	comparable bool  // in and out can be compared with ==
	placed     bool
	twin       int32 // the next doubtful one with the same input; 0: none
}

// turn is a place in the order: the state there, and what can come next.
type turn struct {
	state             int32  // its slot
	until             uint64 // the first return among the pending operations
	urgent            int32  // the operation that returned then
	taken             int32  // the operation placed to get here; -1: none
	begin, next, last int32  // its choices, and those that are left
	listed            bool   // no doubtful operation remains to be added to the choices
}

// choice is an operation that can come next, and the state that it leaves. Numbers from
// len(answered) on are doubtful ones.
type choice struct {
	task  int32
	rank  int32
	state int32 // its slot
}

// mostChoices bounds the memory of the path: 470 MB if states are strings.
var mostChoices = 1 << 24

// spareSlots is how many states a turn needs besides those of the choices.
const spareSlots = 4

// byDescent searches within so many steps of the specification.
func (s completeSpec) byDescent(view []history.Op, limit allowance) finding {
	return s.newDescent(view, limit).decide()
}

func (s completeSpec) newDescent(view []history.Op, limit allowance) *descent {
	d := &descent{spec: s, limit: limit, slots: s.start(len(view) + spareSlots),
		dead:     deadEnds{hashed: s.Hash != nil || plain(s.types.state), seed: maphash.MakeSeed()},
		answered: make([]task, 0, len(view)), path: make([]turn, 0, len(view)), choices: make([]choice, 0, len(view))}
	d.load(view)
	d.pending = newUnplaced(len(d.answered))
	d.findTwins()
	return d
}

func (d *descent) decide() finding {
	found := d.run()
	f := finding{verdict: Violated, steps: d.steps, reach: d.reach, depth: d.deepest, full: d.full, stuck: d.stuck}
	f.work = d.steps + d.compared/comparisonsPerStep
	if d.broken && !d.full {
		f.steps = max(f.steps, d.limit.steps) // comparisons may have used it up
	}
	switch {
	case found:
		f.verdict = Holds
	case d.broken || d.skipped:
		f.verdict = Unknown
	}
	return f
}

// order is the legal one that the search has found, as indexes of the view.
func (d *descent) order() (indexes []int) {
	if len(d.answered) == 0 {
		return nil
	}
	for _, at := range d.path[1:] {
		indexes = append(indexes, int(d.task(at.taken).index))
	}
	return append(indexes, int(d.task(d.last).index))
}

// load makes tasks of the operations that can influence an answer.
func (d *descent) load(view []history.Op) {
	matters, always := d.spec.mattering(view), plain(d.spec.types.input) && plain(d.spec.types.output)
	for i := range view {
		o := &view[i]
		t := task{index: int32(i), in: o.Input, from: o.Invoked, to: math.MaxUint64, looks: d.spec.ReadOnly(o.Input)}
		t.comparable = always || canCompare(o.Input) && canCompare(o.Output)
		if o.Outcome == history.OK {
			t.out, t.to = o.Output, o.Returned
			d.answered = append(d.answered, t)
		} else if from, ever := matters(*o); ever {
			t.from = max(t.from, from)
			d.doubtful = append(d.doubtful, t)
		}
	}
	slices.SortStableFunc(d.doubtful, func(a, b task) int { return cmp.Compare(a.from, b.from) })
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
func (d *descent) findTwins() {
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
func (d *descent) run() bool {
	if len(d.answered) == 0 {
		return true
	}
	d.enter(0, -1)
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
			d.last = c.task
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
func (d *descent) nextChoice() (c choice, ok bool) {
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

func (d *descent) task(i int32) *task {
	if d.isDoubtful(i) {
		return &d.doubtful[int(i)-len(d.answered)]
	}
	return &d.answered[i]
}

func (d *descent) isDoubtful(task int32) bool { return int(task) >= len(d.answered) }

// leave goes back from a turn without choices. Where all were tried, no order exists: after a
// doubtful operation, needed has left some out.
func (d *descent) leave() {
	if at := &d.path[len(d.path)-1]; !d.isDoubtful(at.taken) {
		d.markDead(at.state)
	}
	d.pop()
}

// pop undoes the last turn.
func (d *descent) pop() {
	at := d.path[len(d.path)-1]
	d.path, d.choices = d.path[:len(d.path)-1], d.choices[:at.begin]
	if at.taken >= 0 {
		d.unplace(at.taken)
	}
}

// goBack gives up so many places, and begins again there in another order: the search may have
// lost its way long before it noticed.
func (d *descent) goBack(places int) {
	for range places {
		d.pop()
	}
	d.asAsked = !d.asAsked
	at := &d.path[len(d.path)-1]
	at.next = at.begin
	d.sort(d.choices[at.begin:at.last])
}

// spare is the first slot that no choice has.
func (d *descent) spare() int32 { return int32(len(d.choices)) + 1 }

// step asks the specification, and puts the state after the operation into the slot next.
func (d *descent) step(next, state int32, t *task) bool {
	if limit := d.limit.steps + d.limit.perOp*int64(d.deepest); d.steps >= limit || d.compared > limit && d.compared > d.spec.mostComparisons(limit) {
		d.broken = true
		return false
	}
	d.steps++
	steps.Count(d.steps)
	return d.slots.step(next, state, t.in, t.out, t.to != math.MaxUint64)
}

// enter begins a turn, and lists the answered operations that can come next.
func (d *descent) enter(state, taken int32) {
	if len(d.choices) > mostChoices {
		d.broken, d.full = true, true
		return
	}
	begin := int32(len(d.choices))
	d.path = append(d.path, turn{state: state, taken: taken, begin: begin, next: begin})
	at := &d.path[len(d.path)-1]
	window, urgent := d.candidates()
	at.urgent, at.until = urgent, d.answered[urgent].to
	d.stuck = max(d.stuck, at.until)
	for _, i := range window {
		t := &d.answered[i]
		next := d.spare()
		if !d.step(next, state, t) || !d.needed(at, i, next) {
			continue
		}
		if t.looks && d.slots.equal(next, state) { // it may as well be now
			d.choices = d.choices[:begin]
			if next != d.spare() {
				d.slots.copy(d.spare(), next)
			}
			d.choices = append(d.choices, choice{task: i, state: d.spare()})
			at.last, at.listed = begin+1, true
			return
		}
		d.offer(at, choice{i, 1, next})
	}
	d.rank(at, begin)
}

// offer adds an answered operation to the last turn. Of those with the same input and answer only
// the first to return is tried: in any order they can change places so that it goes first.
func (d *descent) offer(at *turn, c choice) {
	t := &d.answered[c.task]
	for i := int(at.begin); t.comparable && i < len(d.choices); i++ {
		if other := &d.answered[d.choices[i].task]; other.comparable && other.in == t.in && other.out == t.out {
			if t.to < other.to {
				d.slots.copy(d.choices[i].state, c.state)
				d.choices[i].task = c.task
			}
			return
		}
	}
	d.choices = append(d.choices, c)
}

// listDoubtful adds operations that were never answered to the last turn, where they change something.
func (d *descent) listDoubtful(at *turn) {
	at.listed = true
	for _, i := range d.begun(at.until) {
		next := d.spare()
		ok := d.step(next, at.state, &d.doubtful[i])
		if number := int32(len(d.answered)) + i; ok && !d.slots.equal(next, at.state) && d.needed(at, number, next) {
			d.choices = append(d.choices, choice{number, 2, next})
		}
	}
	d.rank(at, at.last)
}

// needed reports whether an operation needs the doubtful one that led to the last turn. If not,
// that one can come later or not at all, which is tried elsewhere.
func (d *descent) needed(at *turn, task, next int32) bool {
	return !d.isDoubtful(at.taken) || d.dependsOnTaken(at, task, next)
}

// dependsOnTaken is the rare case of needed, which is apart so that Go inlines the common one.
func (d *descent) dependsOnTaken(at *turn, task, next int32) bool {
	before := d.path[len(d.path)-2].state
	other := next + 1
	if !d.step(other, before, d.task(task)) {
		return true
	}
	if d.slots.equal(other, next) {
		return false
	}
	if task > at.taken { // of two doubtful ones that can change places, the first goes first
		return true
	}
	swapped := other + 1
	return !d.step(swapped, other, d.task(at.taken)) || !d.slots.equal(swapped, next)
}

// rank adds the new choices, from an index on, to the last turn, and sorts those that are left:
// first what leaves the state as it is, then what lets the operation that was answered first have
// its place, then by the time of the answer.
func (d *descent) rank(at *turn, from int32) {
	at.last = int32(len(d.choices))
	if at.last-at.next < 2 {
		return
	}
	for i := from; i < at.last; i++ {
		c := &d.choices[i]
		if d.slots.equal(c.state, at.state) || c.task == at.urgent {
			c.rank = 0
		} else if d.step(d.spare(), c.state, &d.answered[at.urgent]) {
			c.rank--
		}
	}
	d.sort(d.choices[at.next:])
}

func (d *descent) sort(list []choice) {
	slices.SortStableFunc(list, func(a, b choice) int {
		switch {
		case d.asAsked:
			return cmp.Compare(d.task(a.task).from, d.task(b.task).from)
		case a.rank != b.rank:
			return int(a.rank - b.rank)
		}
		return cmp.Compare(d.task(a.task).to, d.task(b.task).to)
	})
}
