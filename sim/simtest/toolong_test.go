package simtest

import (
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/run"
	"distsim/sim"
)

// The trial has no system, so a second run would panic.
func TestAVeryLongFailureIsNotRecorded(t *testing.T) {
	o := &Outcome{
		Result:   &run.Result{Trace: &sim.Trace{Len: mostRecords}},
		Findings: []Finding{{Property: "recovers", Verdict: checker.Stalled}},
	}
	o.Result.Guests.Go = true
	if !o.mayRerun() {
		t.Error("a run at the limit is not analyzed")
	}
	o.Result.Trace.Len++
	o = o.recorded(&trial{})
	if !o.Failed() || o.mayRerun() || !strings.Contains(o.Findings[0].Detail, "too many to keep") {
		t.Errorf("got %v, want a failure that says why it is not analyzed", o.Findings)
	}
}
