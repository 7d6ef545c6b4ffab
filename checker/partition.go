package checker

import (
	"slices"

	"distsim/sim/history"
)

// partitions are a history by object. Only one at a time is in memory a second time, unless it is
// to be kept.
type partitions struct {
	h     []history.Op
	keys  []string // sorted
	place []int32  // operations by key, then by invocation
	from  []int    // by key: where its operations begin in place; one more at the end
	whole bool     // there is one, and it is the history
	part  []history.Op
}

// partition splits a history. order is that of its invocations.
func (s completeSpec) partition(h []history.Op, order []int) *partitions {
	p := &partitions{h: h}
	number := map[string]int32{} // of a key, as they come
	of := make([]int32, len(h))  // by operation: the number of its key
	var size []int
	for i := range h {
		key := s.Partition(h[i].Input)
		n, ok := number[key]
		if !ok {
			n = int32(len(size))
			number[key] = n
			size, p.keys = append(size, 0), append(p.keys, key)
		}
		of[i] = n
		size[n]++
	}
	slices.Sort(p.keys)
	if p.whole = len(size) == 1 && slices.IsSorted(order); p.whole {
		return p
	}
	p.from = make([]int, 1, len(p.keys)+1)
	next := make([]int, len(size)) // by number of a key: where its next operation goes
	for i, key := range p.keys {
		n := number[key]
		p.from, next[n] = append(p.from, p.from[i]+size[n]), p.from[i]
	}
	p.place = make([]int32, len(h))
	for _, i := range order {
		p.place[next[of[i]]] = int32(i)
		next[of[i]]++
	}
	return p
}

// take returns the operations of a key, by invocation. They are good until the next call.
func (p *partitions) take(key int) []history.Op {
	if p.whole {
		return p.h
	}
	places := p.place[p.from[key]:p.from[key+1]]
	p.part = slices.Grow(p.part[:0], len(places))
	for _, i := range places {
		p.part = append(p.part, p.h[i])
	}
	return p.part
}

// keep makes what take returned last good for ever.
func (p *partitions) keep() { p.part = nil }
