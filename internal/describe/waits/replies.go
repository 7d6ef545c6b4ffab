package waits

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/activity"
	"distsim/internal/describe/conns"
	"distsim/internal/describe/faultindex"
	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/text/phrase"
	"distsim/internal/text/words"
	"distsim/sim"
)

// socket is the end of a connection in the final snapshot, or nil if its program does not have it open.
func (c *chain) socket(conn *connection, end conns.Endpoint) *guests.Socket {
	s, peer, began := c.state(end.Node), conn.Server, conn.Opened
	if end != conn.Client {
		peer, began = conn.Client, conn.Accepted
	}
	if s == nil || began == nil || began.Inc != c.historyOf(end.Node).boot.Inc || conn.Replaced {
		return nil
	}
	for i := range s.Sockets {
		if k := &s.Sockets[i]; sim.NodeID(k.Peer) == peer.Node && k.Port == end.Port && k.PeerPort == peer.Port {
			return k
		}
	}
	return nil
}

// openConns are those that a node has opened, still has, and has not been told of yet.
func (c *chain) openConns(id sim.NodeID) (open []*connection) {
	for _, conn := range c.all {
		if conn.Client.Node == id && !c.told.conns[conn] && c.socket(conn, conn.Client) != nil {
			open = append(open, conn)
		}
	}
	return open
}

// A brokenConn says why nothing more will arrive on a connection.
type brokenConn struct {
	text, key string // both complete "on a connection that"
	at        sim.Time
	fault     *faultindex.Fault
	unnoticed bool // the client's system does not know
}

// broken is nil if the connection is intact.
func (c *chain) broken(conn *connection) *brokenConn {
	server, end := conn.Server.Node, c.endAfter(conn.Server.Node, conn.Accepted)
	switch {
	case conn.Dropped != nil && conn.EndArrived == nil:
		at := began(conn.Dropped)
		return &brokenConn{"a fault dropped at " + phrase.Seconds(at), "was dropped", at, conn.Dropped, true}
	case end != nil && conn.EndArrived == nil:
		text := fmt.Sprintf("%v lost in its %s at %s", server, endName(end), phrase.Seconds(end.At))
		return &brokenConn{text, "its peer has lost", end.At, c.faultOf(end), true}
	case end != nil && end.Seq < conn.EndArrived.Seq:
		text := fmt.Sprintf("ended with the %s of %v at %s", endName(end), server, phrase.Seconds(end.At))
		return &brokenConn{text, "has ended", end.At, c.faultOf(end), false}
	case conn.EndArrived != nil:
		how := "was closed by " + server.String()
		if c.traffic.IsReset(conn.EndArrived) {
			how = "was reset"
		}
		at := conn.EndArrived.At
		return &brokenConn{how + " at " + phrase.Seconds(at), "has ended", at, c.faultBefore(conn.Client.Node, at), false}
	case c.forgotten(conn):
		text := fmt.Sprintf("%v no longer has", server)
		return &brokenConn{text, "its peer has lost", conn.idleSince(), c.faultBefore(conn.Client.Node, c.now), true}
	}
	return nil
}

// forgotten reports whether a running server lacks its end of a connection that has long been idle.
func (c *chain) forgotten(conn *connection) bool {
	s := c.state(conn.Server.Node)
	known := s != nil && !s.Partial
	return known && conn.Established && conn.idleSince() <= c.old && c.socket(conn, conn.Server) == nil
}

// endAfter is the first crash or exit of a node after a record; nil if either is missing.
func (c *chain) endAfter(id sim.NodeID, r *sim.Record) *sim.Record {
	for _, end := range c.historyOf(id).ends {
		if r != nil && end.Seq > r.Seq {
			return end
		}
	}
	return nil
}

func endName(end *sim.Record) string {
	if end.Kind == sim.KindHalt {
		return "exit"
	}
	return "crash"
}

// lostReply looks for requests that a node has sent of its own accord, and to which no reply can come.
func (c *chain) lostReply(id sim.NodeID) bool {
	const most = 2
	var lost []*connection
	for _, conn := range c.openConns(id) {
		if c.waitsInVain(conn) {
			lost = append(lost, conn)
		}
	}
	if len(lost) == 0 {
		return false
	}
	slices.SortStableFunc(lost, func(a, b *connection) int {
		first, second := a.awaited(), b.awaited()
		return cmp.Or(len(c.stepByID(second).via)-len(c.stepByID(first).via), cmp.Compare(first.Sent.Seq, second.Sent.Seq))
	})
	var verbs []string
	root := 0
	for _, conn := range lost {
		if verb := conn.awaited().verb(); len(verbs) < most && !slices.Contains(verbs, verb) {
			verbs = append(verbs, verb)
			c.fromReader(conn)
			if conn == lost[0] {
				root = len(c.waits)
				c.blockedLater(conn)
			}
		}
	}
	c.lastError(id, c.broken(lost[0]).fault)
	c.asides(root)
	return true
}

// waitsInVain reports whether the client of a connection has long been waiting for a reply that cannot come:
//
//	4.0s  n2 sends POP jobs, of its own accord
//	4.5s  n1 loses power, and so sends no RST
func (c *chain) waitsInVain(conn *connection) bool {
	x, b := conn.awaited(), c.broken(conn)
	if x == nil || b == nil || !b.unnoticed {
		return false
	}
	long := b.at <= c.old && x.Sent.At <= c.old
	return long && !x.serving && c.answers(conn.Server)
}

// blockedLater tells of a native thread that has turned to a lost connection only after the loss, such as to clean up after an error.
func (c *chain) blockedLater(conn *connection) {
	id, s := conn.Client.Node, c.state(conn.Client.Node)
	t := s.Thread(c.socket(conn, conn.Client).Reader)
	if t != nil && !eventLoop(t) && t.Due == 0 && sim.Time(t.Since) > c.broken(conn).at && sim.Time(t.Since) <= c.old {
		c.add(id, sim.Time(t.Since), "blocks in "+t.State, "%s of %v has been blocked on its lost connection to %v since %s, in %s without a timeout",
			t.Name, id, conn.Server.Node, phrase.Seconds(t.Since), t.State).about(t)
	}
}

// fromReader is throughConn, after the thread that is blocked on the connection. The frames of an interpreter would say nothing.
func (c *chain) fromReader(conn *connection) {
	id, s := conn.Client.Node, c.state(conn.Client.Node)
	how := c.stepByID(conn.awaited())
	if t := s.Thread(c.socket(conn, conn.Client).Reader); t != nil && !s.Native && len(t.Frames) > 0 && !c.told.threads[t] {
		c.told.threads[t] = true
		since := conn.idleSince()
		if x := conn.awaited(); x != nil {
			since = x.Sent.At
		}
		text, key := c.waitOf(s, t)
		c.add(id, since, key+inFunction(t), "%s of %v %s%s", t.Name, id, text, place(t)).showing(t)
		c.reached(how)
	}
	c.throughConn(conn, how)
}

// throughConn tells the wait of a connection's client, and goes on into its server. It reports false if that has been told.
func (c *chain) throughConn(conn *connection, how step) bool {
	if c.told.conns[conn] {
		return false
	}
	c.told.conns[conn] = true
	id, server, x := conn.Client.Node, conn.Server.Node, conn.awaited()
	w := c.tellWait(conn)
	c.reached(how)
	switch b := c.broken(conn); {
	case !conn.Established:
		c.intoServer(conn.Server, nil, w.Since, conn.Opened)
	case b != nil:
		w.extend(" on a connection that "+b.key, ", on a connection that %s%s", b.text, c.remedy(conn, b)).blame(b.fault)
		w.HalfOpen = b.unnoticed
		c.rooted = true
	case x != nil && x.Arrived == nil:
		w.extend(" that has not arrived", "; the request has not reached %v", server).blame(c.faultBefore(id, c.now))
	case x != nil && x.missingReply() != nil:
		sent := phrase.Seconds(x.missingReply().Sent.At)
		w.extend(" that has not arrived", ", which %v sent at %s, but which has not arrived", server, sent)
		w.blame(c.faultBefore(id, c.now))
	case x != nil:
		w.extend("", ", which %v has %s", server, c.progress(conn))
		c.intoServer(conn.Server, conn, x.Arrived.At, x.Sent, x.Arrived)
	default:
		c.intoServer(conn.Server, conn, w.Since, conn.Opened)
	}
	return true
}

// tellWait adds the beginning of the line about what the client of a connection waits for.
func (c *chain) tellWait(conn *connection) *Wait {
	const text = "%v has waited since %s for %s"
	id, server := conn.Client.Node, conn.Server.Node
	add := func(since sim.Time, key, what string) *Wait {
		return c.add(id, since, key, text, id, phrase.Seconds(since), what)
	}
	data, subscriptions := fmt.Sprintf("data from %v", server), conn.subscriptions()
	switch x := conn.awaited(); {
	case !conn.Established:
		what := fmt.Sprintf("%v to accept a connection to port %d", server, conn.Server.Port)
		return add(conn.Opened.At, "waits for a connection", what).proves(evidence.Connecting, conn.Opened)
	case x != nil:
		quoted, verb := x.unheard()
		return add(x.Sent.At, "waits for the reply to "+verb, "the reply to "+quoted).proves(evidence.Unanswered, x.Sent)
	case len(subscriptions) > 0:
		first := subscriptions[0]
		return add(conn.idleSince(), "waits for data", data+" after "+first.quoted()).proves(evidence.NoData, conn.Opened, first.Sent)
	case len(conn.requests) > 0:
		last := conn.requests[len(conn.requests)-1]
		return add(conn.idleSince(), "waits for data", data+" after "+last.quoted()).proves(evidence.NoData, conn.Opened, last.Sent)
	}
	return add(conn.idleSince(), "waits for data", data).proves(evidence.NoData, conn.Opened)
}

// extend goes on with a line and its key.
func (w *Wait) extend(key, format string, args ...any) *Wait {
	w.Key += key
	w.Text += fmt.Sprintf(format, args...)
	return w
}

// remedy completes the sentence about a wait on a broken connection.
func (c *chain) remedy(conn *connection, b *brokenConn) string {
	k := c.socket(conn, conn.Client)
	t := c.state(conn.Client.Node).Thread(k.Reader)
	detect := "set a timeout"
	if conn.awaited() == nil && len(conn.subscriptions()) > 0 { // its silence is normal
		detect = "add a heartbeat"
	}
	switch {
	case !b.unnoticed:
		return ", and that it has not closed"
	case t != nil && t.Due != 0 && !eventLoop(t):
		return "; its current call times out at " + phrase.Seconds(t.Due)
	case conn.Dropped != nil: // such a fault may answer the probes of keep-alive
		return "; " + detect
	case k.KeepAlive > 0 && k.KeepAlive > time.Duration(c.now-b.at):
		return fmt.Sprintf("; keep-alive only begins after %v, so shorten that%s or %s", k.KeepAlive, keepAliveSetting(conn), detect)
	case k.KeepAlive > 0:
		return "; " + detect
	}
	return "; " + detect + " or keep-alive"
}

// keepAliveSetting is a remark on the client's setting, if the protocol has a usual one.
func keepAliveSetting(conn *connection) string {
	if conn.Protocol == guests.Postgres {
		return " (keepalives_idle in libpq)"
	}
	return ""
}

// progress says how far the live server of a connection has got with a request.
func (c *chain) progress(conn *connection) string {
	switch k := c.socket(conn, conn.Server); {
	case k == nil:
		return "received"
	case k.Queued:
		return "not even accepted"
	case k.Unread > 0:
		return "not read"
	}
	return "read but not answered"
}

// intoServer finds out why a server does not answer. conn is the connection of a request that it has had since an instant;
// nil: it takes none. sent is that request or a SYN, and arrivals are those of the requests that it is to answer.
func (c *chain) intoServer(server conns.Endpoint, conn *connection, since sim.Time, sent *sim.Record, arrivals ...*sim.Record) {
	id, s, how := server.Node, c.state(server.Node), by(evidence.Serves, sent)
	if c.entered[id] {
		return
	}
	c.entered[id], c.work = true, arrivals
	if s == nil {
		if !c.keepsExiting(id, how) {
			c.down(id, how)
		}
		return
	}
	switch t := c.handler(s, conn); {
	case c.lockHolder(conn):
	case t != nil:
		c.throughThread(id, t, id.String(), since, how)
	case c.throughMutex(id, step{}):
	case c.throughRequests(id, since, false):
	case !c.openTransaction(server, conn):
		c.serverSymptoms(id)
	}
}

// serverSymptoms tells what is known of a server that fails its clients, although it waits for no other.
func (c *chain) serverSymptoms(id sim.NodeID) {
	defer c.asides(len(c.waits))
	if c.state(id) != nil && !c.told.nodes[id] {
		c.told.nodes[id] = true
		if c.symptoms(id, true) {
			return
		}
	}
	c.repeatedError(id)
}

// down tells of a server that is not running.
func (c *chain) down(id sim.NodeID, how step) {
	h := c.historyOf(id)
	if len(h.ends) == 0 || h.boot != nil && h.boot.Seq > h.ends[len(h.ends)-1].Seq {
		return
	}
	end := h.ends[len(h.ends)-1]
	why := ""
	if end.Kind == sim.KindHalt && end.Text != "" {
		why = ": " + words.Quote(end.Text, activity.LongestQuote)
	}
	w := c.add(id, end.At, "is down", "%v has been down since its %s at %s%s", id, endName(end), phrase.Seconds(end.At), why)
	w.proves(evidence.Down, end).blame(c.faultOf(end))
	c.reached(how)
	c.rooted = true
}
