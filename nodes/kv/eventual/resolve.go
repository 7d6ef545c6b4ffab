package eventual

import "distsim/sim/history/ops"

// Resolver says how a write is kept and what becomes of concurrent ones. Its methods must be
// pure functions. All replicas agree in the end if Join is commutative, associative and
// idempotent.
type Resolver interface {
	// String is how scenarios spell it.
	String() string

	// AsksFirst reports whether a write depends on what R replicas know. A coordinator then
	// asks them and tells the client, and the client hands that back as Context of the write.
	AsksFirst(op ops.Operation) bool

	// Write is what an operation adds to the rows of its key; nil if it is not supported.
	Write(op ops.Operation, w Writing) []Row

	// Join is what two cells of one row know together.
	Join(a, b Cell) Cell

	// Answer is the answer to a read that has found these rows of its key.
	Answer(op ops.Operation, rows []Row) any
}

// Writing is what a write is made of beside its operation. All but Wall is the same in every
// copy of a request.
type Writing struct {
	Dot     Dot
	Context Context
	Wall    int64 // the coordinator's wall clock
}

// Context is what a client has seen of a key, as the latest answer has it: it hands that back
// with its next request.
type Context struct {
	Seen  Vector
	Stamp Stamp   // the latest one; with AsksFirst, the one that the write is to have
	Own   Version // what the client's own latest write has left
}

// and is the context of a client that has seen a cell too.
func (c Context) and(x Cell) Context {
	c.Seen, c.Stamp = c.Seen.Join(x.Seen), later(c.Stamp, x.newest().Stamp)
	return c
}
