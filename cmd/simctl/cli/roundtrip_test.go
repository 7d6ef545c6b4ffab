package cli

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/faults"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/internal/jepsen"
	"distsim/scenarios"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// What --history writes gets the run's verdict from check, at each level that the run checked, or is
// refused for lack of a model.
func TestSweepHistoriesOfAllScenariosRoundTrip(t *testing.T) {
	from, to := sweep.Few(t, 1, 20, 1)
	for _, s := range testlevel.Cases(t, 8, scenarios.All()) {
		t.Run(s.Name, func(t *testing.T) {
			for seed := from; seed <= max(from, to); seed++ {
				run, err := s.Run(faults.Plan{Version: faults.Version, Scenario: s.Name, Seed: uint64(seed)}, scenarios.Options{})
				if err != nil {
					t.Fatal(err)
				}
				if h := readBack(t, run); h != nil {
					compareVerdicts(t, run, h)
				}
			}
		})
	}
}

// readBack is the history of a run after a trip through its file; nil if it has no model.
func readBack(t *testing.T, run *scenarios.Run) *recorded.History {
	t.Helper()
	wrote := checkedHistory(run)
	if len(wrote) == 0 {
		return nil
	}
	var file bytes.Buffer
	if err := recorded.Write(&file, wrote); err != nil {
		t.Fatal(err)
	}
	h, err := recorded.Read(&file, recorded.Options{})
	switch modelled := isOfMap(wrote) || jepsen.Spells(wrote); {
	case !modelled && (err == nil || !strings.Contains(err.Error(), "there is no model for")):
		t.Errorf("seed %d: error %v, want that there is no model", run.Report.Seed, err)
		return nil
	case modelled && err != nil:
		t.Errorf("seed %d: %v", run.Report.Seed, err)
	case modelled:
		for i, o := range h.Ops {
			if w := wrote[i]; o.ID != w.ID || h.Model == recorded.KV && o.Input != w.Input || o.Outcome != w.Outcome {
				t.Fatalf("seed %d: %v came back as %v", run.Report.Seed, w, o)
			}
		}
	}
	return h
}

// isOfMap reports a history of a map without siblings.
func isOfMap(h []history.Op) bool {
	for _, o := range h {
		versions, _ := o.Output.(ops.Versions)
		if _, ok := o.Input.(ops.Op); !ok || len(versions.Values) > 1 {
			return false
		}
	}
	return true
}

func compareVerdicts(t *testing.T, run *scenarios.Run, h *recorded.History) {
	t.Helper()
	for _, p := range run.Result.Properties {
		if !slices.Contains(levelsOf(h.Model), p.Name) || p.Verdict == checker.Unknown {
			continue
		}
		want := p.Verdict
		if h.Counts.OK == 0 && want == checker.Holds {
			want = checker.Unknown
		}
		if got, err := checkAt(h, p.Name, 0); err != nil || got.verdict != want {
			t.Errorf("seed %d, %s: %v (%s, %v), want %v", run.Report.Seed, p.Name, got.Verdict, got.Detail, err, want)
		}
	}
}
