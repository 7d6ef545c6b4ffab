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
	Drawn    bool      // as in Hunt
	Only     []string  // the names of weakenings; nil: all
	From, To uint64    // inclusive
	Gaps     hunt.Gaps // between them; it is not part of the API
	Workers  int       // worlds that run at once
	Progress func(seeds uint64)
}

// Run runs them all. An error means that the arguments are wrong.
func (w *Weaken) Run(ctx context.Context) (*weaken.Report, error) {
	t, err := w.test(w.Params)
	if err != nil {
		return nil, err
	}
	if t.Weakenings, err = w.chosen(t.Weakenings); err != nil {
		return nil, err
	}
	t.From, t.To, t.Gaps, t.Workers, t.Progress = w.From, w.To, w.Gaps, cmp.Or(w.Workers, 1), w.Progress
	t.Of = func(seed uint64) (*weaken.Test, error) {
		own, err := w.testOf(seed)
		if err == nil && len(w.Only) > 0 {
			own.Weakenings = slices.DeleteFunc(own.Weakenings, func(x weaken.Weakening) bool { return !slices.Contains(w.Only, x.Name) })
		}
		return own, err
	}
	return t.Run(ctx)
}

// namingSeeds is how many seeds are searched for a weakening that only some parameters have.
const namingSeeds = 100

// chosen applies Only to the weakenings of the given parameters. It adds those that it names and that only drawn ones have.
func (w *Weaken) chosen(all []weaken.Weakening) ([]weaken.Weakening, error) {
	picked, unknown := weaken.Only(all, w.Only)
	for i := uint64(0); unknown != nil && w.Drawn && i < namingSeeds; i++ {
		t, err := w.testOf(w.From + i)
		if err != nil {
			return nil, err
		}
		for _, x := range t.Weakenings {
			if !slices.ContainsFunc(all, func(known weaken.Weakening) bool { return known.Name == x.Name }) {
				all = append(all, x)
			}
		}
		picked, unknown = weaken.Only(all, w.Only)
	}
	return picked, unknown
}

// testOf has the run that a seed has in a hunt as its control.
func (w *Weaken) testOf(seed uint64) (*weaken.Test, error) {
	if !w.Drawn || !w.Scenario.Randomizes(seed) {
		return w.test(w.Params)
	}
	values, err := w.Scenario.Shape(seed, w.Params)
	if err != nil {
		return nil, err
	}
	t, err := w.test(values)
	if err == nil {
		t.Options.Thorough = true
	}
	return t, err
}

// test has all weakenings of some parameters, and no seeds.
func (w *Weaken) test(given []Value) (*weaken.Test, error) {
	s := w.Scenario
	system, params, err := s.System(planParams(given))
	if err != nil {
		return nil, err
	}
	all, err := s.Weakenings(params)
	return &weaken.Test{Scenario: s.Name, System: system, Params: params, Options: run.Options{Budget: s.Budget, Hang: s.Hang}, Weakenings: all}, err
}
