// Package levels judges how consistent a key-value map was: which guarantees its answers keep, from
// those that a client expects of its own session up to linearizability.
//
//	results, err := levels.Judge(h, levels.Options{})
//	// causal: violated: c3#2 get(k1) returned nil although …
//
// A level looks at what clients did and heard, not at how a store works. One operation comes before
// another (happened-before, Lamport 1978) if the same client did it earlier, if the other read what
// it wrote, or through a chain of these. A write replaces the versions of its key that come before
// it. What no client may see again is a replaced version, and the levels differ in who has to know
// that it was replaced:
//
//	read-your-writes     the client wrote the newer version itself
//	monotonic-reads      it has seen the newer version
//	monotonic-writes     it has seen a later write of the client that wrote the newer version
//	writes-follow-reads  it has seen a later write of a client that had seen the newer version
//	causal               the write of the newer version comes before the read
//	sequential           all operations on all keys have one order that keeps that of each client
//	linearizable         and that order is the one in which things happened
//
// The first four are the session guarantees of Terry et al. 1994; each level includes those above
// it, except that the four do not include each other. A client is a session, also after an
// operation of unknown outcome, which may take effect at any later time. Where a get answers all
// versions that concurrent writes left (ops.Versions), none may be missing that the client has to
// know of.
//
// Final looks at the end: whether replicas agree, and whether what was acknowledged is there.
//
// In all of them a get sees only what had been asked for by then.
//
// Limits: operations are get, put and delete, and every value of a key is written once. Up to causal,
// a get costs about as much as the sessions that were active since the value it returned was
// written, times log(sessions); a get of all versions looks at every session that wrote its key.
// Sequential consistency is NP-complete, and the search for an order has a budget; a store that knows
// its order of writes can propose it. A history whose clocks or search need more than about 600 MB
// is undecided.
package levels
