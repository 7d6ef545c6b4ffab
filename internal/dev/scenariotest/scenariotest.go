// Package scenariotest has helpers for the tests of scenarios.
package scenariotest

import (
	"context"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/hunt/engine"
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

// Few is a hunt over as many as sweep.Few says. With fewer than 20, it does not repeat its first seeds.
func Few(t *testing.T, quick, whole, most int) engine.Hunt {
	t.Helper()
	from, to := sweep.Few(t, quick, whole, most)
	return engine.Hunt{From: uint64(from), To: uint64(to), Workers: 2}
}

// Fixed moves a hunt to as many seeds from 1 on, for a test that expects violations.
func Fixed(h engine.Hunt) engine.Hunt {
	h.From, h.To = 1, h.To-h.From+1
	return h
}

// Hunt runs a scenario on the seeds of Few, each of which must have an expected verdict. A hunt also fails if none of its
// runs has an expected violation or a required probe, which happens to a sample by chance. The report is then that of
// the quick seeds, which are those of plain go test. A whole sweep gets no second try.
func Hunt(t *testing.T, quick, whole, most int, s *engine.Scenario, params ...engine.Value) *engine.HuntReport {
	t.Helper()
	h := Few(t, quick, whole, most)
	h.Scenario, h.Params = s, params
	r, err := h.Run(t.Context())
	if err == nil && lacksOnlyCoverage(r) && sweep.On() && r.Ran < uint64(whole) {
		h.From, h.To = 1, uint64(quick)
		r, err = h.Run(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// lacksOnlyCoverage reports whether a hunt failed although each of its runs passed.
func lacksOnlyCoverage(r *engine.HuntReport) bool {
	return r.Exit() != 0 && len(r.Failures) == 0 && r.Missing == 0 && r.Undecided == 0 && len(r.Stuck) == 0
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

// MustReachProbes hunts the first seeds, which must pass and reach every coverage point.
func MustReachProbes(t *testing.T, s *engine.Scenario, seeds uint64) {
	t.Helper()
	sweep.Only(t)
	h := engine.Hunt{Scenario: s, From: 1, To: seeds, Workers: 2, Drawn: true}
	r, err := h.Run(context.Background())
	if err != nil || r.Exit() != 0 || len(r.Coverage.Marks) == 0 {
		t.Fatalf("got error %v and report %+v, want a pass with coverage points", err, r)
	}
	for _, m := range r.Coverage.Marks {
		if m.Times == 0 {
			t.Errorf("%d seeds never reached %q", seeds, m.Name)
		}
	}
}
