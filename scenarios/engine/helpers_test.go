package engine

import (
	"testing"

	"distsim/faults"
)

// All is the catalog, which imports this package: the external TestMain sets it.
var All func() []*Scenario

func named(name string) *Scenario {
	s, ok := Find(All(), name)
	if !ok {
		panic("there is no scenario " + name)
	}
	return s
}

func seeded(seed uint64) faults.Plan { return faults.Plan{Version: faults.Version, Seed: seed} }

func mustRun(t *testing.T, s *Scenario, plan faults.Plan, opt Options) *Run {
	t.Helper()
	r, err := s.Run(plan, opt)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
