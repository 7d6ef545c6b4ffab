package run

import (
	"slices"
	"time"

	"distsim/internal/plan/settings"
	"distsim/internal/semantics"
	"distsim/sim"
)

// A supervisor keeps the restarts that follow from other faults within the run's budget of boots. A service that exits
// while its database is down would otherwise boot every second of a long outage. One with a limit of restarts has Docker's delays instead.
type supervisor struct {
	facts  *settings.Facts
	slowed []slowedNode
}

type slowedNode struct {
	id    sim.NodeID
	delay time.Duration // of its latest restart
	inc   uint32        // that has exited
}

// Once such restarts have cost this much, each further delay of a node is so many times its previous one.
const (
	freeSupervision = settings.WholeBudget / 2
	backoffFactor   = 4
)

// supervise begins to do so. The function that it returns ends that, and starts the nodes that are held back.
func (t *attempt) supervise() (end func()) {
	w, account := t.world, t.guard.Account()
	s := &supervisor{facts: t.facts()}
	if s.facts.Boots == nil || !t.rules.Has(semantics.BootBudget) {
		return func() {}
	}
	account.Supervise = func(node uint32, delay time.Duration) time.Duration { return s.delay(w, sim.NodeID(node), delay) }
	return func() {
		account.Supervise = nil
		for _, n := range s.slowed {
			if w.Halted(n.id) && w.Incarnation(n.id) == n.inc {
				w.Restart(n.id)
			}
		}
	}
}

// delay charges a restart, and says when it happens.
func (s *supervisor) delay(w *sim.World, id sim.NodeID, usual time.Duration) time.Duration {
	cost := s.facts.Boots.Cost(uint32(id))
	s.facts.Supervised += cost
	if cost == 0 || s.facts.Supervised <= freeSupervision {
		return usual
	}
	i := slices.IndexFunc(s.slowed, func(n slowedNode) bool { return n.id == id })
	if i < 0 {
		i = len(s.slowed)
		s.slowed = append(s.slowed, slowedNode{id: id, delay: usual})
	}
	n := &s.slowed[i]
	n.delay *= backoffFactor
	n.inc = w.Incarnation(id)
	return n.delay
}
