package faults

import (
	"time"

	"distsim/internal/recovery"
	"distsim/sim"
)

// A large application sends many more kinds of requests than its few seeds have episodes, and one restart costs as much as many
// rounds of its load. So each seed also has cheap episodes with one reset each, which go through the steps of a round in turn.

const (
	sweepAbove = 2 * episodesPerRun // steps; the usual episodes soon meet fewer
	sweepShare = 4                  // they may cost the budget of a seed, divided by this
	sweepMost  = 24                 // episodes of one seed
)

// sweep lists those episodes of one seed.
func sweep(c *recovery.Checks) (episodes []treatment) {
	const roundsEach = 2 // one that fails, and one that shows the recovery
	b := c.Baseline
	steps := uint64(len(b.Steps))
	if steps <= sweepAbove {
		return nil
	}
	n := min(c.Budget/sweepShare/max(roundsEach*b.RoundWork, 1), sweepMost, steps)
	for i := range n {
		step := b.Steps[(c.Turn%steps*n+i)*stride(steps)%steps]
		episodes = append(episodes, func(p *planner, _ *recovery.Request) { p.resetAt(step) })
	}
	return episodes
}

// stride visits all of n steps, and spreads the first few over them: neighbours are mostly in the same code.
func stride(n uint64) uint64 {
	s := n * 618 / 1000 // the golden ratio
	for !coprime(s, n) {
		s++
	}
	return s
}

func coprime(a, b uint64) bool {
	for b != 0 {
		a, b = b, a%b
	}
	return a == 1
}

// resetAt waits a little longer than the step has taken without faults.
func (p *planner) resetAt(s recovery.Step) {
	c := Connection{From: []sim.NodeID{s.From}, To: s.Request.To, Type: s.Request.Type, Contains: s.Contains, Skip: int64(s.Skip)}
	p.add(ResetConnection{Connection: c}, s.At+min(s.At, 5*time.Second)+recovery.Lead)
}
