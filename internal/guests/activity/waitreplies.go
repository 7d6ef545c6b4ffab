package activity

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/evidence"
	"distsim/internal/guests"
	"distsim/internal/guests/words"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// socket is the end of a link in the final snapshot, or nil if its program does not have it open.
func (c *chain) socket(l *link, end endpoint) *guests.Socket {
	s, peer, began := c.state(end.Node), l.Server, l.Opened
	if end != l.Client {
		peer, began = l.Client, l.Accepted
	}
	if s == nil || began == nil || began.Inc != c.career(end.Node).boot.Inc || l.Replaced {
		return nil
	}
	for i := range s.Sockets {
		if k := &s.Sockets[i]; sim.NodeID(k.Peer) == peer.Node && k.Port == end.Port && k.PeerPort == peer.Port {
			return k
		}
	}
	return nil
}

// openLinks are those that a node has opened, still has, and has not been told of yet.
func (c *chain) openLinks(id sim.NodeID) (open []*link) {
	for _, l := range c.all {
		if l.Client.Node == id && !c.told[l] && c.socket(l, l.Client) != nil {
			open = append(open, l)
		}
	}
	return open
}

// A breach is why nothing more will arrive on a link.
type breach struct {
	text, key string // both complete "on a connection that"
	at        sim.Time
	fault     *sim.Struck
	unnoticed bool // the client's system does not know
}

// breach is nil if the link is intact.
func (c *chain) breach(l *link) *breach {
	server, end := l.Server.Node, c.endAfter(l.Server.Node, l.Accepted)
	switch {
	case l.Dropped != nil && l.EndArrived == nil:
		at := c.began(l.Dropped)
		return &breach{"a fault dropped at " + phrase.Seconds(at), "was dropped", at, l.Dropped, true}
	case end != nil && l.EndArrived == nil:
		text := fmt.Sprintf("%v lost in its %s at %s", server, endName(end), phrase.Seconds(end.At))
		return &breach{text, "its peer has lost", end.At, c.faultOf(end), true}
	case end != nil && end.Seq < l.EndArrived.Seq:
		text := fmt.Sprintf("ended with the %s of %v at %s", endName(end), server, phrase.Seconds(end.At))
		return &breach{text, "has ended", end.At, c.faultOf(end), false}
	case l.EndArrived != nil:
		how := "was closed by " + server.String()
		if c.traffic.IsReset(l.EndArrived) {
			how = "was reset"
		}
		return &breach{how + " at " + phrase.Seconds(l.EndArrived.At), "has ended", l.EndArrived.At, c.faultBefore(l.Client.Node, l.EndArrived.At), false}
	case c.forgotten(l):
		return &breach{fmt.Sprintf("%v no longer has", server), "its peer has lost", l.idleSince(), c.faultBefore(l.Client.Node, c.now), true}
	}
	return nil
}

// forgotten reports whether a running server lacks its end of a link that has long been idle.
func (c *chain) forgotten(l *link) bool {
	s := c.state(l.Server.Node)
	known := s != nil && !s.Partial
	return known && l.Established && l.idleSince() <= c.old && c.socket(l, l.Server) == nil
}

// endAfter is the first crash or exit of a node after a record; nil if either is missing.
func (c *chain) endAfter(id sim.NodeID, r *sim.Record) *sim.Record {
	for _, end := range c.career(id).ends {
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

// faultOf is the latest fault on a node before its end, or nil.
func (c *chain) faultOf(end *sim.Record) *sim.Struck {
	for i := range slices.Backward(c.trace.Struck) {
		if f := &c.trace.Struck[i]; f.Fault < end.Seq && slices.Contains(f.Nodes, end.Node) {
			return f
		}
	}
	return nil
}

// lostReply looks for requests that a node has sent of its own accord, and to which no reply can come.
func (c *chain) lostReply(id sim.NodeID) bool {
	const most = 2
	var lost []*link
	for _, l := range c.openLinks(id) {
		x, b := l.awaited(), c.breach(l)
		if x != nil && b != nil && b.unnoticed && b.at <= c.old && x.Sent.At <= c.old && !x.serving && c.answers(l.Server) {
			lost = append(lost, l)
		}
	}
	if len(lost) == 0 {
		return false
	}
	slices.SortStableFunc(lost, func(a, b *link) int {
		first, second := a.awaited(), b.awaited()
		return cmp.Or(len(c.stepByID(second).via)-len(c.stepByID(first).via), cmp.Compare(first.Sent.Seq, second.Sent.Seq))
	})
	var verbs []string
	root := 0
	for _, l := range lost {
		if verb := l.awaited().verb(); len(verbs) < most && !slices.Contains(verbs, verb) {
			verbs = append(verbs, verb)
			c.fromReader(l)
			root = cmp.Or(root, len(c.waits))
		}
	}
	c.blockedLater(lost[0])
	c.lastError(id, c.breach(lost[0]).fault)
	c.asides(root)
	return true
}

// blockedLater tells of a native thread that has turned to a lost link only after the loss, such as to clean up after an error.
func (c *chain) blockedLater(l *link) {
	id, s := l.Client.Node, c.state(l.Client.Node)
	t := s.Thread(c.socket(l, l.Client).Reader)
	if t != nil && !eventLoop(t) && t.Due == 0 && sim.Time(t.Since) > c.breach(l).at && sim.Time(t.Since) <= c.old {
		c.add(id, sim.Time(t.Since), "blocks in "+t.State, "%s of %v has been blocked on that connection since %s, in %s without a timeout",
			t.Name, id, phrase.Seconds(t.Since), t.State).about(t)
	}
}

// fromReader is throughLink, after the thread that is blocked on the link. The frames of an interpreter would say nothing.
func (c *chain) fromReader(l *link) {
	id, s := l.Client.Node, c.state(l.Client.Node)
	how := c.stepByID(l.awaited())
	if t := s.Thread(c.socket(l, l.Client).Reader); t != nil && !s.Native && len(t.Frames) > 0 && c.first(t) {
		since := l.idleSince()
		if x := l.awaited(); x != nil {
			since = x.Sent.At
		}
		text, key := c.waitOf(s, t)
		c.add(id, since, key+inFunction(t), "%s of %v %s%s", t.Name, id, text, place(t)).showing(t)
		c.reached(how)
	}
	c.throughLink(l, how)
}

// throughLink tells the wait of a link's client, and goes on into its server. It reports false if that has been told.
func (c *chain) throughLink(l *link, how step) bool {
	if !c.first(l) {
		return false
	}
	id, server, x := l.Client.Node, l.Server.Node, l.awaited()
	w := c.tellWait(l)
	c.reached(how)
	switch b := c.breach(l); {
	case !l.Established:
		c.intoServer(l.Server, nil, w.Since, l.Opened)
	case b != nil:
		w.extend(" on a connection that "+b.key, ", on a connection that %s%s", b.text, c.remedy(l, b)).blame(b.fault)
		c.rooted = true
	case x != nil && x.Arrived == nil:
		w.extend(" that has not arrived", "; the request has not reached %v", server).blame(c.faultBefore(id, c.now))
	case x != nil && x.reply != nil:
		w.extend(" that has not arrived", ", which %v sent at %s, but which has not arrived", server, phrase.Seconds(x.reply.Sent.At)).blame(c.faultBefore(id, c.now))
	case x != nil:
		w.extend("", ", which %v has %s", server, c.progress(l))
		c.intoServer(l.Server, l, x.Arrived.At, x.Sent, x.Arrived)
	default:
		c.intoServer(l.Server, l, w.Since, l.Opened)
	}
	return true
}

// tellWait adds the beginning of the line about what the client of a link waits for.
func (c *chain) tellWait(l *link) *Wait {
	const text = "%v has waited since %s for %s"
	id, server := l.Client.Node, l.Server.Node
	add := func(since sim.Time, key, what string) *Wait {
		return c.add(id, since, key, text, id, phrase.Seconds(since), what)
	}
	data, subscriptions := fmt.Sprintf("data from %v", server), l.subscriptions()
	switch x := l.awaited(); {
	case !l.Established:
		what := fmt.Sprintf("%v to accept a connection to port %d", server, l.Server.Port)
		return add(l.Opened.At, "waits for a connection", what).proves(evidence.Connecting, l.Opened)
	case x != nil:
		return add(x.Sent.At, "waits for the reply to "+x.verb(), "the reply to "+x.unheard()).proves(evidence.Unanswered, x.Sent)
	case len(subscriptions) > 0:
		first := subscriptions[0]
		return add(l.idleSince(), "waits for data", data+" after "+first.quoted()).proves(evidence.NoData, l.Opened, first.Sent)
	case len(l.requests) > 0:
		last := l.requests[len(l.requests)-1]
		return add(l.idleSince(), "waits for data", data+" after "+last.quoted()).proves(evidence.NoData, l.Opened, last.Sent)
	}
	return add(l.idleSince(), "waits for data", data).proves(evidence.NoData, l.Opened)
}

// extend goes on with a line and its key.
func (w *Wait) extend(key, format string, args ...any) *Wait {
	w.Key += key
	w.Text += fmt.Sprintf(format, args...)
	return w
}

// remedy completes the sentence about a wait on a broken link.
func (c *chain) remedy(l *link, b *breach) string {
	k := c.socket(l, l.Client)
	t := c.state(l.Client.Node).Thread(k.Reader)
	switch {
	case !b.unnoticed:
		return ", and that it has not closed"
	case t != nil && t.Due != 0 && !eventLoop(t):
		return "; the wait times out at " + phrase.Seconds(t.Due)
	case l.Dropped != nil: // such a fault may answer the probes of keep-alive
		return "; set a timeout"
	case k.KeepAlive > 0 && k.KeepAlive > time.Duration(c.now-b.at):
		return fmt.Sprintf("; keep-alive only begins after %v, so set a timeout", k.KeepAlive)
	case k.KeepAlive > 0:
		return "; set a timeout"
	}
	return "; set a timeout or keep-alive"
}

// progress says how far the live server of a link has got with a request.
func (c *chain) progress(l *link) string {
	switch k := c.socket(l, l.Server); {
	case k == nil:
		return "received"
	case k.Queued:
		return "not even accepted"
	case k.Unread > 0:
		return "not read"
	}
	return "read but not answered"
}

// intoServer finds out why a server does not answer. l is the link of a request that it has had since an instant; nil: it takes none.
// sent is that request or a SYN, and arrivals are those of the requests that it is to answer.
func (c *chain) intoServer(server endpoint, l *link, since sim.Time, sent *sim.Record, arrivals ...*sim.Record) {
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
	switch t := c.handler(s, l); {
	case c.lockHolder(l):
	case t != nil:
		c.throughThread(id, t, id.String(), since, how)
	case c.throughMutex(id, step{}):
	case c.throughRequests(id, since, false):
	case !c.openTransaction(server, l):
		c.serverSymptoms(id)
	}
}

// serverSymptoms tells what is known of a server that fails its clients, although it waits for no other.
func (c *chain) serverSymptoms(id sim.NodeID) {
	defer c.asides(len(c.waits))
	if c.state(id) == nil || !c.first(id) || !c.symptoms(id, true) {
		c.repeatedError(id)
	}
}

// down tells of a server that is not running.
func (c *chain) down(id sim.NodeID, how step) {
	l := c.career(id)
	if len(l.ends) == 0 || l.boot != nil && l.boot.Seq > l.ends[len(l.ends)-1].Seq {
		return
	}
	end := l.ends[len(l.ends)-1]
	why := ""
	if end.Kind == sim.KindHalt && end.Text != "" {
		why = ": " + words.Quote(end.Text, longestQuote)
	}
	w := c.add(id, end.At, "is down", "%v has been down since its %s at %s%s", id, endName(end), phrase.Seconds(end.At), why)
	w.proves(evidence.Down, end).blame(c.faultOf(end))
	c.reached(how)
	c.rooted = true
}
