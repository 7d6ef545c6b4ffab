package reenact

import (
	"slices"

	"distsim/sim"
)

// isOfProtocol reports whether a link is one between servers. If those never talk to each other, all links count.
func (w *walk) isOfProtocol(from, to sim.NodeID) bool {
	return !w.Model.Rounds.Peers || from.IsServer() && to.IsServer()
}

// enqueue lets the nodes finish their steps, and looks at their new messages.
func (w *walk) enqueue() {
	w.flushAll()
	for ; w.queued < len(w.messages); w.queued++ {
		m, before := &w.messages[w.queued], &w.messages[w.queued-1]
		if !m.inFlight() {
			continue
		}
		w.queue = append(w.queue, int32(w.queued))
		if m.source == before.source && m.Type == before.Type && before.inFlight() && sim.NodeID(m.To).IsServer() {
			m.broadcast, before.broadcast = true, true
			w.noteBroadcast(&w.out[m.source])
		}
	}
}

// noteBroadcast may end the epoch before a broadcast has reached all servers.
func (w *walk) noteBroadcast(by *Step) {
	if by.Node.IsServer() {
		w.leader = w.Node(by.Node)
		w.asked = by.From.IsServer() && w.Random.chance(w.style.request) // it may just have won an election
		if by.From.IsServer() && by.From != by.Node {
			w.answered = w.leader
		}
	}
	if w.Random.chance(w.style.cue) {
		w.left = min(w.left, messageWeight*w.Random.Intn(3))
	}
}

// deliverQueued gives messages their turns until one arrives, and reports whether one has.
func (w *walk) deliverQueued() bool {
	for len(w.queue) > 0 {
		at := 0
		if w.Random.chance(w.style.shuffle) {
			at = w.Random.Intn(len(w.queue))
		}
		i := w.queue[at]
		w.queue = slices.Delete(w.queue, at, at+1)
		switch m := &w.messages[i]; {
		case !m.inFlight():
		case w.missesTurn(m):
			if !w.loses || w.Random.chance(w.style.park) {
				w.parked = append(w.parked, i)
			}
		case w.echoes && w.isAway(sim.NodeID(m.To)) && sim.NodeID(m.From).IsClient():
			w.arriveWithEcho(i)
			return true
		case w.arriveWithStale(i):
			if w.duplicates && w.Random.chance(w.style.duplicate) {
				w.parked = append(w.parked, i)
			}
			return true
		}
	}
	return false
}

func (w *walk) missesTurn(m *message) bool {
	from, to := sim.NodeID(m.From), sim.NodeID(m.To)
	switch r, s := &w.Random, &w.style; {
	case !w.isOfProtocol(from, to):
		return w.hub != nil
	case w.hub != nil && from != w.hub.ID && to != w.hub.ID, to == w.deaf:
		return true
	case w.isAway(from), w.isAway(to), w.cut == [2]sim.NodeID{from, to}, w.cut == [2]sim.NodeID{to, from}:
		return true
	case w.essential != nil && r.chance(s.omit) && !slices.Contains(w.essential, w.World.Trace().Names[m.Name].Name):
		return true
	default:
		return m.broadcast && r.chance(s.thin) || r.chance(s.lose)
	}
}

// deliverParked delivers a message that was kept, and mostly a recent one.
func (w *walk) deliverParked() bool {
	if len(w.parked) == 0 {
		return false
	}
	at := len(w.parked) - w.Random.Size(len(w.parked))
	i := w.parked[at]
	w.parked = slices.Delete(w.parked, at, at+1)
	return w.arrive(i)
}

// repeatRequests gives the leader each client's latest request to it, mostly as a duplicate. It may have refused those before it led.
func (w *walk) repeatRequests() (arrived bool) {
	w.asked = false
	for c := range w.clients() {
		if i := w.leader.newest[Place(w.clients()[c].ID)]; i != 0 && w.arrive(i) {
			arrived = true
			w.flushAll()
		}
	}
	return arrived
}

// echoLength is how many old messages an echo has.
const echoLength = 16

// arriveWithEcho delivers a request. Before or after it, the server gets its peers' last messages from before the epoch, in
// their order and mostly as duplicates. It may take them for proof that it still leads.
func (w *walk) arriveWithEcho(request int32) {
	var echo []int32
	for i := int32(w.began) - 1; i > 0 && len(echo) < echoLength; i-- {
		if m := &w.messages[i]; m.To == w.messages[request].To && m.From != m.To && sim.NodeID(m.From).IsServer() {
			echo = append(echo, i)
		}
	}
	slices.Reverse(echo)
	for _, i := range slices.Insert(echo, w.Random.pick(0, len(echo)), request) {
		w.arrive(i)
		w.flushAll()
	}
}

// arriveWithStale is arrive. It may deliver a kept message of the same type to the same node, just before or after.
func (w *walk) arriveWithStale(i int32) bool {
	if !w.Random.chance(w.style.stale) {
		return w.arrive(i)
	}
	for at, j := range slices.Backward(w.parked) {
		if m, stale := &w.messages[i], &w.messages[j]; m.To != stale.To || m.Type != stale.Type {
			continue
		}
		w.parked = slices.Delete(w.parked, at, at+1)
		if w.Random.OneIn(2) {
			i, j = j, i
		}
		arrived := w.arrive(i)
		w.flushAll()
		return w.arrive(j) || arrived
	}
	return w.arrive(i)
}

// arrive delivers a message, unless it is gone, nearly too old for the fault model, or of an age that no latency has.
func (w *walk) arrive(i int32) bool {
	m := &w.messages[i]
	n, again := w.Node(sim.NodeID(m.To)), m.taken > 0
	if !w.open(i, again) || w.now()-m.sent > w.message.most-w.message.most/8 || w.message.isSkipped(w.now()+1-m.sent) {
		return false
	}
	w.runDelivery(n, &Step{Kind: Deliver, Node: n.ID, ID: None, Again: again, Hold: n == w.stalled}, i)
	return true
}
