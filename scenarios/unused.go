package scenarios

import (
	"maps"
	"slices"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
)

// Unused returns a doubt for each value in Params that no run has used. The argument has the parameters of all
// runs. Unused is for simtest, and not part of the API.
func (p Protocol) Unused(planned hunt.ParamSet) (all doubt.List) {
	s, err := p.scenario()
	if err != nil {
		return nil
	}
	first, err := s.Resolve(p.chosen(s, nil))
	if err != nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(p.Params)) {
		for _, text := range p.Params.texts(name) {
			if d, unused := p.whyUnused(*s, first, Value{Name: name, Text: text}, planned); unused {
				all.Add(d)
			}
		}
	}
	return all
}

// whyUnused is the doubt about a value that has not run. first has the first listed value of each parameter.
func (p Protocol) whyUnused(s Scenario, first Values, v Value, planned hunt.ParamSet) (d doubt.Doubt, unused bool) {
	all := append(slices.Clip(first), v)
	_, clash := s.Resolve(all)
	s.Validate = nil
	values, err := s.Resolve(all)
	if err != nil {
		return d, false
	}
	text := values.Text(v.Name) // as plans spell it
	planted, err := p.plant(&s, values)
	d = doubt.New(doubt.UnusedChoice, "remove that value, or what excludes it", "no run had %s=%s of Protocol.Params", v.Name, v.Text)
	switch {
	case err == nil && planted.Text(v.Name) != text:
		return d.With(", since Protocol.Bug sets %s=%s", v.Name, planted.Text(v.Name)), true
	case planned[faults.Param{Name: v.Name, Value: text}]:
		return d, false
	case clash != nil:
		return d.With(" (%v)", clash), true
	}
	d.Name, d.Remedy = doubt.Note, "run more seeds"
	return d, true
}
