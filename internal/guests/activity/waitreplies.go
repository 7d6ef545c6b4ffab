package activity

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/transcript/phrase"
)

// socket is the end of a link in the final snapshot, or nil if its program does not have it open.
func (c *chain) socket(l *link, end endpoint) *guests.Socket {
	s, peer, began := c.state(end.node), l.server, l.opened
	if end != l.client {
		peer, began = l.client, l.accepted
	}
	if s == nil || began == nil || began.Inc != c.career(end.node).boot.Inc || c.byEnds[[2]endpoint{l.client, l.server}] != l {
		return nil
	}
	for i := range s.Sockets {
		if k := &s.Sockets[i]; sim.NodeID(k.Peer) == peer.node && strconv.Itoa(int(k.Port)) == end.port && strconv.Itoa(int(k.PeerPort)) == peer.port {
			return k
		}
	}
	return nil
}

// openLinks are those that a node has opened, still has, and has not been told of yet.
func (c *chain) openLinks(id sim.NodeID) (open []*link) {
	for _, l := range c.all {
		if l.client.node == id && !c.told[l] && c.socket(l, l.client) != nil {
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
	server, end := l.server.node, c.endAfter(l.server.node, l.accepted)
	switch {
	case l.dropped != nil && l.serverEnd == nil:
		at := c.began(l.dropped)
		return &breach{"a fault dropped at " + phrase.Seconds(at), "was dropped", at, l.dropped, true}
	case end != nil && l.serverEnd == nil:
		text := fmt.Sprintf("%v lost in its %s at %s", server, endName(end), phrase.Seconds(end.At))
		return &breach{text, "its peer has lost", end.At, c.faultOf(end), true}
	case end != nil && end.Seq < l.serverEnd.Seq:
		text := fmt.Sprintf("ended with the %s of %v at %s", endName(end), server, phrase.Seconds(end.At))
		return &breach{text, "has ended", end.At, c.faultOf(end), false}
	case l.serverEnd != nil:
		how := "was closed by " + server.String()
		if send := c.trace.At(l.serverEnd.Cause); c.trace.NameOf(&send.Core) == "tcp.Rst" {
			how = "was reset"
		}
		return &breach{how + " at " + phrase.Seconds(l.serverEnd.At), "has ended", l.serverEnd.At, c.faultBefore(l.client.node, l.serverEnd.At), false}
	case l.established && c.state(server) != nil && !c.state(server).Partial && c.socket(l, l.server) == nil && (l.latest == nil || l.latest.sent.At <= c.old):
		at := cmp.Or(l.latest, &transfer{sent: l.opened}).sent.At
		return &breach{fmt.Sprintf("%v no longer has", server), "its peer has lost", at, c.faultBefore(l.client.node, c.now), true}
	}
	return nil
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
		if x != nil && b != nil && b.unnoticed && b.at <= c.old && x.sent.At <= c.old && !x.serving && c.answers(l.server) {
			lost = append(lost, l)
		}
	}
	if len(lost) == 0 {
		return false
	}
	slices.SortStableFunc(lost, func(a, b *link) int { return cmp.Compare(a.awaited().sent.Seq, b.awaited().sent.Seq) })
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
	id, s := l.client.node, c.state(l.client.node)
	t := s.Thread(c.socket(l, l.client).Reader)
	if t != nil && !eventLoop(t) && t.Due == 0 && sim.Time(t.Since) > c.breach(l).at && sim.Time(t.Since) <= c.old {
		c.add(id, sim.Time(t.Since), "blocks in "+t.State, "%s of %v has been blocked on that connection since %s, in %s without a timeout",
			t.Name, id, phrase.Seconds(t.Since), t.State)
	}
}

// fromReader is throughLink, after the thread that is blocked on the link. The frames of an interpreter would say nothing.
func (c *chain) fromReader(l *link) {
	id, s := l.client.node, c.state(l.client.node)
	if t := s.Thread(c.socket(l, l.client).Reader); t != nil && !s.Native && len(t.Frames) > 0 && c.first(t) {
		text, key := c.waitOf(s, t)
		c.add(id, cmp.Or(l.awaited(), l.latest).sent.At, key+inFunction(t), "%s of %v %s%s", t.Name, id, text, place(t)).thread = t
	}
	c.throughLink(l)
}

// throughLink tells the wait of a link's client, and goes on into its server. It reports false if that has been told.
func (c *chain) throughLink(l *link) bool {
	if !c.first(l) {
		return false
	}
	id, server, x := l.client.node, l.server.node, l.awaited()
	what, key, since := fmt.Sprintf("data from %v", server), "waits for data", l.opened.At
	switch {
	case !l.established:
		c.add(id, since, "waits for a connection", "%v has waited since %s for %v to accept a connection to port %s", id, phrase.Seconds(since), server, l.server.port)
		c.intoServer(l.server, nil, since)
		return true
	case x != nil:
		what, key, since = "the reply to "+x.quoted(), "waits for the reply to "+x.verb(), x.sent.At
	case len(l.requests) > 0:
		what, since = what+" after "+cmp.Or(l.subscription(), l.requests[len(l.requests)-1]).quoted(), l.latest.sent.At
	}
	waited := fmt.Sprintf("%v has waited since %s for %s", id, phrase.Seconds(since), what)
	switch b := c.breach(l); {
	case b != nil:
		c.add(id, since, key+" on a connection that "+b.key, "%s, on a connection that %s%s", waited, b.text, c.remedy(l, b)).blame(b.fault)
		c.rooted = true
	case x != nil && x.arrived == nil:
		c.add(id, since, key+" that has not arrived", "%s; the request has not reached %v", waited, server).blame(c.faultBefore(id, c.now))
	case x != nil && x.reply != nil:
		c.add(id, since, key+" that has not arrived", "%s, which %v sent at %s, but which has not arrived", waited, server, phrase.Seconds(x.reply.sent.At)).blame(c.faultBefore(id, c.now))
	case x != nil:
		c.add(id, since, key, "%s, which %v has %s", waited, server, c.progress(l))
		c.intoServer(l.server, l, x.arrived.At)
	default:
		c.add(id, since, key, "%s", waited)
		c.intoServer(l.server, l, since)
	}
	return true
}

// remedy completes the sentence about a wait on a broken link.
func (c *chain) remedy(l *link, b *breach) string {
	k := c.socket(l, l.client)
	t := c.state(l.client.node).Thread(k.Reader)
	switch {
	case !b.unnoticed:
		return ", and that it has not closed"
	case t != nil && t.Due != 0 && !eventLoop(t):
		return "; the wait times out at " + phrase.Seconds(t.Due)
	case k.KeepAlive > 0 && k.KeepAlive > time.Duration(c.now-b.at):
		return fmt.Sprintf("; keep-alive only begins after %v, so set a timeout", k.KeepAlive)
	case k.KeepAlive > 0:
		return "; set a timeout"
	}
	return "; set a timeout or keep-alive"
}

// progress says how far the live server of a link has got with a request.
func (c *chain) progress(l *link) string {
	switch k := c.socket(l, l.server); {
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
func (c *chain) intoServer(server endpoint, l *link, since sim.Time) {
	id, s := server.node, c.state(server.node)
	if c.entered[id] {
		return
	}
	c.entered[id] = true
	if s == nil {
		if !c.keepsExiting(id) {
			c.down(id)
		}
		return
	}
	if t := c.handler(s, l); t != nil {
		c.throughThread(id, t, id.String(), since)
	} else if !c.throughMutex(id) && !c.throughRequests(id, since, false) && !c.openTransaction(server, l) {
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
func (c *chain) down(id sim.NodeID) {
	l := c.career(id)
	if len(l.ends) == 0 || l.boot != nil && l.boot.Seq > l.ends[len(l.ends)-1].Seq {
		return
	}
	end := l.ends[len(l.ends)-1]
	why := ""
	if end.Kind == sim.KindHalt && end.Text != "" {
		why = ": " + Quote(end.Text, longestQuote)
	}
	c.add(id, end.At, "is down", "%v has been down since its %s at %s%s", id, endName(end), phrase.Seconds(end.At), why).blame(c.faultOf(end))
	c.rooted = true
}

var (
	takesLocks    = lazyregexp.New(`(?i)^(begin|start transaction)\b|pg_(try_)?advisory_lock`)
	releasesLocks = lazyregexp.New(`(?i)(^|; )(commit|rollback|end|abort)\b|pg_advisory_unlock`)
)

// openTransaction looks for another session of a database that has long been idle while it may hold locks.
func (c *chain) openTransaction(server endpoint, waiting *link) bool {
	for _, l := range c.all {
		if l.server != server || l == waiting || l.latest == nil || l.latest.sent.At > c.old || c.socket(l, server) == nil {
			continue
		}
		var began, last *transfer
		for _, x := range l.requests {
			switch {
			case x.arrived == nil:
				continue
			case releasesLocks.MatchString(x.plain()):
				began = nil
			case takesLocks.MatchString(x.plain()):
				began = cmp.Or(began, x)
			}
			last = x
		}
		if began != nil && last.reply != nil {
			c.tellTransaction(l, began, last)
			return true
		}
	}
	return false
}

func (c *chain) tellTransaction(l *link, began, last *transfer) {
	owner := l.client.node
	w := c.add(l.server.node, began.sent.At, "has an idle session that may hold locks", "%v has a session of %v that may hold locks: it has been idle since %s, after %s",
		l.server.node, owner, phrase.Seconds(last.sent.At), last.quoted())
	switch {
	case last == began:
	case opening.MatchString(began.plain()):
		w.Text += " in an open transaction"
	default:
		w.Text += ", and earlier " + began.quoted()
	}
	switch end := c.endAfter(owner, l.opened); {
	case end != nil:
		w.Text += fmt.Sprintf("; %v lost that connection in its %s at %s", owner, endName(end), phrase.Seconds(end.At))
		w.blame(c.faultOf(end))
		c.rooted = true
	case l.dropped != nil:
		w.Text += "; a fault dropped that connection at " + phrase.Seconds(c.began(l.dropped))
		w.blame(l.dropped)
		c.rooted = true
	}
}

// lostSubscriptions are the links on which a node expected data without asking, and that are gone and have no successor.
func (c *chain) lostSubscriptions(id sim.NodeID) (lost []*link) {
	renewed := map[string]bool{}
	for _, l := range slices.Backward(c.all) {
		if l.client.node != id || l.opened.Inc != c.career(id).boot.Inc {
			continue
		}
		if x := l.subscription(); x != nil && !renewed[fmt.Sprint(x.kinds())] {
			renewed[fmt.Sprint(x.kinds())] = true
			if b := c.breach(l); b != nil && b.at <= c.old && !x.serving && !c.told[l] {
				lost = append(lost, l)
			}
		}
	}
	return lost
}

// halfOpenSubscription looks for a lost one for which the node still waits.
func (c *chain) halfOpenSubscription(id sim.NodeID) bool {
	for _, l := range c.lostSubscriptions(id) {
		if c.breach(l).unnoticed && c.socket(l, l.client) != nil {
			c.fromReader(l)
			return true
		}
	}
	return false
}

// endedSubscription looks for one that the node has not given up by itself, and returns the fault that has ended it.
func (c *chain) endedSubscription(id sim.NodeID) (fault *sim.Struck, found bool) {
	for _, l := range c.lostSubscriptions(id) {
		if x, b := l.subscription(), c.breach(l); subscribes.MatchString(x.text) && (l.clientEnd == nil || l.clientEnd.At >= b.at) {
			c.add(id, b.at, "has not renewed "+x.verb(), "%v sent %s on a connection that %s, and has not sent it again", id, x.quoted(), b.text).blame(b.fault)
			return b.fault, true
		}
	}
	return nil, false
}
