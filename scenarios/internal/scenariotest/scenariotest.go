// Package scenariotest has helpers for the tests of scenarios.
package scenariotest

import (
	"testing"

	"distsim/faults"
	"distsim/scenarios/engine"
	"distsim/sim/simtest/sweep"
)

// MustRun runs a plan that must fit the scenario.
func MustRun(t *testing.T, s *engine.Scenario, plan faults.Plan, opt engine.Options) *engine.Run {
	t.Helper()
	run, err := s.Run(plan, opt)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// Seeded is the plan that leaves everything to a seed.
func Seeded(seed uint64) faults.Plan { return faults.Plan{Version: faults.Version, Seed: seed} }

// Seeds is a hunt over as many as sweep.Seeds says.
func Seeds(t *testing.T, quick, whole int) engine.Hunt {
	t.Helper()
	from, to := sweep.Seeds(t, quick, whole)
	return engine.Hunt{From: uint64(from), To: uint64(to), Workers: 2}
}

// ValuesOf are a scenario's parameters, some of them set.
func ValuesOf(t *testing.T, s *engine.Scenario, set ...engine.Value) engine.Values {
	t.Helper()
	v, err := s.Resolve(set)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// MustFind looks a scenario up by name.
func MustFind(t *testing.T, all []*engine.Scenario, name string) *engine.Scenario {
	t.Helper()
	s, ok := engine.Find(all, name)
	if !ok {
		t.Fatalf("there is no scenario %s", name)
	}
	return s
}
