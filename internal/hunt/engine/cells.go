package engine

import (
	"slices"

	"distsim/internal/plan/matrix"
	"distsim/internal/run"
)

// A seed of a fault matrix that goes on after a failure can have several, each with a plan of its own. A report has one
// Failure for each seed. So the further ones are among its symptoms, and take its place if its first cause is known.

// control is how the hunt steers such a seed.
func (c *chase) control(seed uint64) matrix.Control {
	control := matrix.Control{GoesOn: c.hunt.Keep || len(c.hunt.Known) > 0}
	if c.loop.Over != nil {
		stop := func(work uint64) bool { return c.endsBetweenCells(seed, work) }
		control.Stop = &stop
	}
	return control
}

// endsBetweenCells stops a seed at a limit, after Ctrl-C, or if a lower one has failed.
func (c *chase) endsBetweenCells(seed, work uint64) bool {
	c.loop.Lock()
	defer c.loop.Unlock()
	select {
	case <-c.interrupted:
		return true
	default:
		return seed > c.loop.To || c.session.EndsSeed(work)
	}
}

func (h *Hunt) hasMatrix() bool { return h.baseline != nil && h.baseline.Cost.HasMatrix() }

// addFurther adds the further failures of a seed to its first.
func (h *Hunt) addFurther(x *Failure, further []*run.Result) error {
	for _, r := range further {
		o, err := h.outcomeOf(x.Seed, &Run{Report: reportOf(r), World: r.World, Plan: r.Plan, Result: r})
		if err != nil {
			return err
		}
		if o.failure == nil {
			continue
		}
		for _, s := range o.failure.symptoms() {
			s.OtherPlan = true
			if !slices.ContainsFunc(x.symptoms(), func(known Symptom) bool { return known.names() == s.names() }) {
				x.Also = append(x.Also, s)
			}
		}
		x.Further = append(x.Further, *o.failure)
	}
	return nil
}

// takePlanOf gives a failure the plan of the run of a seed that has its cause. If that is not at hand, it has none.
func (x *Failure) takePlanOf(seed Failure) {
	x.Plan, x.Report, x.Lookahead = Failure{}.Plan, nil, nil
	all := append([]Failure{seed}, seed.Further...)
	all[0].Also = slices.DeleteFunc(slices.Clone(seed.Also), func(s Symptom) bool { return s.OtherPlan })
	all[0].Further = nil
	i := slices.IndexFunc(all, func(run Failure) bool { return slices.Contains(namesOf(run.symptoms()), x.Names()) })
	if i >= 0 {
		x.Plan, x.Report, x.Lookahead = all[i].Plan, all[i].Report, all[i].Lookahead
		x.Further = slices.Delete(all, i, i+1)
	}
}
