package reduce

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run/injected"
	"distsim/internal/shrink"
)

// A fault that only decides which node gets a role is needed in its own run, but is no part of the cause.
// Under another seed the role falls to that node anyway.

// recast tries plans without a fault, some servers or a client under other seeds, while that gains. It reports whether it has.
func (x *simplifier) recast(budget uint64) (gained bool) {
	const seeds = 40
	over := x.until(budget)
	candidates := x.recasts()
	for seed := uint64(1); seed <= seeds && len(candidates) > 0; seed++ {
		for _, p := range candidates {
			if over() {
				return gained
			}
			p.Seed = seed
			if x.try(p, 2*x.best.Seen.Records) {
				gained, candidates, seed = true, x.recasts(), 0
				break
			}
		}
	}
	return gained
}

// recasts are the best plan with one thing less, and with the targets of its faults chosen anew.
func (x *simplifier) recasts() (all []faults.Plan) {
	base := x.best.Plan.Clone()
	for i, e := range base.Faults {
		base.Faults[i].Fault = faults.Forget(e.Fault)
	}
	if !base.Calm {
		calm := base.Clone()
		calm.Calm = true
		all = append(all, calm)
	}
	for i := range base.Faults {
		p := base.Clone()
		p.Faults = slices.Delete(p.Faults, i, i+1)
		all = append(all, p)
	}
	return slices.Concat(all, x.withFewerServers(base), x.faultless(base), withoutAClient(base), withoutOperations(base))
}

// withFewerServers keeps at least three, since a majority of two is everybody.
func (x *simplifier) withFewerServers(base faults.Plan) (all []faults.Plan) {
	const fewest = 3
	j := x.whole
	if j.Sizes == nil {
		return nil
	}
	had, _ := j.machines(base.Params)
	for _, params := range j.Sizes.Smaller(base.Params) {
		if servers, clients := j.machines(params); fewest <= servers && servers < had {
			p := shrink.Fit(base, servers, clients)
			p.Params = params
			all = append(all, p)
		}
	}
	return all
}

// faultless are small worlds in which nothing happens, for a plan whose only event is one fault.
func (x *simplifier) faultless(base faults.Plan) (all []faults.Plan) {
	if x.whole.Sizes == nil || len(base.Faults) != 1 || base.Workload == nil || len(base.Workload.Calls) > 0 {
		return nil
	}
	for _, params := range x.whole.Sizes.Worlds(base.Params) {
		p := base.Clone()
		p.Params, p.Faults, p.MinChaos = params, []faults.Entry{}, injected.Lasting(base, nil)
		all = append(all, p)
	}
	return all
}

// withoutAClient is for a short list of operations.
func withoutAClient(base faults.Plan) (all []faults.Plan) {
	const fewest, most = 3, 6
	if base.Workload == nil || len(base.Workload.Calls) < fewest || len(base.Workload.Calls) > most {
		return nil
	}
	var clients []int
	for _, call := range base.Workload.Calls {
		if slices.Contains(clients, call.ID.Client) {
			continue
		}
		clients = append(clients, call.ID.Client)
		p := base.Clone()
		p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return c.ID.Client == call.ID.Client })
		all = append(all, p)
	}
	return all
}

// withoutOperations is for a plan without faults. Its last operations may only delay a failure that needs none.
func withoutOperations(base faults.Plan) []faults.Plan {
	hasSome := slices.ContainsFunc(base.Quotas, func(q faults.Quota) bool { return q.Ops > 0 })
	if len(base.Faults) > 0 || !hasSome {
		return nil
	}
	p := base.Clone()
	for i := range p.Quotas {
		p.Quotas[i].Ops = 0
	}
	return []faults.Plan{p}
}
