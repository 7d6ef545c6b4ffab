package reorder

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run/reenact"
	"distsim/sim"
)

// An edit is a change to a copy of the current schedule.
type edit struct {
	*search
	list     []reenact.Step
	m        *reenact.Manner
	boots    int          // the steps at the start, which stay
	from, to int          // a random stretch
	one      reenact.Step // of that stretch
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
func (s *search) mutate(list []reenact.Step, m *reenact.Manner) []reenact.Step {
	e, r := &s.edit, &s.Random
	*e = edit{search: s, list: list, m: m}
	for e.boots < len(list) && list[e.boots].Kind == reenact.Boot {
		e.boots++
	}
	n := len(list) - e.boots
	if n == 0 {
		return list
	}
	move := &moves[r.Intn(len(moves))]
	for r.Intn(heaviestMove) >= move.weight || move.fine && n > longSchedule {
		move = &moves[r.Intn(len(moves))]
	}
	size := r.Size(n)
	if n > longSchedule/2 || r.OneIn(2) {
		size = max(size, r.Size(n))
	}
	e.from = e.boots + min(max(r.Intn(n-size+1+size/2)-size/4, 0), n-size) // the ends are as likely as the middle
	e.to = e.from + size
	e.one = list[e.from+r.Intn(size)]
	if s.ask.FaultPrice > 0 && r.OneIn(8) {
		e.skipOperations()
	} else {
		move.apply(e)
	}
	return e.list
}

func (e *edit) stretch() []reenact.Step { return e.list[e.from:e.to] }

// withBoots is the stretch, and the first boots if it follows them.
func (e *edit) withBoots() []reenact.Step {
	if e.from == e.boots {
		return e.list[:e.to]
	}
	return e.stretch()
}

// ids is an empty set of steps. A step's index in it is its id plus one.
func (e *edit) ids() []bool {
	e.marks = append(e.marks[:0], make([]bool, len(e.current.steps)+1)...)
	return e.marks
}

func (e *edit) drop(which func(reenact.Step) bool) {
	kept := slices.DeleteFunc(e.stretch(), which)
	e.list = append(e.list[:e.from+len(kept)], e.list[e.to:]...)
}

// cut removes the stretch, and mostly its time too.
func (e *edit) cut() {
	if e.from > 0 && !e.Random.OneIn(4) {
		gap := max(e.list[e.to-1].At-e.list[e.from-1].At, 0)
		for i := e.to; i < len(e.list); i++ {
			e.list[i].At -= gap
		}
	}
	keepsFaults := e.Random.OneIn(2)
	for i := e.from; i < e.to; i++ {
		e.list[i].At = 0
	}
	e.drop(func(x reenact.Step) bool { return x.Kind < reenact.Boot || !keepsFaults })
}

// splice cuts from one step to a later one of its type, perhaps with other nodes in the same roles.
func (e *edit) splice() {
	list, r := e.list, &e.Random
	i, j := e.from, min(e.to, len(list)-1)
	if n := len(list) - e.boots; n > longSchedule/2 && r.OneIn(2) {
		i, j = e.boots+r.Size(n)-1, len(list)-r.Size(n)
		i, j = min(i, j), max(i, j)
	}
	sameNode := r.OneIn(2)
	for k := j; k > i; k-- {
		if list[k].Type == list[i].Type && list[k].Kind == list[i].Kind && (!sameNode || list[k].Node == list[i].Node) {
			j = k
			break
		}
	}
	if !sameNode {
		part, stays, renamed := list[j:], &list[i], &list[j]
		if r.OneIn(2) {
			part, stays, renamed = list[:i+1], renamed, stays
		}
		swap(part, stays.Node, renamed.Node)
		swap(part, stays.From, renamed.From)
	}
	e.from, e.to, e.m.Exact = i, j, false
	if r.OneIn(2) {
		e.carryDraws(0)
	}
	e.cut()
}

func (e *edit) dropNode() {
	id, unheard := e.one.Node, e.Random.OneIn(2)
	if e.Random.OneIn(3) {
		e.carryDraws(id)
	}
	e.drop(func(x reenact.Step) bool { return x.Node == id || unheard && x.From == id && id != 0 })
}

func (e *edit) dropType() {
	everywhere := e.Random.OneIn(2)
	e.drop(func(x reenact.Step) bool { return x.Type == e.one.Type && (everywhere || x.Node == e.one.Node) })
}

// skipOperations lets a client begin with what it draws in a later step, in place of the operations before that.
// Otherwise only faults could get it past those in few steps.
func (e *edit) skipOperations() {
	at := slices.IndexFunc(e.list[e.from:], func(x reenact.Step) bool { return x.Node.IsClient() && len(x.Draws) > 0 })
	if at < 0 {
		return
	}
	at += e.from
	later := e.list[at]
	first := slices.IndexFunc(e.list[:e.boots], func(x reenact.Step) bool { return x.Node == later.Node })
	if first < 0 {
		return
	}
	e.list[first].Draws = later.Draws
	for i := at + 1; i < len(e.list); i++ {
		if e.list[i].Source == later.ID {
			e.list[i].Source = e.list[first].ID
		}
	}
	e.from, e.to, e.m.Exact = e.boots, at+1, false
	e.drop(func(x reenact.Step) bool { return x.Node == later.Node || x.From == later.Node })
}

// dropLeaves removes steps none of whose messages are delivered.
func (e *edit) dropLeaves() {
	sort := e.Random.Intn(4)
	e.dropUnheard(func(x *reenact.Step) bool {
		return [...]bool{true, x.Type == e.one.Type, x.Node == e.one.Node, x.Kind == reenact.Timer}[sort]
	})
}

// dropIdle is dropLeaves for the steps of servers that change nothing, or no more than some others do.
func (e *edit) dropIdle() {
	var ignored uint64
	for e.Random.OneIn(2) {
		ignored |= e.list[e.from+e.Random.Intn(e.to-e.from)].Changes
	}
	e.dropUnheard(func(x *reenact.Step) bool { return x.Changes&^ignored == 0 && x.Node.IsServer() })
}

func (e *edit) dropUnheard(which func(*reenact.Step) bool) {
	heard := e.ids()
	for i := len(e.list) - 1; i >= e.from; i-- {
		x := &e.list[i]
		if i < min(e.to, len(e.list)-1) && !heard[x.ID+1] && x.Kind <= reenact.Timer && which(x) {
			*x = skipped
		} else if x.Kind == reenact.Deliver {
			heard[x.Source+1] = true
		}
	}
	e.drop(func(x reenact.Step) bool { return x.Kind == reenact.Deliver && x.Node == 0 })
}

// calm lets things happen on time.
func (e *edit) calm() {
	ownMessagesFirst(e.withBoots())
	if e.Random.OneIn(2) {
		endSyncs(e.withBoots())
	}
	if e.Random.OneIn(2) {
		fireOnTime(e.withBoots())
	}
}

// changeFault removes a crash or an injected fault, or changes it.
func (e *edit) changeFault() {
	r := &e.Random
	i := slices.IndexFunc(e.list[e.from:], func(x reenact.Step) bool { return x.Kind == reenact.Crash || x.Kind == reenact.Inject })
	if i < 0 {
		e.cut()
		return
	}
	switch x := &e.list[e.from+i]; {
	case r.OneIn(2):
		*x = skipped
	case x.Kind == reenact.Crash:
		x.Model, x.Nth, x.Draws = e.Model.CrashModels[r.Intn(len(e.Model.CrashModels))], 0, nil
	default: // it begins earlier
		moved := *x
		moved.At = 0
		e.list = slices.Insert(slices.Delete(e.list, e.from+i, e.from+i+1), e.boots+r.Intn(e.from+i-e.boots+1), moved)
	}
}

// timing has some durations drawn again. It leaves out the timers that cause nothing, since they may no longer be due.
func (e *edit) timing() {
	if e.Random.OneIn(2) {
		e.from, e.to = e.boots, len(e.list)
	}
	part := e.withBoots()
	for i := range part {
		x := &part[i]
		x.Draws = slices.Clone(x.Draws)
		for j := range x.Draws {
			x.Draws[j].Fresh = x.Draws[j].Duration && e.Random.OneIn(2)
		}
	}
	e.dropUnheard(func(x *reenact.Step) bool { return x.Kind == reenact.Timer && x.Node.IsServer() })
	e.m.Hasty = true
}

// rest changes which nodes may be paused.
func (e *edit) rest() {
	id, alone := e.Nodes[e.Random.Intn(len(e.Nodes))].ID, e.Random.OneIn(2)
	awake := e.Random.OneIn(3)
	part := e.withBoots()
	for i := range part {
		if x := &part[i]; x.Node == id {
			x.Awake = awake
		} else if alone && x.Node.IsServer() {
			x.Awake = !awake && e.Model.MaxDown < e.Model.Servers
		}
	}
	if !awake {
		e.drop(func(x reenact.Step) bool { return x.Node == id && x.Kind == reenact.Timer })
	}
}

// changeDraw has one value drawn again.
func (e *edit) changeDraw() {
	r := &e.Random
	for range 10 {
		if x := &e.list[r.Intn(len(e.list))]; len(x.Draws) > 0 {
			x.Draws = slices.Clone(x.Draws)
			x.Draws[r.Intn(len(x.Draws))].Fresh = true
			return
		}
	}
}

// shift moves the first step of the stretch to its end, with the steps that follow from it. Or it moves the last one
// to the start, with those that it follows from.
func (e *edit) shift() {
	part := e.list[e.from:min(e.to+1, len(e.list))]
	back, wholeNodes := e.Random.OneIn(2), e.Random.OneIn(2)
	if back {
		slices.Reverse(part)
		defer slices.Reverse(part)
	}
	moves, moved, stay := e.ids(), e.spare[:0], part[:0]
	var nodes uint64
	for i, x := range part {
		after, before := x.Source+1, x.ID+1
		if back {
			after, before = before, after
		}
		if i > 0 && nodes>>reenact.Place(x.Node)&1 == 0 && (after == 0 || !moves[after]) {
			stay = append(stay, x)
			continue
		}
		if wholeNodes {
			nodes |= 1 << reenact.Place(x.Node)
		}
		moves[before], x.At, x.Late = true, 0, !back && x.Kind == reenact.Timer
		moved = append(moved, x)
	}
	copy(part[len(stay):], moved)
	e.spare = moved
}

// insert adds a random step, or replaces the stretch with steps of a healthy run.
func (e *edit) insert() {
	x := reenact.Step{Kind: reenact.AnyStep, ID: reenact.None, Source: reenact.None}
	if e.Random.OneIn(3) {
		x.Kind, x.Nth = reenact.Healthy, int32(e.Random.Size(e.to-e.from))
		e.cut()
	}
	e.list, e.m.Exact = slices.Insert(e.list, e.from, x), false
}

func (e *edit) rename() {
	a, r := e.one.Node, &e.Random
	if e.one.From != 0 && r.OneIn(2) {
		a = e.one.From
	}
	b := sim.Server(1 + r.Intn(max(e.Model.Servers, 1)))
	if a.IsClient() {
		b = sim.Client(1 + r.Intn(max(e.Model.Clients, 1)))
	}
	if e.Node(b) != nil {
		swap([][]reenact.Step{e.list, e.list[e.from:], e.list[:e.to], e.stretch()}[r.Intn(4)], a, b)
	}
	e.m.Exact = false
}

// rematch delivers another message in the place of one.
func (e *edit) rematch() {
	x := &e.list[e.to-1]
	for try := 0; try < 20 && x.Kind == reenact.Deliver; try++ {
		if other := &e.list[e.Random.Intn(e.to)]; other.Sent&reenact.Bit(x.Type, x.Node) != 0 && other.ID != x.Source {
			x.From, x.Source = other.Node, other.ID
			return
		}
	}
	e.cut()
}

// swap exchanges the names of two servers, or of two clients.
func swap(list []reenact.Step, a, b sim.NodeID) {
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
		x.Node, x.From = other(x.Node), other(x.From)
		if x.Kind == reenact.Inject {
			f := *x.Key.(*reenact.Fault)
			f.Fault = faults.Rename(f.Fault, other)
			x.Key = &f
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
		for j, d := range e.list[i].Draws {
			if node := e.list[i].Node; only == 0 || node == only {
				last[key{node, d.Name}] = place{i, j}
			}
		}
	}
	for i := e.from - 1; i >= 0 && len(last) > 0; i-- {
		x := &e.list[i]
		for j, d := range x.Draws {
			if at, ok := last[key{x.Node, d.Name}]; ok {
				late := &e.list[at.step]
				x.Draws, late.Draws = slices.Clone(x.Draws), slices.Clone(late.Draws)
				x.Draws[j], late.Draws[at.draw] = late.Draws[at.draw], d
				delete(last, key{x.Node, d.Name})
			}
		}
	}
}

// closeGap shortens the time between two steps, the longest times most often.
func (e *edit) closeGap() {
	at := sim.Time(e.Random.Below(int64(max(e.list[len(e.list)-1].At, 1))))
	i := slices.IndexFunc(e.list, func(x reenact.Step) bool { return x.At > at })
	if i <= 0 {
		return
	}
	by := e.list[i].At - at
	for ; i < len(e.list); i++ {
		e.list[i].At -= by
	}
	e.m.Hasty = false
}

// redrive leaves it to the player how the clients come to send their requests, perhaps to servers in other roles.
func (e *edit) redrive() {
	r := &e.Random
	if servers := e.Model.Servers; servers > 1 && r.OneIn(2) {
		swap(e.list, sim.Server(1+r.Intn(servers)), sim.Server(1+r.Intn(servers)))
		e.from, e.to = e.boots, len(e.list)
	}
	e.drop(func(x reenact.Step) bool { return x.Node.IsClient() && x.Kind == reenact.Timer && len(x.Draws) == 0 })
	e.m.Exact, e.m.Drive, e.m.Hasty = false, true, true
}

// postpone repeats the delivery that has armed an overdue timer, as a heartbeat puts off an election.
func (e *edit) postpone() {
	for i := e.from; i < len(e.list); i++ {
		overtook := e.list[i].Overtook
		if e.list[i].ID == reenact.None || overtook == reenact.None || e.current.steps[overtook].Kind != reenact.Deliver || e.Random.OneIn(3) {
			continue
		}
		x := e.current.steps[overtook]
		x.ID, x.Again, x.At, x.Draws = reenact.None, true, e.list[i].At, nil
		if e.Random.OneIn(2) { // a later message of its kind
			x.Source, x.At = reenact.None, 0
			i -= e.Random.Intn(max(i-int(overtook), 1))
		}
		e.list, e.m.Exact = slices.Insert(e.list, i, x), false
		return
	}
	e.dropNode()
}
