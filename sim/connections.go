package sim

import (
	"bytes"
	"fmt"
	"slices"

	"distsim/internal/guests"
)

func (s internals) Intercept(r guests.ConnectionRule) (end func()) { return s.w.intercept(r) }

func (s internals) Decode() bool {
	a := s.w.account()
	if a != nil {
		a.Decodes = true
	}
	return a != nil
}

// connections has the faults on single TCP connections of guests. They are looked at only when a segment arrives.
type connections struct {
	rules []*connectionRule        // in force, the oldest first
	taken map[flow]*connectionRule // looked up, never walked
	spent []guests.Segment         // those at which a connection was held; no other rule takes them or their copies
}

func (c *connections) any() bool { return len(c.rules) > 0 || len(c.taken) > 0 }

// A flow is one direction of a connection, named by the end that sends.
type flow struct {
	node NodeID
	end  uint64
}

type connectionRule struct {
	guests.ConnectionRule
	links LinkRule // those that it covers, and the segments that it holds
	text  []byte   // Contains, in lower case
	fault uint64   // its record
	flow  flow     // that it has taken; zero: none yet

	skipped []guests.Segment // so that a duplicate does not count again
}

func (w *World) intercept(rule guests.ConnectionRule) (end func()) {
	w.changeFaults()
	c := &w.net.connections
	r := &connectionRule{ConnectionRule: rule, text: lowerASCII([]byte(rule.Contains)), fault: w.cause}
	r.links = LinkRule{Type: r.Type, from: w.members(nodeIDs(r.From), len(w.all)), to: w.members(nodeIDs(r.To), len(w.all))}
	if c.taken == nil {
		c.taken = map[flow]*connectionRule{}
	}
	if r.All {
		w.takeAll(r)
		w.health.ended = append(w.health.ended, endedRule{&r.links, w.now})
	} else {
		c.rules = append(c.rules, r)
	}
	w.net.rulesChanged(w.chooser)
	return func() { w.endConnectionRule(r) }
}

func (w *World) endConnectionRule(r *connectionRule) {
	c := &w.net.connections
	i := slices.Index(c.rules, r)
	if i < 0 {
		return
	}
	w.changeFaults()
	c.rules = slices.Delete(c.rules, i, i+1)
	if c.taken[r.flow] == r && r.Treatment == guests.Hold {
		delete(c.taken, r.flow)
	}
	w.health.ended = append(w.health.ended, endedRule{&r.links, w.now})
	w.net.rulesChanged(w.chooser)
	w.letGo(&r.links)
}

func nodeIDs(numbers []uint32) (ids []NodeID) {
	for _, n := range numbers {
		ids = append(ids, NodeID(n))
	}
	return ids
}

// intercepted reports whether a fault on its connection keeps a message from a machine, which may be down.
func (w *World) intercepted(m *machine, ev *event) bool {
	segment, ok := ev.msg.(guests.Segment)
	if !ok || ev.from == m.id || ev.harm == damaged {
		return false
	}
	source, _ := segment.Ends()
	if source == 0 {
		return false
	}
	if r := w.net.connections.taken[flow{ev.from, source}]; r != nil {
		w.treat(r, m, ev, segment)
		return true
	}
	r := w.selecting(m, ev, segment)
	if r == nil {
		return false
	}
	w.take(r, ev.from, m.id, segment)
	w.treat(r, m, ev, segment)
	if r.Treatment == guests.Hold {
		w.net.connections.spent = append(w.net.connections.spent, segment)
	} else {
		w.endConnectionRule(r)
	}
	r.Took(guests.Taken{From: uint32(ev.from), To: uint32(m.id), Segment: segment, Send: ev.cause})
	return true
}

// selecting returns the oldest rule that waits for such a segment, or nil.
func (w *World) selecting(m *machine, ev *event, segment guests.Segment) *connectionRule {
	c, data := &w.net.connections, segment.NewData()
	if len(data) == 0 || !m.up {
		return nil
	}
	var lower []byte
	for _, r := range c.rules {
		if r.flow != (flow{}) || !r.links.covers(w.machine(ev.from).index, m.index) || r.Type != "" && !w.coversType(&r.links, ev.typ) {
			continue
		}
		if len(r.text) > 0 && lower == nil {
			lower = lowerASCII(guests.Searchable(segment))
		}
		switch {
		case r.Only != nil && !r.Only(segment):
		case !bytes.Contains(lower, r.text) || slices.Contains(c.spent, segment) || slices.Contains(r.skipped, segment):
		case int64(len(r.skipped)) < r.Skip:
			r.skipped = append(r.skipped, segment)
		default:
			return r
		}
	}
	return nil
}

func lowerASCII(text []byte) []byte {
	lower := slices.Clone(text)
	for i, b := range lower {
		if 'A' <= b && b <= 'Z' {
			lower[i] += 'a' - 'A'
		}
	}
	return lower
}

// take gives a rule the connection of a segment: for a hold its direction, else both.
func (w *World) take(r *connectionRule, from, to NodeID, segment guests.Segment) {
	source, target := segment.Ends()
	r.flow = flow{from, source}
	w.net.connections.taken[r.flow] = r
	if r.Treatment != guests.Hold {
		w.net.connections.taken[flow{to, target}] = r
	}
	switch r.Treatment {
	case guests.Reset:
		onward, _ := segment.Resets()
		w.inject(r, from, to, onward)
	case guests.Truncate:
		w.inject(r, from, to, segment.Truncated())
	case guests.Drop, guests.Discard:
		if a := w.account(); a != nil && a.Dropped == "" {
			a.Dropped = fmt.Sprintf("a connection between %v and %v was dropped for good at %s", from, to, seconds(w.now))
		}
	}
	w.noteMissed(from, to, w.now)
}

// treat does to a segment what the rule that has its connection says.
func (w *World) treat(r *connectionRule, m *machine, ev *event, segment guests.Segment) {
	w.noteMissed(ev.from, m.id, w.now)
	if r.Treatment == guests.Hold {
		r.links.waiting = append(r.links.waiting, parked{ev: *ev})
		return
	}
	c := w.rec(KindMiss, m)
	c.Peer, c.Cause, c.Cause2, c.Type, c.K, c.Copy, c.Fate = ev.from, ev.cause, r.fault, ev.typ, ev.k, ev.copy, Broken
	w.seal(c)
	switch r.Treatment {
	case guests.Reset, guests.Truncate:
		_, back := segment.Resets()
		w.inject(r, m.id, ev.from, back)
	case guests.Discard:
		w.inject(r, m.id, ev.from, segment.Acknowledgement())
	}
}

// inject sends a segment that a fault has made, if any, in the name of a node. It is due at once.
func (w *World) inject(r *connectionRule, from, to NodeID, segment guests.Segment) {
	if segment == nil {
		return
	}
	m := w.machine(from)
	o := &outgoing{msg: segment, cause: r.fault, to: to, typ: w.types.of(0, segment)}
	if w.observed {
		w.observeSend(o, false)
	}
	count := m.sent.find(to, o.typ)
	if count.to == 0 {
		count = m.sent.add(to, o.typ)
	}
	count.k++
	if ev := w.launch(m, o, count.k, 0, Delivered, w.now); w.net.cfg.FIFO {
		ev.inc = m.links.get(w.machine(to).index).epoch
	}
}

// takeAll gives a rule every established connection that it covers, in either direction.
func (w *World) takeAll(r *connectionRule) {
	for _, m := range w.all {
		node, ok := w.Node(m.id).(guests.Connected)
		if !ok || !m.up {
			continue
		}
		for _, c := range node.Connections() {
			peer := w.machine(NodeID(c.Peer))
			source, _ := c.Segment.Ends()
			covered := r.links.covers(m.index, peer.index) || r.links.covers(peer.index, m.index)
			earlier := w.net.connections.taken[flow{m.id, source}]
			if !covered || peer == m || r.Type != "" && r.Type != c.Type || earlier != nil && earlier.Treatment != guests.Hold {
				continue
			}
			w.take(r, m.id, peer.id, c.Segment)
			if r.Treatment == guests.Reset {
				_, back := c.Segment.Resets()
				w.inject(r, peer.id, m.id, back)
			}
			r.Took(guests.Taken{From: uint32(m.id), To: c.Peer})
		}
	}
}
