package minimize

import (
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// An edit is a change to a copy of the current schedule.
type edit struct {
	*search
	list     []step
	m        *manner
	boots    int  // the steps at the start, which stay
	from, to int  // a random stretch
	one      step // of that stretch
}

// A move is a kind of edit.
type move struct {
	apply  func(*edit)
	weight int
	fine   bool // it gains too little for a long schedule
}

var moves = []move{
	{(*edit).cut, 8, false},
	{(*edit).splice, 6, false},
	{(*edit).dropNode, 8, false},
	{(*edit).dropType, 6, false},
	{(*edit).dropLeaves, 6, false},
	{(*edit).dropIdle, 10, false},
	{(*edit).calm, 1, false},
	{(*edit).changeFault, 2, false},
	{(*edit).timing, 4, true},
	{(*edit).postpone, 3, true},
	{(*edit).closeGap, 2, true},
	{(*edit).redrive, 2, true},
	{(*edit).rest, 2, true},
	{(*edit).changeDraw, 2, true},
	{(*edit).shift, 4, true},
	{(*edit).insert, 1, true},
	{(*edit).rename, 2, true},
	{(*edit).rematch, 2, true},
}

const (
	heaviestMove = 10
	longSchedule = 200
)

// mutate applies a random move.
func (s *search) mutate(list []step, m *manner) []step {
	e, r := &s.edit, &s.random
	*e = edit{search: s, list: list, m: m}
	for e.boots < len(list) && list[e.boots].kind == boot {
		e.boots++
	}
	n := len(list) - e.boots
	if n == 0 {
		return list
	}
	move := &moves[r.intn(len(moves))]
	for r.intn(heaviestMove) >= move.weight || move.fine && n > longSchedule {
		move = &moves[r.intn(len(moves))]
	}
	size := r.size(n)
	if n > longSchedule/2 || r.oneIn(2) {
		size = max(size, r.size(n))
	}
	e.from = e.boots + min(max(r.intn(n-size+1+size/2)-size/4, 0), n-size) // the ends are as likely as the middle
	e.to = e.from + size
	e.one = list[e.from+r.intn(size)]
	if s.ask.FaultPrice > 0 && r.oneIn(8) {
		e.skipOperations()
	} else {
		move.apply(e)
	}
	return e.list
}

func (e *edit) stretch() []step { return e.list[e.from:e.to] }

// withBoots is the stretch, and the first boots if it follows them.
func (e *edit) withBoots() []step {
	if e.from == e.boots {
		return e.list[:e.to]
	}
	return e.stretch()
}

// ids is an empty set of steps. A step's index in it is its id plus one.
func (e *edit) ids() []bool {
	e.marks = zeros(e.marks, len(e.current.steps)+1)
	return e.marks
}

func (e *edit) drop(which func(step) bool) {
	kept := slices.DeleteFunc(e.stretch(), which)
	e.list = append(e.list[:e.from+len(kept)], e.list[e.to:]...)
}

// cut removes the stretch, and mostly its time too.
func (e *edit) cut() {
	if e.from > 0 && !e.random.oneIn(4) {
		gap := max(e.list[e.to-1].at-e.list[e.from-1].at, 0)
		for i := e.to; i < len(e.list); i++ {
			e.list[i].at -= gap
		}
	}
	keepsFaults := e.random.oneIn(2)
	for i := e.from; i < e.to; i++ {
		e.list[i].at = 0
	}
	e.drop(func(x step) bool { return x.kind < boot || !keepsFaults })
}

// splice cuts from one step to a later one of its type, perhaps with other nodes in the same roles.
func (e *edit) splice() {
	list, r := e.list, &e.random
	i, j := e.from, min(e.to, len(list)-1)
	if n := len(list) - e.boots; n > longSchedule/2 && r.oneIn(2) {
		i, j = e.boots+r.size(n)-1, len(list)-r.size(n)
		i, j = min(i, j), max(i, j)
	}
	sameNode := r.oneIn(2)
	for k := j; k > i; k-- {
		if list[k].typ == list[i].typ && list[k].kind == list[i].kind && (!sameNode || list[k].node == list[i].node) {
			j = k
			break
		}
	}
	if !sameNode {
		part, stays, renamed := list[j:], &list[i], &list[j]
		if r.oneIn(2) {
			part, stays, renamed = list[:i+1], renamed, stays
		}
		swap(part, stays.node, renamed.node)
		swap(part, stays.from, renamed.from)
	}
	e.from, e.to, e.m.exact = i, j, false
	if r.oneIn(2) {
		e.carryDraws(0)
	}
	e.cut()
}

func (e *edit) dropNode() {
	id, unheard := e.one.node, e.random.oneIn(2)
	if e.random.oneIn(3) {
		e.carryDraws(id)
	}
	e.drop(func(x step) bool { return x.node == id || unheard && x.from == id && id != 0 })
}

func (e *edit) dropType() {
	everywhere := e.random.oneIn(2)
	e.drop(func(x step) bool { return x.typ == e.one.typ && (everywhere || x.node == e.one.node) })
}

// skipOperations lets a client begin with what it draws in a later step, in place of the operations before that.
// Otherwise only faults could get it past those in few steps.
func (e *edit) skipOperations() {
	at := slices.IndexFunc(e.list[e.from:], func(x step) bool { return x.node.IsClient() && len(x.draws) > 0 })
	if at < 0 {
		return
	}
	at += e.from
	later := e.list[at]
	first := slices.IndexFunc(e.list[:e.boots], func(x step) bool { return x.node == later.node })
	if first < 0 {
		return
	}
	e.list[first].draws = later.draws
	for i := at + 1; i < len(e.list); i++ {
		if e.list[i].source == later.id {
			e.list[i].source = e.list[first].id
		}
	}
	e.from, e.to, e.m.exact = e.boots, at+1, false
	e.drop(func(x step) bool { return x.node == later.node || x.from == later.node })
}

// dropLeaves removes steps none of whose messages are delivered.
func (e *edit) dropLeaves() {
	sort := e.random.intn(4)
	e.dropUnheard(func(x *step) bool {
		return [...]bool{true, x.typ == e.one.typ, x.node == e.one.node, x.kind == timer}[sort]
	})
}

// dropIdle is dropLeaves for the steps of servers that change nothing, or no more than some others do.
func (e *edit) dropIdle() {
	var ignored uint64
	for e.random.oneIn(2) {
		ignored |= e.list[e.from+e.random.intn(e.to-e.from)].changes
	}
	e.dropUnheard(func(x *step) bool { return x.changes&^ignored == 0 && x.node.IsServer() })
}

func (e *edit) dropUnheard(which func(*step) bool) {
	heard := e.ids()
	for i := len(e.list) - 1; i >= e.from; i-- {
		x := &e.list[i]
		if i < min(e.to, len(e.list)-1) && !heard[x.id+1] && x.kind <= timer && which(x) {
			*x = skipped
		} else if x.kind == deliver {
			heard[x.source+1] = true
		}
	}
	e.drop(func(x step) bool { return x.kind == deliver && x.node == 0 })
}

// calm lets things happen on time.
func (e *edit) calm() {
	ownMessagesFirst(e.withBoots())
	if e.random.oneIn(2) {
		endSyncs(e.withBoots())
	}
	if e.random.oneIn(2) {
		fireOnTime(e.withBoots())
	}
}

// changeFault removes a crash or an injected fault, or changes it.
func (e *edit) changeFault() {
	r := &e.random
	i := slices.IndexFunc(e.list[e.from:], func(x step) bool { return x.kind == crash || x.kind == inject })
	if i < 0 {
		e.cut()
		return
	}
	switch x := &e.list[e.from+i]; {
	case r.oneIn(2):
		*x = skipped
	case x.kind == crash:
		x.model, x.nth, x.draws = e.model.CrashModels[r.intn(len(e.model.CrashModels))], 0, nil
	default: // it begins earlier
		moved := *x
		moved.at = 0
		e.list = slices.Insert(slices.Delete(e.list, e.from+i, e.from+i+1), e.boots+r.intn(e.from+i-e.boots+1), moved)
	}
}

// timing has some durations drawn again. It leaves out the timers that cause nothing, since they may no longer be due.
func (e *edit) timing() {
	if e.random.oneIn(2) {
		e.from, e.to = e.boots, len(e.list)
	}
	part := e.withBoots()
	for i := range part {
		x := &part[i]
		x.draws = slices.Clone(x.draws)
		for j := range x.draws {
			x.draws[j].fresh = x.draws[j].duration && e.random.oneIn(2)
		}
	}
	e.dropUnheard(func(x *step) bool { return x.kind == timer && x.node.IsServer() })
	e.m.hasty = true
}

// rest changes which nodes may be paused.
func (e *edit) rest() {
	id, alone := e.nodes[e.random.intn(len(e.nodes))].id, e.random.oneIn(2)
	awake := e.random.oneIn(3)
	part := e.withBoots()
	for i := range part {
		if x := &part[i]; x.node == id {
			x.awake = awake
		} else if alone && x.node.IsServer() {
			x.awake = !awake && e.model.MaxDown < e.model.Servers
		}
	}
	if !awake {
		e.drop(func(x step) bool { return x.node == id && x.kind == timer })
	}
}

// changeDraw has one value drawn again.
func (e *edit) changeDraw() {
	r := &e.random
	for range 10 {
		if x := &e.list[r.intn(len(e.list))]; len(x.draws) > 0 {
			x.draws = slices.Clone(x.draws)
			x.draws[r.intn(len(x.draws))].fresh = true
			return
		}
	}
}

// shift moves the first step of the stretch to its end, with the steps that follow from it. Or it moves the last one
// to the start, with those that it follows from.
func (e *edit) shift() {
	part := e.list[e.from:min(e.to+1, len(e.list))]
	back, wholeNodes := e.random.oneIn(2), e.random.oneIn(2)
	if back {
		slices.Reverse(part)
		defer slices.Reverse(part)
	}
	moves, moved, stay := e.ids(), e.spare[:0], part[:0]
	var nodes uint64
	for i, x := range part {
		after, before := x.source+1, x.id+1
		if back {
			after, before = before, after
		}
		if i > 0 && nodes>>place(x.node)&1 == 0 && (after == 0 || !moves[after]) {
			stay = append(stay, x)
			continue
		}
		if wholeNodes {
			nodes |= 1 << place(x.node)
		}
		moves[before], x.at, x.late = true, 0, !back && x.kind == timer
		moved = append(moved, x)
	}
	copy(part[len(stay):], moved)
	e.spare = moved
}

// insert adds a random step, or replaces the stretch with steps of a healthy run.
func (e *edit) insert() {
	x := step{kind: anyStep, id: none, source: none}
	if e.random.oneIn(3) {
		x.kind, x.nth = healthy, int32(e.random.size(e.to-e.from))
		e.cut()
	}
	e.list, e.m.exact = slices.Insert(e.list, e.from, x), false
}

func (e *edit) rename() {
	a, r := e.one.node, &e.random
	if e.one.from != 0 && r.oneIn(2) {
		a = e.one.from
	}
	b := sim.Server(1 + r.intn(max(e.model.Servers, 1)))
	if a.IsClient() {
		b = sim.Client(1 + r.intn(max(e.model.Clients, 1)))
	}
	if e.node(b) != nil {
		swap([][]step{e.list, e.list[e.from:], e.list[:e.to], e.stretch()}[r.intn(4)], a, b)
	}
	e.m.exact = false
}

// rematch delivers another message in the place of one.
func (e *edit) rematch() {
	x := &e.list[e.to-1]
	for try := 0; try < 20 && x.kind == deliver; try++ {
		if other := &e.list[e.random.intn(e.to)]; other.sent&bit(x.typ, x.node) != 0 && other.id != x.source {
			x.from, x.source = other.node, other.id
			return
		}
	}
	e.cut()
}

// swap exchanges the names of two servers, or of two clients.
func swap(list []step, a, b sim.NodeID) {
	if a == 0 || b == 0 || a == b || a.IsClient() != b.IsClient() {
		return
	}
	other := func(id sim.NodeID) sim.NodeID {
		if id == a || id == b {
			return id ^ a ^ b
		}
		return id
	}
	for i := range list {
		x := &list[i]
		x.node, x.from = other(x.node), other(x.from)
		if x.kind == inject {
			f := *x.key.(*fault)
			f.Fault = faults.Rename(f.Fault, other)
			x.key = &f
		}
	}
}

// carryDraws exchanges the last draws before the stretch with the last ones in it, for one node or, with 0, for
// all. An early operation then stands in for a late one.
func (e *edit) carryDraws(only sim.NodeID) {
	type key struct {
		node sim.NodeID
		name string
	}
	type place struct{ step, draw int }
	last := map[key]place{}
	for i := e.from; i < e.to; i++ {
		for j, d := range e.list[i].draws {
			if node := e.list[i].node; only == 0 || node == only {
				last[key{node, d.name}] = place{i, j}
			}
		}
	}
	for i := e.from - 1; i >= 0 && len(last) > 0; i-- {
		x := &e.list[i]
		for j, d := range x.draws {
			if at, ok := last[key{x.node, d.name}]; ok {
				late := &e.list[at.step]
				x.draws, late.draws = slices.Clone(x.draws), slices.Clone(late.draws)
				x.draws[j], late.draws[at.draw] = late.draws[at.draw], d
				delete(last, key{x.node, d.name})
			}
		}
	}
}

// closeGap shortens the time between two steps, the longest times most often.
func (e *edit) closeGap() {
	at := sim.Time(e.random.below(int64(max(e.list[len(e.list)-1].at, 1))))
	i := slices.IndexFunc(e.list, func(x step) bool { return x.at > at })
	if i <= 0 {
		return
	}
	by := e.list[i].at - at
	for ; i < len(e.list); i++ {
		e.list[i].at -= by
	}
	e.m.hasty = false
}

// redrive leaves it to the player how the clients come to send their requests, perhaps to servers in other roles.
func (e *edit) redrive() {
	r := &e.random
	if servers := e.model.Servers; servers > 1 && r.oneIn(2) {
		swap(e.list, sim.Server(1+r.intn(servers)), sim.Server(1+r.intn(servers)))
		e.from, e.to = e.boots, len(e.list)
	}
	e.drop(func(x step) bool { return x.node.IsClient() && x.kind == timer && len(x.draws) == 0 })
	e.m.exact, e.m.drive, e.m.hasty = false, true, true
}

// postpone repeats the delivery that has armed an overdue timer, as a heartbeat puts off an election.
func (e *edit) postpone() {
	for i := e.from; i < len(e.list); i++ {
		overtook := e.list[i].overtook
		if e.list[i].id == none || overtook == none || e.current.steps[overtook].kind != deliver || e.random.oneIn(3) {
			continue
		}
		x := e.current.steps[overtook]
		x.id, x.again, x.at, x.draws = none, true, e.list[i].at, nil
		if e.random.oneIn(2) { // a later message of its kind
			x.source, x.at = none, 0
			i -= e.random.intn(max(i-int(overtook), 1))
		}
		e.list, e.m.exact = slices.Insert(e.list, i, x), false
		return
	}
	e.dropNode()
}
