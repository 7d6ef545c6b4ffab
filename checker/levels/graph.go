package levels

import (
	"cmp"
	"fmt"
	"slices"

	"distsim/internal/misuse"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// event is an operation that counts: an answered one, or a write that may have taken effect.
type event struct {
	op      *history.Op
	session int32 // a client, or an unanswered write, which nothing waits for
	index   int32 // in its session, from 1
	key     int32
	series  int32   // of a write
	write   bool    // put or delete
	deletes bool    // delete
	saw     []int32 // versions that a get returned, as events
	absent  bool    // a get found nothing
	all     bool    // a get returns all versions
	parent  int32   // the event of the same client before it; -1: none
	hidden  bool    // an unanswered put that no get saw: as if it had never been asked for

	// clock says how much of each other session comes before the event.
	clock clock
}

// series are the writes of one key in one session.
type series struct {
	session int32
	writes  []int32
}

// pair is a key of a map: a session, and a key or a series.
type pair struct{ session, of int32 }

// graph is a history as what comes before what.
type graph struct {
	events   []event // each after those that come before it
	clients  int     // the first sessions are clients
	sessions int
	keys     []string
	series   []series
	clocks   *clocks
	deletes  map[int32][]int32 // by key
}

// newGraph reads a history. doubt says why it cannot be judged.
func newGraph(h []history.Op) (g *graph, doubt string, err error) {
	g = &graph{events: make([]event, 0, len(h)), deletes: map[int32][]int32{}}
	for _, i := range topological(h) {
		e, counts, err := read(&h[i])
		if err != nil {
			return nil, "", err
		}
		if counts {
			g.events = append(g.events, e)
		}
	}
	keys, sessions := numbers[string]{}, numbers[int]{}
	for i := range g.events {
		e := &g.events[i]
		e.key = keys.of(e.op.Input.(ops.Op).Key)
		e.session = sessions.of(e.op.ID.Client)
	}
	g.keys, g.clients = keys.list, len(sessions.list)
	if doubt := g.findSources(); doubt != "" {
		return nil, doubt, nil
	}
	g.number()
	if g.tick(); g.clocks.full {
		return nil, g.tooLarge(), nil
	}
	return g, "", nil
}

// tooLarge says that the clocks have reached mostNodes.
func (g *graph) tooLarge() string {
	return fmt.Sprintf("undecided: %d operations in %d sessions need too much memory (each write with an unknown outcome counts as a session); check a shorter history", len(g.events), g.sessions)
}

// read translates an operation. One that failed, or was not answered and reads, does not count.
func read(o *history.Op) (e event, counts bool, err error) {
	in, ok := o.Input.(ops.Op)
	if !ok || in.Kind != ops.Get && in.Kind != ops.Put && in.Kind != ops.Delete {
		return e, false, misuse.NotA[ops.Op](fmt.Errorf("operation %v: consistency levels apply to get, put and delete, not to %s", o.ID, o.Call()))
	}
	e = event{op: o, write: in.Kind != ops.Get, deletes: in.Kind == ops.Delete, parent: -1}
	if e.write || o.Outcome != history.OK {
		return e, e.write && o.Outcome != history.Failed, nil
	}
	switch out := o.Output.(type) {
	case ops.Result:
		e.absent = !out.Found
	case ops.Versions:
		e.all, e.absent = true, len(out.Values) == 0
	default:
		return e, false, fmt.Errorf("operation %v: a get must return an ops.Result or ops.Versions, not a %T", o.ID, o.Output)
	}
	return e, true, nil
}

// topological sorts operations so that each comes after those that can come before it: a write
// counts from its invocation, a get from its answer.
func topological(h []history.Op) []int {
	order := make([]int, len(h))
	at := make([]uint64, len(h))
	for i := range h {
		order[i], at[i] = i, h[i].Invoked
		if in, ok := h[i].Input.(ops.Op); ok && in.Kind == ops.Get && h[i].Outcome == history.OK {
			at[i] = h[i].Returned
		}
	}
	slices.SortFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(at[a], at[b]), cmp.Compare(h[a].Invoked, h[b].Invoked), cmp.Compare(h[a].ID.N, h[b].ID.N), a-b)
	})
	return order
}

// numbers counts things as they come.
type numbers[T comparable] struct {
	by   map[T]int32
	list []T
}

func (n *numbers[T]) of(x T) int32 {
	if n.by == nil {
		n.by = map[T]int32{}
	}
	i, ok := n.by[x]
	if !ok {
		i = int32(len(n.list))
		n.by[x] = i
		n.list = append(n.list, x)
	}
	return i
}

// never stands for an event that there is none.
const never = -1

// findSources finds which write each get saw.
func (g *graph) findSources() (doubt string) {
	type version struct {
		key   int32
		value string
	}
	wrote := map[version]int32{}
	for i := range g.events {
		e := &g.events[i]
		if !e.write || e.deletes {
			continue
		}
		v := version{e.key, e.op.Input.(ops.Op).Value}
		if before, again := wrote[v]; again {
			return fmt.Sprintf("undecided: %v and %v write the same value, so it is unclear which one a get saw; write unique values", g.events[before].op.ID, e.op.ID)
		}
		wrote[v] = int32(i)
		e.hidden = e.op.Outcome == history.Unknown
	}
	for i := range g.events {
		e := &g.events[i]
		for _, value := range seen(e) {
			w, ok := wrote[version{e.key, value}]
			if !ok || int(w) > i {
				w = never
			} else {
				g.events[w].hidden = false
			}
			e.saw = append(e.saw, w)
		}
	}
	return ""
}

// seen are the values that a get returned.
func seen(e *event) []string {
	if e.write || e.absent {
		return nil
	}
	if all, ok := e.op.Output.(ops.Versions); ok {
		return all.Values
	}
	return []string{e.op.Output.(ops.Result).Value}
}

// number puts events into sessions. What the client does after an unanswered write does not wait
// for it, so that is a session of its own.
func (g *graph) number() {
	g.sessions = g.clients
	latest := make([]int32, g.clients) // event of each client
	for s := range latest {
		latest[s] = -1
	}
	length := make([]int32, g.clients)
	numbered := numbers[pair]{}
	for i := range g.events {
		e := &g.events[i]
		e.parent = latest[e.session]
		if e.hidden {
			continue
		}
		if e.op.Outcome == history.Unknown {
			e.session, e.index = int32(g.sessions), 1
			g.sessions++
		} else {
			latest[e.session] = int32(i)
			length[e.session]++
			e.index = length[e.session]
		}
		if e.write {
			if e.series = numbered.of(pair{e.session, e.key}); int(e.series) == len(g.series) {
				g.series = append(g.series, series{session: e.session})
			}
			g.series[e.series].writes = append(g.series[e.series].writes, int32(i))
		}
		if e.deletes {
			g.deletes[e.key] = append(g.deletes[e.key], int32(i))
		}
	}
}

// tick computes the clocks, until their memory is full.
func (g *graph) tick() {
	g.clocks = newClocks(g.sessions, mostNodes)
	for i := 0; i < len(g.events) && !g.clocks.full; i++ {
		e := &g.events[i]
		if e.hidden {
			continue
		}
		if e.parent != never && g.events[e.parent].session == e.session {
			e.clock = g.events[e.parent].clock
		} else {
			g.follow(e, e.parent)
		}
		for _, w := range e.saw {
			g.follow(e, w)
		}
	}
}

// follow adds an event, if it is not never, and all that comes before it to the clock of another.
func (g *graph) follow(e *event, earlier int32) {
	if earlier == never {
		return
	}
	if x := &g.events[earlier]; g.includes(e, x.session) < x.index {
		e.clock = g.clocks.merge(e.clock, x.clock, x.session, x.index)
	}
}

// includes is how much of a session comes before an event, itself included.
func (g *graph) includes(e *event, session int32) int32 {
	if session == e.session {
		return e.index
	}
	return g.clocks.at(e.clock, session)
}

// before reports whether one event comes before another.
func (g *graph) before(a, b int32) bool {
	x := &g.events[a]
	return a != b && g.includes(&g.events[b], x.session) >= x.index
}

// latest is the last write of a series up to an index of its session; never if there is none.
func (g *graph) latest(series, upTo int32) int32 {
	list := g.series[series].writes
	n, _ := slices.BinarySearchFunc(list, upTo+1, func(i, index int32) int { return cmp.Compare(g.events[i].index, index) })
	if n == 0 {
		return never
	}
	return list[n-1]
}

// deletesBetween are the deletes of a get's key after an event and before the get.
func (g *graph) deletesBetween(after, get int32) []int32 {
	list := g.deletes[g.events[get].key]
	from, _ := slices.BinarySearch(list, after+1)
	to, _ := slices.BinarySearch(list, get)
	return list[from:to]
}
