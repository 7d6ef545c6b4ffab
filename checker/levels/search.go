package levels

import (
	"cmp"
	"encoding/binary"
	"slices"

	"distsim/checker/internal/steps"
)

// search looks for an order of events, depth first. A get takes its place as soon as its answer is
// right, which takes nothing from the others, so only writes are a choice. A write may not replace a
// version that a get has yet to see: it never comes back.
type search struct {
	*graph
	ranks []int
	limit int64
	steps int64
	bytes int // in dead and on the path

	list    [][]int32 // of each session
	done    []int32   // by session: how many have a place
	now     []int32   // by key: its version
	readers []int32   // by write: gets that have yet to see it
	left    int       // events of clients without a place
	undo    []change
	buffer  []byte          // memory for key
	dead    map[string]bool // states from which there is no order
}

// change is what an event changed.
type change struct {
	event int32
	was   int32 // the version of its key before
}

func newSearch(g *graph, ranks []int, list [][]int32, limit int64) *search {
	s := &search{graph: g, ranks: ranks, limit: limit, list: list, done: make([]int32, len(list)),
		readers: make([]int32, len(g.events)), dead: map[string]bool{}}
	keys := int32(0)
	for session, events := range list {
		if session < g.clients {
			s.left += len(events)
		}
		for _, i := range events {
			keys = max(keys, g.events[i].key+1)
			for _, v := range g.events[i].saw {
				s.readers[v]++
			}
		}
	}
	s.now = slices.Repeat([]int32{never}, int(keys))
	return s
}

// run reports whether there is an order.
func (s *search) run() bool {
	type turn struct {
		choices []int32
		undo    int
		key     string
		bytes   int
	}
	var path []turn
	for {
		begin := len(s.undo)
		s.read()
		if s.left == 0 {
			return true
		}
		key := s.key()
		var choices []int32
		if !s.dead[key] {
			choices = s.choices()
		}
		size := len(key) + 4*cap(choices)
		path, s.bytes = append(path, turn{choices, begin, key, size}), s.bytes+size
		for len(path[len(path)-1].choices) == 0 {
			last := path[len(path)-1]
			s.bytes -= last.bytes
			s.markDead(last.key)
			s.back(last.undo)
			if path = path[:len(path)-1]; len(path) == 0 {
				return false
			}
			s.back(len(s.undo) - 1) // the write that led there
		}
		if s.steps++; s.gaveUp() {
			return false
		}
		steps.Count(s.steps)
		at := &path[len(path)-1]
		s.place(at.choices[0])
		at.choices = at.choices[1:]
	}
}

// These bound the memory of a search. The size of a state grows with sessions and keys.
const mostDead = 1 << 20

var mostSearchBytes = 1 << 29

// gaveUp reports that the search has used up its steps or its memory.
func (s *search) gaveUp() bool { return s.steps >= s.limit || s.bytes > mostSearchBytes }

func (s *search) markDead(key string) {
	if len(s.dead) < mostDead && !s.dead[key] {
		s.dead[key] = true
		s.bytes += len(key)
	}
}

// read gives a place to every get whose answer is right.
func (s *search) read() {
	for again := true; again; {
		again = false
		for session := range s.list[:s.clients] {
			for int(s.done[session]) < len(s.list[session]) {
				i := s.list[session][s.done[session]]
				if s.events[i].write || !s.right(i) {
					break
				}
				s.place(i)
				again = true
			}
		}
	}
}

// right reports whether a get returned what its key holds, and not what was asked for later.
func (s *search) right(get int32) bool {
	e := &s.events[get]
	now := s.now[e.key]
	if now == never || s.events[now].deletes {
		return e.absent && now < get
	}
	return len(e.saw) == 1 && e.saw[0] == now
}

// choices are the writes that can come next, the best first.
func (s *search) choices() (list []int32) {
	for session, events := range s.list {
		if int(s.done[session]) == len(events) {
			continue
		}
		i := events[s.done[session]]
		e := &s.events[i]
		if now := s.now[e.key]; !e.write || now != never && s.readers[now] > 0 || !s.ready(e) {
			continue
		}
		list = append(list, i)
	}
	slices.SortFunc(list, func(a, b int32) int { return cmp.Or(s.ranks[a]-s.ranks[b], int(a-b)) })
	return list
}

// ready reports whether an unanswered write had been asked for.
func (s *search) ready(e *event) bool {
	if int(e.session) < s.clients || e.parent == never {
		return true
	}
	parent := &s.events[e.parent]
	events := s.list[parent.session]
	return int(s.done[parent.session]) == len(events) || events[s.done[parent.session]] > e.parent
}

// place appends an event to the order.
func (s *search) place(i int32) {
	e := &s.events[i]
	s.undo = append(s.undo, change{i, s.now[e.key]})
	s.done[e.session]++
	if int(e.session) < s.clients {
		s.left--
	}
	if e.write {
		s.now[e.key] = i
	}
	for _, v := range e.saw {
		s.readers[v]--
	}
}

// back takes events from the end of the order until it has so many.
func (s *search) back(to int) {
	for len(s.undo) > to {
		c := s.undo[len(s.undo)-1]
		s.undo = s.undo[:len(s.undo)-1]
		e := &s.events[c.event]
		s.done[e.session]--
		if int(e.session) < s.clients {
			s.left++
		}
		if e.write {
			s.now[e.key] = c.was
		}
		for _, v := range e.saw {
			s.readers[v]++
		}
	}
}

// key names the state: who has done how much, and what each key holds.
func (s *search) key() string {
	s.buffer = s.buffer[:0]
	for _, list := range [][]int32{s.done, s.now} {
		for _, n := range list {
			s.buffer = binary.AppendUvarint(s.buffer, uint64(n-never))
		}
	}
	return string(s.buffer)
}
