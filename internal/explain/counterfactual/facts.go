package counterfactual

import (
	"slices"

	"distsim/faults"
	"distsim/internal/describe/faultindex"
	"distsim/internal/run/injected"
	"distsim/sim"
)

// fact is something that happened, and how a plan does without it.
type fact struct {
	Step
	planned bool                 // it is a fault or an operation
	drop    func(p *faults.Plan) // nil: it cannot be taken away
	like    string               // what facts of one sort have in common
}

// injection is a fault of the trace, and its place in the plan.
type injection struct {
	*faultindex.Fault
	entry int
}

// injected are the faults of the plan that were injected before the end.
func (e *explainer) injected() (out []injection) {
	entries := injected.Entries(e.plan.Faults, e.trace)
	for i, struck := range e.teller.Faults() {
		if entries[i] != injected.None && struck.Fault <= e.seen.Records {
			out = append(out, injection{struck, entries[i]})
		}
	}
	return out
}

// collectFaults makes a fact of each injected fault.
func (e *explainer) collectFaults() {
	struck := e.injected()
	slices.SortFunc(struck, func(a, b injection) int { return b.entry - a.entry }) // dropping one leaves the next in its place
	for _, f := range struck {
		drop := func(p *faults.Plan) {
			p.Faults, p.MinChaos = slices.Delete(p.Faults, f.entry, f.entry+1), e.lasting
		}
		e.facts = append(e.facts, fact{Step: Step{Record: f.Effect()}, planned: true, drop: drop, like: "fault"})
	}
}

// droppable finds out how a plan does without a step: its message is lost, or its operation is not asked.
func (e *explainer) droppable(f *fact) {
	r := e.trace.At(f.Record)
	if r == nil {
		return
	}
	if r.Node != 0 {
		f.Node = r.Node.String()
	}
	switch {
	case f.Impossible && r.Kind != sim.KindReturn:
	case (r.Kind == sim.KindDeliver || r.Kind == sim.KindSend && !r.Fate.Gone()) && r.Peer != r.Node:
		id := e.trace.Identity(r)
		id.Purpose = sim.ForLoss
		happens := int64(1)
		if id.Copy != 0 {
			id.Copy, id.Purpose, happens = 0, sim.ForDuplicate, 0
		}
		f.like = id.Name + id.Node.String()
		f.drop = func(p *faults.Plan) {
			p.Overrides = slices.DeleteFunc(p.Overrides, func(o faults.Override) bool { return o.ID == id })
			p.Overrides = append(p.Overrides, faults.Override{ID: id, Kind: sim.Chance, Value: happens})
		}
	case r.Kind == sim.KindReturn || r.Kind == sim.KindInvoke:
		client, n := r.Node.Ordinal(), int(r.K)
		if e.plan.Workload == nil {
			return
		}
		f.planned = true
		f.drop = func(p *faults.Plan) {
			p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return c.ID.Client == client && c.ID.N == n })
		}
	}
}

func boolean(b bool) int {
	if b {
		return 1
	}
	return 0
}
