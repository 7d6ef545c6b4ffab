package settings

// WholeBudget is what the restarts of a run may cost together.
const WholeBudget = 1_000_000

// Boots is a run's budget for restarts of guests, which cost more than any other fault. It says, by sim.NodeID, how many
// restarts of that node alone use up the budget. Other nodes restart for free, so nil is no limit.
type Boots map[uint32]int

// Cost is that of one restart of a node.
func (b Boots) Cost(node uint32) int {
	if n := b[node]; n > 0 {
		return WholeBudget / n
	}
	return 0
}
