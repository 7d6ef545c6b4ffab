package engine_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"distsim/internal/dev/testlevel"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
)

// What a later value does not go with is said before the first run.
func TestVaryRefusesBeforeItRuns(t *testing.T) {
	s, _ := engine.Find(scenarios.All(), "twopc-variants")
	ran := false
	_, err := s.Experiment(context.Background(), []engine.Value{{Name: "participants", Text: "1"}}, 1, 1, func(uint64) { ran = true })
	if err == nil || ran || !strings.Contains(err.Error(), "variant=VALUE selects a single run") {
		t.Errorf("error %v, any run %t", err, ran)
	}
}

// The experiments that simctl comes with take every measure that they show, for the first
// value and in sweeps for every value, and name what stands beside in the same way.
func TestSweepVaryOfOwnScenarios(t *testing.T) {
	testlevel.Costly(t)
	for _, s := range scenarios.All() {
		if s.Vary == nil {
			continue
		}
		for _, value := range testlevel.Cases(t, 1, s.Vary.Values) {
			takesItsMeasures(t, s, value)
		}
		if s.Vary.Beside == nil {
			continue
		}
		var beside []string
		for i, value := range s.Vary.Values {
			names := []string{}
			for _, v := range s.Vary.Beside(varied(t, s, value)) {
				names = append(names, v.Name)
			}
			if i > 0 && !slices.Equal(names, beside) {
				t.Errorf("%s with %s=%s has %v beside, want %v", s.Name, s.Vary.Param, value, names, beside)
			}
			beside = names
		}
	}
}

func takesItsMeasures(t *testing.T, s *engine.Scenario, value string) {
	t.Helper()
	plan := seeded(1)
	plan.Params = planParams(varied(t, s, value))
	names := []string{}
	for _, m := range mustRun(t, s, plan, engine.Options{}).Report.Measures {
		names = append(names, m.Name)
	}
	for _, m := range s.Vary.Measures {
		if !slices.Contains(names, m) {
			t.Errorf("%s with %s=%s measures %v, not %s", s.Name, s.Vary.Param, value, names, m)
		}
	}
}

// varied are the parameters of a run of an experiment.
func varied(t *testing.T, s *engine.Scenario, value string) engine.Values {
	t.Helper()
	values, err := s.Resolve([]engine.Value{{Name: s.Vary.Param, Text: value}})
	if err != nil {
		t.Fatal(err)
	}
	return values
}
