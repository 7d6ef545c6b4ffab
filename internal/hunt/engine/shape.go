package engine

import (
	"slices"

	"distsim/sim"
)

// The shape of a run is its parameters: how many servers and clients, which options of the
// protocol. A hunt draws what the scenario lets it draw and is not set, for each seed anew.

// Shape is the parameters of a seed in a hunt: those given, and the others as drawn from the seed.
// They are a pure function of both, and each parameter draws by its name. Values that do not go
// together are drawn anew, and so are those that change which properties may be violated.
func (s *Scenario) Shape(seed uint64, given []Value) (Values, error) {
	values, err := s.Resolve(given)
	if err != nil || !s.draws(given) {
		return values, err
	}
	const attempts = 20
	violable := s.violable(values)
	for k := uint64(1); k <= attempts; k++ {
		drawn, err := s.Resolve(slices.Concat(given, s.drawn(seed, k, given)))
		if err == nil && slices.Equal(s.violable(drawn), violable) {
			return drawn, nil
		}
	}
	return values, nil
}

// violable lists the properties that need not hold with these parameters.
func (s *Scenario) violable(v Values) (names []string) {
	for _, p := range s.Declare(v).Properties {
		if p.Promise != Holds {
			names = append(names, p.Property)
		}
	}
	return names
}

// draws reports whether a hunt has something to draw.
func (s *Scenario) draws(given []Value) bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return p.free(given) })
}

// free reports whether a hunt draws the parameter.
func (p *Param) free(given []Value) bool { return len(p.Draw) > 0 && !Values(given).has(p.Name) }

// drawn is the k-th attempt at the parameters that are left open.
func (s *Scenario) drawn(seed, k uint64, given []Value) []Value {
	var out []Value
	for i := range s.Params {
		if p := &s.Params[i]; p.free(given) {
			id := sim.Identity{Subject: sim.OfPlanner, Name: "shape " + p.Name, K: k}
			out = append(out, Value{p.Name, p.Draw[sim.Draw(seed, id)%uint64(len(p.Draw))]})
		}
	}
	return out
}
