package waits

import (
	"slices"
	"strings"

	"distsim/internal/describe/conns"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/sim"
)

// lostSubscriptions are the unrenewed ones that a node has sent of its own accord.
func (c *chain) lostSubscriptions(id sim.NodeID) []subscription {
	return slices.DeleteFunc(c.unrenewed(id), func(s subscription) bool { return s.serving })
}

// unrenewed are the subscriptions of a node whose connections are gone, and that it has not sent on a later one. Each
// command counts by itself, since a client may renew several in one message:
//
//	1.0s  n1 sends listen "mail"
//	3.0s  n2 crashes
//	4.3s  n1 sends listen "jobs"; listen "mail"
func (c *chain) unrenewed(id sim.NodeID) (lost []subscription) {
	renewed := map[string]bool{}
	for _, conn := range slices.Backward(c.all) {
		if conn.Client.Node != id || conn.Opened.Inc != c.historyOf(id).boot.Inc {
			continue
		}
		all := conn.subscriptions()
		if len(all) == 0 { // broken reads all connections
			continue
		}
		b := c.broken(conn)
		gone := b != nil && b.at <= c.old && !c.told.conns[conn]
		for _, s := range all {
			if kind := strings.ToLower(kindOf(s.command)); !renewed[kind] {
				renewed[kind] = true
				if gone {
					lost = append(lost, s)
				}
			}
		}
	}
	return lost
}

// quoted names a subscription in a sentence.
func (s subscription) quoted() string {
	if s.Opaque {
		return s.request.quoted()
	}
	return quoteCommand(s.command)
}

// halfOpenSubscription looks for a lost one for which the node still waits.
func (c *chain) halfOpenSubscription(id sim.NodeID) bool {
	for _, s := range c.lostSubscriptions(id) {
		if conn := s.conn; c.broken(conn).unnoticed && c.socket(conn, conn.Client) != nil {
			c.fromReader(conn)
			return true
		}
	}
	return false
}

// endedSubscription looks for one that the node has not given up by itself, and returns the fault that has ended it.
func (c *chain) endedSubscription(id sim.NodeID) (fault *faultindex.Fault, found bool) {
	for _, s := range c.lostSubscriptions(id) {
		conn := s.conn
		b := c.broken(conn)
		closedFirst := conn.ClientClosed != nil && conn.ClientClosed.At < b.at
		if subscribes.MatchString(s.command) && !closedFirst && !c.sentAgain(s) {
			const text = "%v sent %s on a connection that %s, and has not sent it again"
			w := c.add(id, b.at, "has not renewed "+verbOf(kindOf(s.command)), text, id, s.quoted(), b.text)
			w.proves(evidence.NotSentAgain, s.Sent).blame(b.fault)
			return b.fault, true
		}
	}
	return nil, false
}

// sentAgain reports whether the node of a subscription has sent the same command later, on any connection.
func (c *chain) sentAgain(s subscription) bool {
	return slices.ContainsFunc(c.traffic.Messages, func(m *conns.Message) bool {
		return m.Sent.Node == s.Sent.Node && m.Sent.Seq > s.Sent.Seq && slices.Contains(m.Commands(), s.command)
	})
}
