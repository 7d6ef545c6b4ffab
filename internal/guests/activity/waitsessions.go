package activity

import (
	"slices"
	"strings"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/words"
	"distsim/sim/transcript/phrase"
)

const idleSession = "has an idle session that may hold locks"

// otherSessions are those that the server of a link still has, beside that one. The link may be nil.
func (c *chain) otherSessions(server endpoint, waiting *link) (all []*link) {
	for _, l := range c.all {
		if l.Server == server && l != waiting && len(l.requests) > 0 && c.socket(l, server) != nil {
			all = append(all, l)
		}
	}
	return all
}

// lockHolder tells of the session that has the advisory lock which the open request of a link asks for, and reports whether there is one.
//
//	2.0s  n2 sends SELECT pg_advisory_lock(1), and gets its reply
//	2.0s  n2 sends COMMIT
//	4.0s  c1 sends SELECT pg_advisory_lock(1)
func (c *chain) lockHolder(waiting *link) bool {
	if waiting == nil || waiting.awaited() == nil {
		return false
	}
	x := waiting.awaited()
	for _, l := range c.otherSessions(waiting.Server, waiting) {
		for _, lock := range l.Session().Locks {
			if got := l.Exchange(lock.Request); got != nil && asksFor(x, lock) {
				const text = "%v has a session of %v that holds the advisory lock %s: it sent %s at %s"
				w := c.add(l.Server.Node, got.Asked.Sent.At, idleSession, text, l.Server.Node, l.Client.Node, lock.Key, quoteCommand(got.Text), phrase.Seconds(got.Asked.Sent.At))
				c.reached(by(evidence.Serves, x.Sent))
				c.tellOwner(w.proves(evidence.HoldsLocks, got.Asked.Sent, l.requests[len(l.requests)-1].Sent), l)
				return true
			}
		}
	}
	return false
}

// asksFor reports whether a request is for an advisory lock that conflicts with one which is held.
func asksFor(x *transfer, lock guests.Lock) bool {
	lacks := func(argument words.Word) bool { return !has(x.Words, argument) }
	text := strings.ToLower(x.Text)
	compatible := lock.Shared && strings.Contains(text, "_shared")
	return strings.Contains(text, "pg_advisory_") && !compatible && !slices.ContainsFunc(words.Of(lock.Key), lacks)
}

// openTransaction looks for another session of a database that has long been idle in a transaction.
func (c *chain) openTransaction(server endpoint, waiting *link) bool {
	for _, l := range c.otherSessions(server, waiting) {
		last, began := l.lastArrived(), l.transaction()
		if began == nil || last == nil || last.reply == nil || l.idleSince() > c.old {
			continue
		}
		const text = "%v has a session of %v that may hold locks: it has been idle since %s, after %s"
		w := c.add(server.Node, began.Sent.At, idleSession, text, server.Node, l.Client.Node, phrase.Seconds(last.Sent.At), last.quoted())
		if last.Message != began {
			w.Text += " in an open transaction"
		}
		c.tellOwner(w.proves(evidence.HoldsLocks, began.Sent, last.Sent), l)
		return true
	}
	return false
}

// lastArrived is the latest request of a link that its server has got, or nil.
func (l *link) lastArrived() *transfer {
	for _, x := range slices.Backward(l.requests) {
		if x.Arrived != nil {
			return x
		}
	}
	return nil
}

// transaction is the request that began the one which is open at the server of a link, or nil. PostgreSQL says so itself.
func (l *link) transaction() *Message {
	if l.Protocol == guests.Postgres {
		if x := l.Exchange(l.Session().Transaction); x != nil {
			return x.Asked
		}
		return nil
	}
	if last := l.lastArrived(); last != nil && l.Protocol != guests.Redis { // MULTI locks nothing
		return transactionAfter(l.Conn, last.Sent.Seq)
	}
	return nil
}

// tellOwner completes the line about a session whose client can no longer end it.
func (c *chain) tellOwner(w *Wait, l *link) {
	owner := l.Client.Node
	switch end := c.endAfter(owner, l.Opened); {
	case end != nil:
		w.extend("", "; %v lost that connection in its %s at %s", owner, endName(end), phrase.Seconds(end.At)).blame(c.faultOf(end))
		c.rooted = true
	case l.Dropped != nil:
		w.extend("", "; a fault dropped that connection at %s", phrase.Seconds(c.began(l.Dropped))).blame(l.Dropped)
		c.rooted = true
	}
}
