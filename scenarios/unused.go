package scenarios

import (
	"fmt"
	"maps"
	"slices"

	"distsim/faults"
	"distsim/internal/hunt"
)

// Unused returns one line of text for each value in Params that no run has used. The argument has the parameters of all
// runs. Unused is for simtest, and not part of the API.
func (p Protocol) Unused(planned hunt.ParamSet) (lines []string) {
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
			if why := p.whyUnused(*s, first, Value{Name: name, Text: text}, planned); why != "" {
				lines = append(lines, fmt.Sprintf("%s=%s of Protocol.Params, %s", name, text, why))
			}
		}
	}
	return slices.Compact(lines)
}

// whyUnused is "" for a value that has run. first has the first listed value of each parameter.
func (p Protocol) whyUnused(s Scenario, first Values, v Value, planned hunt.ParamSet) string {
	all := append(slices.Clip(first), v)
	_, clash := s.Resolve(all)
	s.Validate = nil
	values, err := s.Resolve(all)
	if err != nil {
		return ""
	}
	text := values.Text(v.Name) // as plans spell it
	planted, err := p.plant(&s, values)
	switch {
	case err == nil && planted.Text(v.Name) != text:
		return fmt.Sprintf("since Protocol.Bug sets %s=%s", v.Name, planted.Text(v.Name))
	case planned[faults.Param{Name: v.Name, Value: text}]:
		return ""
	case clash != nil:
		return fmt.Sprintf("which no run had (%v)", clash)
	}
	return "which no run had"
}
