package reenact

import (
	"slices"

	"distsim/internal/kernel/role"
	"distsim/sim"
)

// A comeback is a walk in which a leader is replaced, is elected again, and then gets the replies from its earlier term.
// Random epochs hardly ever do that, since the logs must also diverge in the right way. So a comeback takes fixed stages.
// In each, only one server's timers are fired on purpose, and only its links carry messages.
type comeback struct {
	*walk
	first, rival *node
}

const (
	manyRequests   = 3  // that the first leader takes; its rival takes one, and so has the shorter log
	mostTimeouts   = 6  // that a server gets to win an election
	catchUpRounds  = 2  // of heartbeats, in which a leader finds the end of a follower's log and fills it
	mostDeliveries = 60 // between two timers, for servers that keep each other busy
)

// playComeback runs a comeback. It ends early if a server does not win its election.
func (w *walk) playComeback() {
	const warmUp = 12 // messages, at least
	w.beginEpoch()
	w.take(messageWeight * (warmUp + w.Random.Intn(warmUp)))
	if w.leader == nil {
		return
	}
	c := comeback{walk: w, first: w.leader}
	followers := c.followers()
	c.rival = w.Node(followers[0])
	minority := (w.serverCount-1)/2 - 1 // of followers, beside the leader
	late, ok := c.diverge(followers[1:], minority)
	if !ok || !c.elect(c.rival, c.first) {
		return
	}
	if minority > 0 {
		c.serve(1, followers)
	}
	c.replicate(append(followers, c.first.ID))
	if !c.elect(c.first, c.rival) {
		return
	}
	c.exchange()
	before := w.Random.pick(0, manyRequests)
	c.serve(before, nil)
	for _, i := range late {
		w.arrive(i)
		w.flushAll()
	}
	c.serve(manyRequests-before, followers[:minority])
	c.beat()
	w.endHealthy()
}

// followers lists the servers other than the first leader, from a random one on.
func (c *comeback) followers() (ids []sim.NodeID) {
	start := c.Random.Intn(c.serverCount)
	for i := range c.serverCount {
		if n := &c.all[(start+i)%c.serverCount]; n != c.first {
			ids = append(ids, n.ID)
		}
	}
	return ids
}

// diverge lets some followers acknowledge entries of the first leader that its rival can still overwrite. It returns their
// messages, of which the last have not arrived.
//
// In a cluster of up to four servers, no such follower fits into a minority. The entries must then be older than one that
// the rival has taken meanwhile, as in figure 8 of the Raft paper.
func (c *comeback) diverge(followers []sim.NodeID, minority int) (late []int32, ok bool) {
	c.hub = c.first
	began := len(c.messages)
	if minority > 0 {
		followers = followers[len(followers)-minority:]
		c.serve(manyRequests, followers)
	} else {
		c.serve(manyRequests, nil)
		if !c.elect(c.rival, c.first) {
			return nil, false
		}
		c.serve(1, nil)
		if !c.elect(c.first, c.rival) {
			return nil, false
		}
		began = len(c.messages)
		c.replicate(followers)
	}
	c.deaf = c.first.ID
	c.beat()
	c.deaf = 0
	for i := began; i < len(c.messages); i++ {
		if m := &c.messages[i]; m.To == uint32(c.first.ID) && slices.Contains(followers, sim.NodeID(m.From)) {
			late = append(late, int32(i))
		}
	}
	return late, true
}

// reachOnly cuts the hub off from all other servers but these.
func (c *comeback) reachOnly(ids []sim.NodeID) {
	c.away = c.away[:0]
	for _, n := range c.servers() {
		if n.ID != c.hub.ID && !slices.Contains(ids, n.ID) {
			c.away = append(c.away, n.ID)
		}
	}
}

// elect lets a server time out until it has won an election without another one. Its first broadcast as the leader is
// still in flight then.
func (c *comeback) elect(candidate, absent *node) bool {
	c.hub, c.answered = candidate, nil
	isOverdue := func(n node) bool { return n.paused && n.ID != absent.ID }
	for try := range mostTimeouts {
		c.timeOutAt(candidate)
		if try%2 == 0 && slices.ContainsFunc(c.servers(), isOverdue) { // that voter stands in this term itself when it resumes
			c.reachOnly(nil)
		} else {
			c.away = append(c.away[:0], absent.ID)
		}
		c.exchangeUntil(c.hasWon)
		if c.hasWon() {
			return true
		}
	}
	return false
}

// hasWon reports whether a peer's message has made the hub broadcast, as a leader if it shows a role.
func (c *comeback) hasWon() bool {
	if c.answered != c.hub {
		return false
	}
	shown := c.World.PeekAt(c.hub.ID, "role").Text
	return shown == "" || role.Of(shown) == role.Leader
}

// serve gives the hub some requests, while it reaches only these servers.
func (c *comeback) serve(requests int, reached []sim.NodeID) {
	c.reachOnly(reached)
	clients := c.clients()
	for i := 0; i < requests && len(clients) > 0; i++ {
		if m := c.requestOf(&clients[i%len(clients)]); m != 0 {
			c.arrive(m)
		}
		c.exchange()
	}
}

// requestOf returns a client's latest request to the hub, if that can arrive or arrive again. Otherwise the client runs
// until it sends one. It returns 0 if the client does not.
func (c *comeback) requestOf(client *node) int32 {
	const patience = 12
	for range patience {
		if i := c.hub.newest[Place(client.ID)]; i != 0 && c.open(i, true) {
			return i
		}
		var last int32
		for _, n := range c.servers() {
			last = max(last, client.newest[Place(n.ID)], n.newest[Place(client.ID)])
		}
		if c.over() || !(last != 0 && c.offer(last) || c.wake(client)) {
			break
		}
	}
	return 0
}

// replicate lets the hub bring these servers up to date.
func (c *comeback) replicate(reached []sim.NodeID) {
	c.reachOnly(reached)
	c.exchange()
	for range catchUpRounds {
		c.beat()
	}
}

// beat lets the hub send what its timers send, and get the replies.
func (c *comeback) beat() {
	c.timeOutAt(c.hub)
	c.exchange()
}

func (c *comeback) exchange() { c.exchangeUntil(func() bool { return false }) }

// exchangeUntil gives the messages in flight their turns.
func (c *comeback) exchangeUntil(done func() bool) {
	c.enqueue()
	for n := 0; n < mostDeliveries && !c.over() && !done() && c.deliverQueued(); n++ {
		c.enqueue()
	}
}
