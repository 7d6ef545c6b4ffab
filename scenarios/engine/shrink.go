package engine

import (
	"distsim/faults"
	"distsim/faults/shrink"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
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
	execute := s.Elsewhere
	if execute == nil {
		execute = func(plan faults.Plan, o run.Options) (*run.Result, error) { return s.here(plan, o, false) }
	}
	subject := reduce.Subject{Sizes: s.SizesElsewhere, Run: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		plan.Scenario, o.Budget, o.Hang = s.Name, s.Budget, s.Hang
		return execute(plan, o)
	}}
	if s.Elsewhere == nil {
		subject.Sizes = s
	}
	return subject
}
