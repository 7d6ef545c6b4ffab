package scenariotest

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"distsim/internal/child"
	"distsim/internal/dev/sweep"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
)

// Mutant is a bug that a hunt must find: in a file of the module, Old is replaced by New.
type Mutant struct {
	File, Old, New string

	Hunt     engine.Hunt
	Property string   // that the first failing seed violates
	Names    []string // what its description mentions
}

const mutantVariable = "DISTSIM_MUTANT"

// MustBeFound compiles the test with the mutant, and hunts there. It is for a sweep of a package in
// scenarios/internal, and not for a subtest.
func (m Mutant) MustBeFound(t *testing.T) {
	t.Helper()
	sweep.Only(t)
	if os.Getenv(mutantVariable) == t.Name() {
		m.hunt(t)
		return
	}
	cmd := child.GoCommand(t.Context(), "", []string{mutantVariable + "=" + t.Name()},
		"test", "-vet=off", "-count=1", "-v", "-overlay", m.overlay(t), "-run", "^"+t.Name()+"$", ".")
	out, err := cmd.CombinedOutput()
	if t.Logf("%s", out); err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()) {
		t.Errorf("the test did not pass with the mutant: %v", err)
	}
}

// overlay writes the mutated file, and returns the file that tells the go command to use it.
func (m Mutant) overlay(t *testing.T) string {
	t.Helper()
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	original, err := filepath.Abs(filepath.Join("../../..", m.File))
	must(err)
	source, err := os.ReadFile(original)
	must(err)
	if n := strings.Count(string(source), m.Old); n != 1 {
		t.Fatalf("%s has %q %d times, want once: adapt the mutant", m.File, m.Old, n)
	}
	dir := t.TempDir()
	mutated, overlay := filepath.Join(dir, "mutant.go"), filepath.Join(dir, "overlay.json")
	must(os.WriteFile(mutated, []byte(strings.Replace(string(source), m.Old, m.New, 1)), 0o600))
	data, err := json.Marshal(map[string]any{"Replace": map[string]string{original: mutated}})
	must(err)
	must(os.WriteFile(overlay, data, 0o600))
	return overlay
}

func (m Mutant) hunt(t *testing.T) {
	t.Helper()
	m.Hunt.From, m.Hunt.Workers, m.Hunt.Drawn = 1, 1, true
	r, err := m.Hunt.Run(context.Background())
	if err != nil || len(r.Failures) == 0 {
		t.Fatalf("no failure in seeds 1-%d; error: %v", m.Hunt.To, err)
	}
	first := r.Failures[0]
	again := MustRun(t, m.Hunt.Scenario, first.Plan, engine.Options{Records: true})
	i := slices.IndexFunc(again.Result.Findings, func(f run.Finding) bool { return f.Property == m.Property && f.Stalled })
	if i < 0 || again.Report.TraceHash != first.Report.TraceHash {
		t.Fatalf("seed %d has hash %s, and its replay %s with %v; want the same hash, and a liveness violation of %s",
			first.Seed, first.Report.TraceHash, again.Report.TraceHash, again.Result.Findings, m.Property)
	}
	found := again.Result.Findings[i].String()
	t.Logf("seed %d: %s", first.Seed, found)
	for _, name := range m.Names {
		if !strings.Contains(found, name) {
			t.Errorf("the description does not mention %q", name)
		}
	}
}
