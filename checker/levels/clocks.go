package levels

// A client that times out continues as a new session, so sessions grow with the length of a history,
// and a plain vector clock for each event takes quadratic space. But clocks differ from their
// predecessors only in the few sessions that are active. So a clock is an immutable tree, and
// shares all unchanged subtrees with the clocks that it was made from.

// clock is a vector clock: for each session, how many of its events are included. It is the number of
// its root in a clocks. The zero clock includes nothing.
type clock = int32

const (
	fanoutBits = 3
	fanout     = 1 << fanoutBits
	chunkSize  = 1 << 12
)

// node holds the entries of consecutive sessions if it is a leaf, and otherwise subtrees.
type node [fanout]int32

// mostNodes bounds the memory of all clocks of a history: 640 MB.
var mostNodes = 20_000_000

// clocks stores clocks with the same number of sessions.
type clocks struct {
	shift  int // selects the root's child from the number of a session; 0 if the root is a leaf
	chunks [][]node
	nodes  int
	limit  int
	full   bool     // the limit was reached, and clocks made since are wrong
	joins  []joined // a cache, for subtrees that differ for long: a reader may know what no writer does
}

// joined is the result of a join.
type joined struct{ a, b, result clock }

func newClocks(sessions, limit int) *clocks {
	c := &clocks{limit: limit, chunks: [][]node{{{}}}, nodes: 1}
	for fanout<<c.shift < sessions {
		c.shift += fanoutBits
	}
	if c.shift > fanoutBits {
		c.joins = make([]joined, min(fanout<<c.shift, 1<<16))
	}
	return c
}

func (c *clocks) node(n clock) *node { return &c.chunks[n/chunkSize][n%chunkSize] }

// at is the entry of a session.
func (c *clocks) at(of clock, session int32) int32 {
	for shift := c.shift; shift >= 0; shift -= fanoutBits {
		of = c.node(of)[session>>shift%fanout]
	}
	return of
}

// raise returns a clock that also includes a session up to an index.
func (c *clocks) raise(a clock, session, index int32) clock { return c.merge(a, 0, session, index) }

// merge returns a clock that includes two others, and a session up to an index.
func (c *clocks) merge(a, b clock, session, index int32) clock {
	return c.mergeAt(c.shift, a, b, session, index)
}

// mergeAt is merge for subtrees. session is never if it is not in them.
func (c *clocks) mergeAt(shift int, a, b clock, session, index int32) clock {
	x, y := *c.node(a), *c.node(b)
	var out node
	for i := range int32(fanout) {
		raised := session != never && session>>shift%fanout == i
		switch {
		case shift == 0 && raised:
			out[i] = max(x[i], y[i], index)
		case shift == 0:
			out[i] = max(x[i], y[i])
		case raised:
			out[i] = c.mergeAt(shift-fanoutBits, x[i], y[i], session, index)
		default:
			out[i] = c.join(shift-fanoutBits, x[i], y[i])
		}
	}
	switch { // of two equal subtrees always the older, so that clocks come to share it
	case out == x && (a < b || out != y):
		return a
	case out == y:
		return b
	}
	return c.add(out)
}

// join returns a subtree that includes two others.
func (c *clocks) join(shift int, a, b clock) clock {
	switch {
	case a == b || a == 0 || b == 0:
		return max(a, b)
	case shift == 0 || c.joins == nil:
		return c.mergeAt(shift, a, b, never, 0)
	}
	cached := &c.joins[(uint64(a)<<32|uint64(b))*0x9e3779b97f4a7c15>>40%uint64(len(c.joins))]
	if cached.a != a || cached.b != b {
		*cached = joined{a, b, c.mergeAt(shift, a, b, never, 0)}
	}
	return cached.result
}

func (c *clocks) add(n node) clock {
	if c.nodes >= c.limit {
		c.full = true
		return 0
	}
	if c.nodes%chunkSize == 0 {
		c.chunks = append(c.chunks, make([]node, 0, chunkSize))
	}
	last := &c.chunks[len(c.chunks)-1]
	*last = append(*last, n)
	c.nodes++
	return clock(c.nodes - 1)
}
