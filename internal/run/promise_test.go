package run_test

import (
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
)

func TestAsDeclared(t *testing.T) {
	type p = run.Property
	const unknown, holds, violated, stalled = checker.Unknown, checker.Holds, checker.Violated, checker.Stalled
	for _, tt := range []struct {
		all          []p
		yes, decided bool
	}{
		{nil, true, true},
		{[]p{{Promise: run.Holds, Verdict: holds}, {Promise: run.Always, Verdict: violated}, {Promise: run.Occasionally, Verdict: stalled}}, true, true},
		{[]p{{Promise: run.Occasionally, Verdict: unknown}, {Promise: run.Unspecified, Verdict: unknown}}, true, true},
		{[]p{{Promise: run.Holds, Verdict: stalled}}, false, true},
		{[]p{{Promise: run.Always, Verdict: holds}}, false, true},
		{[]p{{Promise: run.Holds, Verdict: unknown}}, false, false},
		{[]p{{Promise: run.Always, Verdict: unknown}}, false, false},
		{[]p{{Promise: run.Holds, Verdict: unknown}, {Promise: run.Holds, Verdict: violated}}, false, true},
	} {
		if yes, decided := run.AsDeclared(tt.all); yes != tt.yes || decided != tt.decided {
			t.Errorf("%v: got %t, decided %t; want %t, %t", tt.all, yes, decided, tt.yes, tt.decided)
		}
	}
}

// A plan expects what its run has shown, and the hash from the same build alone.
func TestDifferences(t *testing.T) {
	r := mustRun(t, counting(), plan(), run.Options{})
	e := r.Recorded().Expect
	if want := (faults.Property{Name: "small", Verdict: "violated"}); len(e.Properties) != 1 || e.Properties[0] != want {
		t.Errorf("properties: %v, want %v", e.Properties, want)
	}
	if list, compared := r.Differences(e); len(list) > 0 || !compared {
		t.Errorf("from itself the run differs by %v, hash compared: %t", list, compared)
	}
	e.Hash, e.Properties[0].Verdict = "0", "holds"
	e.Properties = append(e.Properties, faults.Property{Name: "large", Verdict: "holds"})
	if list, _ := r.Differences(e); len(list) != 3 || list[0].Got != "violated" || list[1].Got != "not checked" || list[2].What != "trace hash" {
		t.Errorf("differences: %v, want two properties and the hash", list)
	}
	e.Build = "another"
	if list, compared := r.Differences(e); len(list) != 2 || compared {
		t.Errorf("of another build: %v, hash compared: %t", list, compared)
	}
}
