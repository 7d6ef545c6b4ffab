package reduce

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/sim"
)

// A variant is a way to generate runs like a failing one.
type variant struct {
	base     faults.Plan // without its seed and quotas
	ops      int         // that a client asks at most; 0: as in base
	spent    uint64      // records
	failures int
}

// enoughOthers is after how many failures a variant leaves the budget to the others.
const enoughOthers = 3

// others hunts for further failures like that of a run: under other seeds with its faults or their own, with small
// workloads, and in small worlds.
// Their plans list their faults, and are ordered by the records before the violation. Unless stop ends the hunt, they
// depend only on the run and the budget, in records, which the last seed may overdraw. stop may be nil.
func others(s Subject, failing *run.Result, property string, anyAnomaly bool, budget uint64, stop func() bool) (plans []faults.Plan, spent uint64) {
	first := found(failing, property)
	if first == nil {
		return nil, 0
	}
	j := newJudge(s, failing, property)
	j.shrinks, j.any = true, anyAnomaly
	var original shrink.Seen
	j.before(failing, first, &original)
	ask, spent := j.cheapestAsk(failing.Plan, original)

	var all []shrink.Found
	variants := variantsOf(s, failing.Plan, original)
	for seed := failing.Plan.Seed + 1; spent < budget && len(variants) > 0 && (stop == nil || !stop()); seed++ {
		v := slices.MinFunc(variants, func(a, b *variant) int { return cmp.Compare(a.spent, b.spent) })
		f, fails := j.generated(v.plan(seed, original.Asked), ask)
		cost := max(f.Seen.Took, leastCost)
		v.spent += cost
		spent += cost
		if fails {
			all = append(all, f)
			v.failures++
			variants = slices.DeleteFunc(variants, func(v *variant) bool { return v.failures == enoughOthers })
		}
	}
	slices.SortStableFunc(all, func(a, b shrink.Found) int { return cmp.Compare(a.Seen.Records, b.Seen.Records) })
	for _, f := range all {
		plans = append(plans, f.Plan)
	}
	return plans, spent
}

// leastCost is what a seed counts for at least, in records: its world must be built, even if its plan does not fit.
const leastCost = 200

// cheapestAsk is the least of a run that shows a failure, and what it took to find that out.
func (j *judge) cheapestAsk(plan faults.Plan, failure shrink.Seen) (_ shrink.Ask, took uint64) {
	for _, ask := range []shrink.Ask{{Quick: true, Records: failure.Records + failure.Records/8 + 50}, {Quick: true}} {
		seen, fails := j.run(plan, ask)
		took += seen.Took
		if fails {
			return ask, took
		}
	}
	return shrink.Ask{}, took
}

// mostOverrides is how many a plan may have for another seed to give it another run. With more, it has a pinned schedule.
const mostOverrides = 100

// variantsOf lists those that share the budget equally.
func variantsOf(s Subject, plan faults.Plan, failure shrink.Seen) []*variant {
	const fewOperations = 8
	plan.Expect = nil
	seeded := faults.Plan{Version: plan.Version, Scenario: plan.Scenario, Params: plan.Params, Date: plan.Date, FileSystem: plan.FileSystem}
	all := []*variant{{base: plan}, {base: seeded}}
	if len(plan.Overrides) > mostOverrides {
		all = all[1:]
	}
	if len(failure.Asked) > 0 {
		all = append(all, &variant{base: seeded, ops: fewOperations})
	}
	if s.Sizes != nil {
		for _, params := range s.Sizes.Worlds(plan.Params) {
			seeded.Params = params
			all = append(all, &variant{base: seeded})
		}
	}
	return all
}

// plan is that of a seed. The clients that may have a quota get unequal ones, since they may have different roles.
func (v *variant) plan(seed uint64, clients []faults.Quota) faults.Plan {
	p := v.base.Clone()
	p.Seed = seed
	if v.ops == 0 {
		return p
	}
	for _, q := range clients {
		draw := sim.Draw(seed, sim.Identity{Subject: sim.OfPlanner, Name: "quota", K: uint64(q.Client)})
		p.Quotas = append(p.Quotas, faults.Quota{Client: q.Client, Ops: 1 + int(draw%uint64(v.ops))})
	}
	return p
}

// generated runs a plan that may leave its faults to its seed. If it fails, a whole run with its faults listed must confirm that.
func (j *judge) generated(plan faults.Plan, ask shrink.Ask) (f shrink.Found, fails bool) {
	f.Seen, fails = j.run(plan, ask)
	if !fails {
		return f, false
	}
	f.Plan, fails = j.drawn(plan)
	if !fails {
		return f, false
	}
	took := f.Seen.Took
	f.Seen, fails = j.run(f.Plan, shrink.Ask{})
	f.Seen.Took += f.Seen.Took + took // the run that listed the faults was as long
	return f, fails
}
