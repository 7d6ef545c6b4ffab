package events

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/dev/scenariotest"
	"distsim/internal/hunt/engine"
)

// What is stored late decides how a read model is wrong after a crash.
func TestReadModelsStoredApart(t *testing.T) {
	s, _ := engine.Find(All(), "es-projection-naive")
	for late, want := range map[string]string{"checkpoint": "event counted twice", "effect": "event lost"} {
		found := 0
		for seed := uint64(3); seed <= 9; seed++ {
			run := scenariotest.MustRun(t, s, faults.Plan{Version: faults.Version, Seed: seed, Params: []faults.Param{{Name: "late", Value: late}}}, engine.Options{})
			for _, p := range run.Report.Properties {
				if p.Name != exactlyOnce || p.Verdict != checker.Violated.String() {
					continue
				}
				if found++; !strings.HasPrefix(p.Detail, want) {
					t.Errorf("late %s, seed %d: %s, want %s", late, seed, p.Detail, want)
				}
			}
		}
		if found == 0 {
			t.Errorf("late %s: no seed miscounts", late)
		}
	}
}
