package waits

import (
	"slices"

	"distsim/internal/evidence"
	"distsim/sim"
)

// A connection is half-open if its server has lost it, and its client does not know. A wait on one may be the cause of any
// stall, even if the chain leads elsewhere:
//
//	0.1s  api sends LISTEN flags
//	1.7s  db loses power, and so sends no RST
//	4.8s  the probe keeps getting 404 from api, which no longer hears of new flags

// halfOpenWaits adds those that the chain lacks, one for each kind of wait of a node. They are asides, since users store
// the root of a chain in the name of a cause.
func (c *chain) halfOpenWaits(v sim.Violation) {
	const most = 3
	limit := len(c.waits) + most
	clear(c.told.conns) // their lines may have been cut
	for _, conn := range c.awaitedHalfOpen(v.Nodes) {
		var how step
		if x := conn.awaited(); v.Property == "calls-end" && x != nil && x.serving && slices.Contains(v.Nodes, conn.Client.Node) {
			how = by(evidence.Named)
		}
		n := len(c.waits)
		c.throughConn(conn, how)
		added := &c.waits[n]
		added.Aside = true
		alike := func(w Wait) bool { return w.Node == added.Node && w.Key == added.Key }
		if n == limit || slices.ContainsFunc(c.waits[:n], alike) {
			c.waits = c.waits[:n]
		}
	}
}

// awaitedHalfOpen lists the half-open connections with an old request, or with a subscription that was not renewed. Those
// of the named nodes come first. An idle one in a pool is harmless, as its next request gets a RST.
func (c *chain) awaitedHalfOpen(named []sim.NodeID) []*connection {
	var first, rest []*connection
	for _, s := range c.final.Nodes {
		id := sim.NodeID(s.ID)
		own := slices.DeleteFunc(c.openConns(id), func(conn *connection) bool { return !c.isAwaitedHalfOpen(conn) })
		if slices.Contains(named, id) {
			first = append(first, own...)
		} else {
			rest = append(rest, own...)
		}
	}
	return append(first, rest...)
}

func (c *chain) isAwaitedHalfOpen(conn *connection) bool {
	if b := c.broken(conn); b == nil || !b.unnoticed || b.at > c.old || !conn.Established {
		return false
	}
	if x := conn.awaited(); x != nil {
		return x.Sent.At <= c.old && c.answers(conn.Server)
	}
	return slices.ContainsFunc(c.unrenewed(conn.Client.Node), func(s subscription) bool { return s.conn == conn })
}
