package certify

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/sim"
)

// bounded keeps a variation within the bounds of the plan, outside which correct code may fail too. A script
// keeps its durations and spacing, but moves as a whole, since a bug that has moved must still be found.
func (s *sampler) bounded(p faults.Plan) faults.Plan {
	bounds, original := s.result.Bounds, s.result.Plan.Faults
	if !bounds.Script || len(p.Faults) != len(original) {
		p.Faults = bounds.Clamp(p.Faults, original)
		return p
	}
	var by sim.Time
	for i, e := range original {
		if p.Reseed == nil { // or else the run must stay the same up to a record
			by = cmp.Or(by, p.Faults[i].At-e.At)
		}
	}
	for _, e := range original {
		if e.After.Subject == 0 {
			by = max(by, -e.At)
		}
	}
	p.Faults = slices.Clone(p.Faults)
	for i, e := range original {
		if p.Faults[i].For = e.For; e.After.Subject == 0 {
			p.Faults[i].At = e.At + by
		}
	}
	return p
}
