package waits

import (
	"slices"

	"distsim/internal/describe/conns"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/text/phrase"
)

const idleSession = "has an idle session that may hold locks"

// otherSessions are those that the server of a connection still has, beside that one. The connection may be nil.
func (c *chain) otherSessions(server conns.Endpoint, waiting *connection) (all []*connection) {
	for _, conn := range c.all {
		if conn.Server == server && conn != waiting && len(conn.requests) > 0 && c.socket(conn, server) != nil {
			all = append(all, conn)
		}
	}
	return all
}

// lockHolder tells of the session that has the advisory lock which the open request of a connection asks for, and reports
// whether there is one.
//
//	2.0s  n2 sends SELECT pg_advisory_lock(1), and gets its reply
//	2.0s  n2 sends COMMIT
//	4.0s  c1 sends SELECT pg_advisory_lock(1)
func (c *chain) lockHolder(waiting *connection) bool {
	if waiting == nil || waiting.awaited() == nil {
		return false
	}
	x := waiting.awaited()
	for _, conn := range c.otherSessions(waiting.Server, waiting) {
		for _, lock := range conn.Session().Locks {
			if got := conn.Exchange(lock.Request); got != nil && asksFor(x, lock) {
				const text = "%v has a session of %v that holds the advisory lock %s: it sent %s at %s"
				id, since := conn.Server.Node, got.Asked.Sent.At
				w := c.add(id, since, idleSession, text, id, conn.Client.Node, lock.Key, quoteCommand(got.Text), phrase.Seconds(since))
				c.reached(by(evidence.Serves, x.Sent))
				c.tellOwner(w.proves(evidence.HoldsLocks, got.Asked.Sent, conn.requests[len(conn.requests)-1].Sent), conn)
				return true
			}
		}
	}
	return false
}

// asksFor reports whether a request is for an advisory lock that conflicts with one which is held.
func asksFor(x *request, lock guests.Lock) bool {
	return slices.ContainsFunc(x.Exchanges, func(e *conns.Exchange) bool {
		compatible := lock.Shared && e.Lock.Shared
		return e.Answered == nil && e.Lock.Key == lock.Key && !compatible
	})
}

// openTransaction looks for another session of a database that has long been idle in a transaction.
//
//	1.0s  n3 sends BEGIN, and then UPDATE a
//	4.5s  n3 loses power
//	5.0s  n2 sends UPDATE a, and gets no reply
func (c *chain) openTransaction(server conns.Endpoint, waiting *connection) bool {
	for _, conn := range c.otherSessions(server, waiting) {
		last, began := conn.lastArrived(), conn.transaction()
		if began == nil || last == nil || last.reply == nil || conn.idleSince() > c.old {
			continue
		}
		const text = "%v has a session of %v that may hold locks: it has been idle since %s, after %s"
		idle := phrase.Seconds(last.Sent.At)
		w := c.add(server.Node, began.Sent.At, idleSession, text, server.Node, conn.Client.Node, idle, last.quoted())
		if last.Message != began {
			w.Text += " in an open transaction"
		}
		c.tellOwner(w.proves(evidence.HoldsLocks, began.Sent, last.Sent), conn)
		return true
	}
	return false
}

// lastArrived is the latest request of a connection that its server has got, or nil.
func (conn *connection) lastArrived() *request {
	for _, x := range slices.Backward(conn.requests) {
		if x.Arrived != nil {
			return x
		}
	}
	return nil
}

// transaction is the request that began the one which is open at the server of a connection, or nil. PostgreSQL says so itself.
func (conn *connection) transaction() *conns.Message {
	if conn.Protocol == guests.Postgres {
		if x := conn.Exchange(conn.Session().Transaction); x != nil {
			return x.Asked
		}
		return nil
	}
	if last := conn.lastArrived(); last != nil && conn.Protocol != guests.Redis { // MULTI locks nothing
		return conn.Conn.TransactionAfter(last.Sent.Seq)
	}
	return nil
}

// tellOwner completes the line about a session whose client can no longer end it.
func (c *chain) tellOwner(w *Wait, conn *connection) {
	owner := conn.Client.Node
	switch end := c.endAfter(owner, conn.Opened); {
	case end != nil:
		w.extend("", "; %v lost that connection in its %s at %s", owner, endName(end), phrase.Seconds(end.At)).blame(c.faultOf(end))
		c.rooted = true
	case conn.Dropped != nil:
		w.extend("", "; a fault dropped that connection at %s", phrase.Seconds(began(conn.Dropped))).blame(conn.Dropped)
		c.rooted = true
	}
}
