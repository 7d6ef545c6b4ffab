package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/hunt/weaken"
	"distsim/internal/run"
)

// Weakening is a scenario without one of the guarantees of its protocol.
type Weakening struct {
	Name  string // such as smaller-quorum
	Shows string // one line: what is different

	Set   []Value      // parameters that take the guarantee away
	Build func(*Build) // or in place of the scenario's
}

// Weakenings lists what can be taken away from the scenario with some parameters: guarantees of
// the world, then those of its protocol.
func (s *Scenario) Weakenings(given []faults.Param) ([]weaken.Weakening, error) {
	system, params, err := s.System(given)
	if err != nil {
		return nil, err
	}
	all := weaken.World(system)
	for _, name := range s.Tolerates {
		at := slices.IndexFunc(all, func(w weaken.Weakening) bool { return w.Name == name })
		if at >= 0 {
			all[at].Tolerated = true
		}
	}
	if s.Weaker == nil {
		return all, nil
	}
	for _, x := range s.Weaker(paramsOf(params)) {
		w, err := s.without(x, params)
		if err != nil {
			return nil, fmt.Errorf("weakening %s: %w", x.Name, err)
		}
		all = append(all, w)
	}
	return all, nil
}

// without is the scenario without one guarantee of its protocol.
func (s *Scenario) without(x Weakening, params []faults.Param) (weaken.Weakening, error) {
	weaker := *s
	if x.Build != nil {
		weaker.Build = x.Build
	}
	values := paramsOf(params)
	for i := range values {
		for _, v := range x.Set {
			if v.Name == values[i].Name {
				values[i].Text = v.Text
			}
		}
	}
	system, params, err := weaker.System(planParams(values))
	w := weaken.Weakening{Name: x.Name, Shows: x.Shows, System: system}
	if x.Build == nil {
		w.Params = params
	}
	return w, err
}

// Weaken runs seeds without one guarantee after the other, and counts the runs that notice.
type Weaken struct {
	Scenario *Scenario
	Params   []Value
	Only     []string  // the names of weakenings; nil: all
	From, To uint64    // inclusive
	Gaps     hunt.Gaps // between them; it is not part of the API
	Workers  int       // worlds that run at once
	Progress func(seeds uint64)
}

// Run runs them all. An error means that the arguments are wrong.
func (w *Weaken) Run(ctx context.Context) (*weaken.Report, error) {
	params := slices.Clone(w.Params)
	for _, v := range w.Scenario.Strain {
		if !Values(params).has(v.Name) {
			params = append(params, v)
		}
	}
	return w.run(ctx, planParams(params))
}

func (w *Weaken) run(ctx context.Context, given []faults.Param) (*weaken.Report, error) {
	system, params, err := w.Scenario.System(given)
	if err != nil {
		return nil, err
	}
	all, err := w.Scenario.Weakenings(params)
	if err != nil {
		return nil, err
	}
	if all, err = weaken.Only(all, w.Only); err != nil {
		return nil, err
	}
	t := weaken.Test{Scenario: w.Scenario.Name, System: system, Params: params, Options: run.Options{Budget: w.Scenario.Budget, Hang: w.Scenario.Hang}, Weakenings: all,
		From: w.From, To: w.To, Gaps: w.Gaps, Workers: cmp.Or(w.Workers, 1), Progress: w.Progress}
	return t.Run(ctx)
}
