// Package slab allocates small values many at a time, for the messages that a protocol sends
// most. Nothing is ever reused, so a message stays frozen for as long as it is referred to. One
// value that is kept keeps its neighbours from the garbage collector.
package slab

// Of hands out values of one type. The zero Of is ready to use.
type Of[T any] struct {
	block []T
	used  int
}

// most is the size up to which blocks double: a node that sends little takes little memory.
const most = 4

// New is a pointer to a copy of x.
func (s *Of[T]) New(x T) *T {
	if s.used == len(s.block) {
		s.block, s.used = make([]T, min(2*s.used+1, most)), 0
	}
	p := &s.block[s.used]
	s.used++
	*p = x
	return p
}
