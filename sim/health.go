package sim

import (
	"cmp"
	"slices"
)

// health remembers when disturbances ended. It is not part of the trace.
type health struct {
	nodes   []nodeHealth  // by machine.index
	ended   []endedRule   // oldest first
	chosen  []chosenFault // the latest of each link and disk
	changed Time          // see kernel.World.FaultsChanged
}

// A chosenFault is a loss or a long delay that a Chooser has decided on, such as the override of a plan. That of a sync
// has its node at both ends.
type chosenFault struct {
	from, to NodeID
	until    Time
}

type nodeHealth struct {
	healed Time // when its process, disk or clocks were last disturbed
	missed Time // when a message from or to it was last lost, or due after a delay
}

type endedRule struct {
	rule *LinkRule
	at   Time
}

// maxBacklog is how many syncs may wait for the disk of a healthy node.
const maxBacklog = 16

// HealthySince returns the time since which the given nodes, and the links between them, have been
// healthy without a break, or Never if they are not healthy now.
//
// A node is healthy while it is up, not paused and not slow, its clocks neither drift nor step, and its disk has no
// fault and at most 16 syncs waiting. A link is healthy while no fault applies to it. The usual latency and loss of
// [NetConfig] are not faults. An override in a plan counts as a fault if it loses a message, or makes a message or a
// sync take more than twice the longest usual time.
func (w *World) HealthySince(nodes ...NodeID) Time {
	var since Time
	for _, id := range nodes {
		m := w.mustMachine(id)
		if !m.healthy() {
			return Never
		}
		since = max(since, w.health.nodes[m.index].healed, m.clock.t0)
	}
	for _, f := range w.health.chosen {
		if slices.Contains(nodes, f.from) && slices.Contains(nodes, f.to) {
			since = max(since, f.until)
		}
	}
	if since > w.now {
		return Never
	}
	for _, r := range w.net.rules {
		if !r.Usual && w.coversAny(r, nodes) {
			return Never
		}
	}
	for _, r := range w.net.connections.rules {
		if w.coversAny(&r.links, nodes) {
			return Never
		}
	}
	for _, e := range slices.Backward(w.health.ended) {
		if e.at <= since || w.coversAny(e.rule, nodes) {
			return max(since, e.at)
		}
	}
	return since
}

func (m *machine) healthy() bool {
	return m.up && !m.waits && !m.stopped && len(m.slow) == 0 && m.clock.rate == million && len(m.disk.rules.list) == 0 && !m.backlogged()
}

func (m *machine) backlogged() bool { return m.disk.issued-m.disk.done > maxBacklog }

// coversAny reports whether a rule applies to a link between two of the nodes.
func (w *World) coversAny(r *LinkRule, nodes []NodeID) bool {
	for _, a := range nodes {
		for _, b := range nodes {
			if a != b && r.spans(w.machine(a).index, w.machine(b).index) {
				return true
			}
		}
	}
	return false
}

// heals notes that a disturbance of a machine has lasted until now.
func (w *World) heals(m *machine) { w.health.nodes[m.index].healed = w.now }

// noteMissed notes that a message between two nodes is lost or held up until t.
func (w *World) noteMissed(a, b NodeID, t Time) {
	for _, id := range [...]NodeID{a, b} {
		h := &w.health.nodes[w.machine(id).index]
		h.missed = max(h.missed, t)
	}
}

func (s internals) LastMissed(id uint32) int64 {
	return int64(s.w.health.nodes[s.w.machine(NodeID(id)).index].missed)
}

// noteChosen notes a chosenFault.
func (w *World) noteChosen(from, to NodeID, until Time) {
	w.changeFaults()
	w.health.changed = max(w.health.changed, until)
	for i := range w.health.chosen {
		if f := &w.health.chosen[i]; f.from == from && f.to == to {
			f.until = max(f.until, until)
			return
		}
	}
	w.health.chosen = append(w.health.chosen, chosenFault{from, to, until})
}

// chooseLatency asks the Chooser how long a message or a sync takes.
func (w *World) chooseLatency(id Identity, usual Dist, drawn int64) int64 {
	d := w.choose(id, Outcomes{Kind: Value, Dist: usual}, drawn)
	if d > drawn && d/2 > int64(usual.Max()) {
		w.noteChosen(id.Node, cmp.Or(id.Peer, id.Node), addTime(w.now, uint64(d)))
	}
	return d
}
