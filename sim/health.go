package sim

import "slices"

// health remembers when disturbances ended. It is not part of the trace.
type health struct {
	nodes []nodeHealth // by machine.index
	ended []endedRule  // oldest first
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
// A node is healthy while it is up, not paused and not slow, its clocks neither drift nor step, and its
// disk has no fault and at most 16 syncs waiting. A link is healthy while no fault applies to it; the
// usual latency and loss of [NetConfig] are not faults.
func (w *World) HealthySince(nodes ...NodeID) Time {
	var since Time
	for _, id := range nodes {
		m := w.mustMachine(id)
		if !m.healthy() {
			return Never
		}
		since = max(since, w.health.nodes[m.index].healed, m.clock.t0)
	}
	for _, r := range w.net.rules {
		if w.coversAny(r, nodes) {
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
