package engine

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/nodes/client"
	"distsim/sim/history/ops"
)

// Operations are those that the plan lists, as a client.Workload takes them; nil: the clients
// draw their own. Which ones a plan may list is up to Scenario.Operations.
func (b *Build) Operations() *client.List[ops.Operation] {
	if b.Workload == nil {
		return nil
	}
	// In the order of their numbers, wherever a line was added: a server takes a smaller number for a
	// late copy of an earlier request.
	list := client.List[ops.Operation]{}
	for _, c := range slices.SortedStableFunc(slices.Values(b.Workload.Calls), func(x, y faults.Call) int { return x.ID.N - y.ID.N }) {
		list = append(list, client.Planned[ops.Operation]{ID: c.ID, Op: c.Operation(), At: time.Duration(c.At)})
	}
	return &list
}
