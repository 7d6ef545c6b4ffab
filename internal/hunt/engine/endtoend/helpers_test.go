package engine_test

import (
	"testing"

	"distsim/faults"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/scenarios"
)

func named(name string) *engine.Scenario {
	s, ok := engine.Find(scenarios.All(), name)
	if !ok {
		panic("there is no scenario " + name)
	}
	return s
}

func seeded(seed uint64) faults.Plan { return faults.Plan{Version: faults.Version, Seed: seed} }

func planParams(values engine.Values) (params []faults.Param) {
	for _, v := range values {
		params = append(params, faults.Param{Name: v.Name, Value: v.Text})
	}
	return params
}

// runWith is Scenario.Run with the options of package run.
func runWith(t testing.TB, s *engine.Scenario, plan faults.Plan, opt run.Options) *run.Result {
	t.Helper()
	system, params, err := s.System(plan.Params)
	if err != nil {
		t.Fatal(err)
	}
	plan.Params = params
	r, err := system.Run(plan, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func mustRun(t *testing.T, s *engine.Scenario, plan faults.Plan, opt engine.Options) *engine.Run {
	t.Helper()
	r, err := s.Run(plan, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
