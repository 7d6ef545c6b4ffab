package reenact

import "distsim/sim"

// A change to a schedule often changes what the nodes do next. These steps are not in the list, and make up for that.

// offer delivers a message if it is open.
func (p *player) offer(i int32) bool {
	n := p.Node(sim.NodeID(p.messages[i].To))
	if !p.open(i, false) {
		return false
	}
	p.flush(n)
	p.runDelivery(n, &Step{Kind: Deliver, Node: n.ID, ID: None, Awake: n.awake}, i)
	p.flush(n)
	return true
}

// wake fires the first timer of a node, if it has any.
func (p *player) wake(n *node) bool {
	p.flush(n)
	if n.due == sim.Never {
		return false
	}
	t := &n.timers[n.first]
	p.runTimer(n, &Step{Kind: Timer, Node: n.ID, Type: t.Type, Key: t.Key, ID: None, Source: None, Awake: n.awake})
	p.flush(n)
	return true
}

// request finds a stand-in for a client's message: that of another client, or one that the client sends soon.
func (p *player) request(n *node, s *Step) int32 {
	for i := range p.all {
		if c := &p.all[i]; c.ID.IsClient() {
			if found := p.newest(n, c.ID, s.Type); found != 0 {
				return found
			}
		}
	}
	const patience = 12
	c, talks := p.Node(s.From), p.Random.OneIn(2)
	for i := 0; i < patience && !p.over(); i++ {
		var last int32
		for j := range p.all {
			last = max(last, c.newest[Place(p.all[j].ID)], p.all[j].newest[Place(c.ID)])
		}
		if last == 0 || !talks && p.messages[last].To != uint32(c.ID) || !p.offer(last) {
			p.wake(c)
		}
		if found := p.newest(n, s.From, s.Type); found != 0 {
			return found
		}
	}
	return 0
}

// deliverNovel delivers a few of the messages from an index on that their steps did not send in the list.
// It returns the next index.
func (p *player) deliverNovel(i int) int {
	for left := 6; i < len(p.messages); i++ {
		m := &p.messages[i]
		if left > 0 && p.Facts[m.source].sentBefore&Bit(m.Type, sim.NodeID(m.To)) == 0 && p.offer(int32(i)) {
			left--
		}
	}
	return i
}

// runHealthy delivers the recent messages in order, and fires a timer when there is none.
func (p *player) runHealthy(steps int) {
	if steps == 0 {
		return
	}
	p.flushAll()
	for i := max(1, len(p.messages)-1-p.Random.Intn(8)); steps > 0 && !p.over(); steps-- {
		for i < len(p.messages) && !p.offer(int32(i)) {
			i++
		}
		if i == len(p.messages) && !p.wake(p.soonest()) {
			return
		}
	}
}

// soonest is the node whose timer is due first.
func (p *player) soonest() *node {
	first := &p.all[0]
	for i := range p.all {
		if p.all[i].due < first.due {
			first = &p.all[i]
		}
	}
	return first
}

// runAny delivers some recent message, or fires some timer.
func (p *player) runAny() {
	p.flushAll()
	last := len(p.messages) - 1
	for try := 1; try < 10 && last > 0 && !p.Random.OneIn(8); try++ {
		if p.offer(int32(last - p.Random.Intn(min(last, 4*try)))) {
			return
		}
	}
	p.wake(&p.all[p.Random.Intn(len(p.all))])
}

// follow is the node of a step. If another client has stood in for its own, the step follows that one.
func (p *player) follow(s *Step) sim.NodeID {
	source := get(p.became, int(s.Source))
	if !p.Drive || !s.Node.IsClient() || source == None {
		return s.Node
	}
	if s.Kind == Timer {
		return p.out[source].Node
	}
	p.flush(p.Node(p.out[source].Node))
	other := s.Node
	for i := p.Facts[source].last; i != 0; i = p.messages[i].sibling {
		switch to := sim.NodeID(p.messages[i].To); {
		case to == s.Node:
			return to
		case to.IsClient() && p.messages[i].Type == s.Type:
			other = to
		}
	}
	return other
}
