package failure

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/report/certify"
	"distsim/internal/run"
)

func TestOnlyAnOriginalThatPassesOrIsKnownLeavesAFix(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "known.txt"), []byte("version: 1\ncause: always: old\nreason: tracked\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	with := func(property string, verdict checker.Verdict, outside error) *run.Result {
		r := &run.Result{OutsideModel: outside}
		r.Findings = make([]run.Finding, 1)
		r.Findings[0].Property, r.Findings[0].Verdict = property, verdict
		return r
	}
	for i, c := range []struct {
		run     *run.Result
		outcome string
		fixed   bool
	}{
		{nil, OriginalNotRun, true},
		{&run.Result{}, OriginalPasses, true},
		{with("fresh", checker.Violated, nil), OriginalFails, false},
		{with("fresh", checker.Violated, errors.New("too many crashes")), OriginalInconclusive, false},
		{with("fresh", checker.Unknown, nil), OriginalInconclusive, false},
		{with("always: new", checker.Violated, nil), OriginalOtherwise, false},
		{with("always: old", checker.Violated, nil), OriginalOtherwise, true},
	} {
		o := &Original{File: filepath.Join(dir, "seed-1.yaml"), Outcome: OriginalNotRun}
		if c.run != nil {
			o.judge(c.run, "fresh")
		}
		f := Fix{Certificate: &certify.Certificate{Verdict: certify.Fixed}}
		f.addOriginal(o)
		if text, err := json.Marshal(f); err != nil || strings.Contains(string(text), `"original"`) != (c.run != nil) {
			t.Errorf("case %d: got %s and %v, want the original only if it has run", i, text, err)
		}
		if f.Original.Outcome != c.outcome || (f.Verdict == certify.Fixed) != c.fixed {
			t.Errorf("case %d: got %q and the verdict %v, want %q and fixed: %t", i, o.Outcome, f.Verdict, c.outcome, c.fixed)
		}
	}
}
