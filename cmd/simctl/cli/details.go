package cli

import (
	"slices"
	"strings"

	"distsim/scenarios"
)

// showDetails is `simctl list SCENARIO` for people: what --set takes, and what is declared.
func (a *app) showDetails(s *scenarios.Scenario) {
	a.out.printf("%s: %s\n", s.Name, s.Shows)
	if len(s.Params) > 0 {
		a.out.printf("\n%s", a.parameters(s))
	}
	if bugs := bugsOf(s); len(bugs) > 0 {
		t := a.sheet("Protocol.Bug", "meaning")
		for _, b := range bugs {
			if b.Needs != "" {
				b.Shows += " (needs " + b.Needs + ")"
			}
			t.row(b.Name, b.Shows)
		}
		a.out.printf("\nA Go test can plant one of these bugs, to check that it is found:\n%s", t)
	}
	others := "Every property must hold."
	if promises := declared(s); len(promises) > 0 {
		others = "Every other property must hold."
		t := a.sheet("property", "expected")
		for _, p := range promises {
			t.row(p.Property, expectation(p.Promise))
		}
		a.out.printf("\n%s", t)
	}
	example := []string{"run", s.Name}
	if len(s.Params) > 0 {
		example = append(example, "--set", s.Params[0].Name+"="+s.Params[0].Default)
	}
	a.out.printf("\n%s Run it with '%s'.\n", others, a.env.Command(example...))
}

// parameters are a row each, with what hunts draw if they draw anything.
func (a *app) parameters(s *scenarios.Scenario) *sheet {
	drawn := slices.ContainsFunc(s.Params, func(p scenarios.Param) bool { return len(p.Draw) > 0 })
	if !drawn {
		t := a.sheet("parameter", "default", "values", "meaning")
		for _, p := range s.Params {
			t.row(p.Name, p.Default, listParam(p).values(), p.Help)
		}
		return t
	}
	t := a.sheet("parameter", "default", "values", "hunt values", "meaning")
	for _, p := range s.Params {
		t.row(p.Name, p.Default, listParam(p).values(), strings.Join(slices.Compact(slices.Clone(p.Draw)), " "), p.Help)
	}
	return t
}

// values says what a parameter may be.
func (p listedParam) values() string {
	switch p.Kind {
	case "bool":
		return "true, false"
	case "text":
		return "any text"
	case "choice":
		return strings.Join(p.Words, ", ")
	default:
		return p.Min + " to " + p.Max
	}
}
