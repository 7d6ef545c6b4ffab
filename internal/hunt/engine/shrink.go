package engine

import "distsim/internal/shrink/reduce"

// Subject is the scenario as package reduce runs it.
func (s *Scenario) Subject() reduce.Subject {
	subject := reduce.Subject{Sizes: s.SizesElsewhere, Run: scenarioTest{scenario: s}.Run}
	if s.Elsewhere == nil {
		subject.Sizes = s
	}
	return subject
}
