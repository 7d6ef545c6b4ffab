package weaken

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run"
)

// World lists what can be taken away from the world of any system: what its fault model rules
// out, and its bounds.
func World(s *run.System) []Weakening {
	m := s.Model
	all := slices.Concat(disks(m), links(m), machines(m), clocks(m))
	if w, ok := fewerWell(s); ok {
		all = append(all, w)
	}
	return all
}

// rulesOut reports whether a model has none of some kinds.
func rulesOut(m faults.Model, kinds ...faults.Kind) bool {
	return !slices.ContainsFunc(kinds, m.Allows)
}
