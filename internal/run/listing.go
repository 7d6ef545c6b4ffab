package run

import (
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/self"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// listing is what the clients asked, as a plan lists it. The setup client, the liveness probe and the auditor
// are left out, as every run adds its own.
func (t *attempt) listing() (*faults.Workload, error) {
	t.result.Clients = t.world.Clients()
	clients := t.result.WorkloadClients()
	routed := t.routed()
	list := &faults.Workload{}
	for _, op := range t.world.History() {
		if op.ID.Client > clients {
			continue
		}
		input, ok := ops.Listed(op.ID, op.Input)
		if !ok {
			return nil, fmt.Errorf("a plan cannot list %v %s: %T does not implement ops.Operation; see the example in 'go doc "+self.Prefix+"sim/history/ops'",
				op.ID, op.Call(), op.Input)
		}
		if never := t.system.NeverChosen; never != nil && never(input) {
			return nil, fmt.Errorf("a plan cannot list %v %s: correct clients never choose it", op.ID, op.Call())
		}
		call := faults.CallOf(op.ID, input, sim.Time(op.InvokedAt))
		if i := slices.IndexFunc(routed, func(c faults.Call) bool { return c.ID == op.ID }); i >= 0 {
			call.Via = routed[i].Via
		}
		list.Calls = append(list.Calls, call)
	}
	return list, nil
}

// routed lists the operations for which the plan chooses a server.
func (t *attempt) routed() (calls []faults.Call) {
	if t.plan.Workload == nil {
		return nil
	}
	for _, c := range t.plan.Workload.Calls {
		if c.Via != 0 {
			calls = append(calls, c)
		}
	}
	return calls
}

func (t *attempt) route() {
	for _, c := range t.routed() {
		t.world.Internals().Route(uint32(sim.Client(c.ID.Client)), c.ID.N, uint32(c.Via))
	}
}
