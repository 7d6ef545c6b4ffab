package engine

import (
	"distsim/internal/report/triage"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/shrink/reduce"
)

// Shrunk is a small run that fails as a larger one did.
type Shrunk struct {
	*Run
	Search shrink.Found
}

// Shrink looks for a small plan that violates a property as a finished run of the scenario did. An
// error means that there is none to look for; see package reduce.
func (s *Scenario) Shrink(failing *run.Result, property string, o reduce.Options) (*Shrunk, error) {
	f, err := triage.Run(s.Subject(), failing, triage.Options{Property: property, Search: o})
	if err != nil {
		return nil, err
	}
	small, err := s.Run(f.Search.Plan, Options{})
	if err != nil {
		return nil, err
	}
	return &Shrunk{small, f.Search}, nil
}

// Subject is the scenario as package reduce runs it.
func (s *Scenario) Subject() reduce.Subject {
	subject := reduce.Subject{Sizes: s.SizesElsewhere, Run: scenarioTest{scenario: s}.Run}
	if s.Elsewhere == nil {
		subject.Sizes = s
	}
	return subject
}
