package startup

// WholeBudget is what the restarts of a run may cost together.
const WholeBudget = 1_000_000

// Boots is a run's budget for restarts of guests, which cost more than any other fault. The zero Boots has no limit.
type Boots struct {
	// Restarts is, by sim.NodeID, how many restarts of that node alone use up the budget. Other nodes restart for free.
	Restarts map[uint32]int

	// Supervised is the cost so far of the restarts of nodes that have exited by themselves during the fault phase.
	Supervised int
}

// Cost is that of one restart of a node.
func (b *Boots) Cost(node uint32) int {
	if n := b.Restarts[node]; n > 0 {
		return WholeBudget / n
	}
	return 0
}
