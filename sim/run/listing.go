package run

import (
	"fmt"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// listing is what the clients asked, as a plan lists it. The setup client, the liveness probe and the auditor
// are left out, as every run adds its own.
func (t *attempt) listing() (*faults.Workload, error) {
	t.result.Clients = t.world.Clients()
	clients := t.result.WorkloadClients()
	list := &faults.Workload{}
	for _, op := range t.world.History() {
		if op.ID.Client > clients {
			continue
		}
		input, ok := ops.Listed(op.ID, op.Input)
		if !ok {
			return nil, fmt.Errorf("a plan cannot list %v %s: %T does not implement ops.Operation; see the example in 'go doc distsim/sim/history/ops'",
				op.ID, op.Call(), op.Input)
		}
		if never := t.system.NeverChosen; never != nil && never(input) {
			return nil, fmt.Errorf("a plan cannot list %v %s: correct clients never choose it", op.ID, op.Call())
		}
		list.Calls = append(list.Calls, faults.CallOf(op.ID, input, sim.Time(op.InvokedAt)))
	}
	return list, nil
}
