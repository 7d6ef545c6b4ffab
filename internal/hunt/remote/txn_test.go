package remote

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func TestCycleReachesTheOtherProcess(t *testing.T) {
	sent := run.Finding{Verdict: checker.Violated, Cycle: []checker.Dependency{{Kind: "rw", Key: "x", Text: "a sentence"}},
		Ops: []history.Op{{ID: history.ID{Client: 1, N: 1}, Outcome: history.OK,
			Input:  ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}}},
			Output: ops.TxnResult{Reads: []ops.TxnRead{{Key: "x", List: []string{"1"}}}}}}}
	checkArrives(t, sent, sent)
}

// checkArrives sends a finding to the other process, and compares what that receives.
func checkArrives(t *testing.T, sent, want run.Finding) {
	t.Helper()
	r := &run.Result{Trace: sim.New(sim.Config{}).Trace()}
	r.Findings, r.Properties = []run.Finding{sent}, []run.Property{{Finding: &sent}}
	got := transmitted(t, r)
	for _, f := range []run.Finding{got.Findings[0], *got.Properties[0].Finding} {
		if !reflect.DeepEqual(f, want) {
			t.Errorf("got %#v, want %#v", f, want)
		}
	}
}

// transmitted is what the other process receives of a result.
func transmitted(t *testing.T, r *run.Result) *run.Result {
	t.Helper()
	r.Plan, r.Build = faults.Plan{Version: faults.Version, Scenario: "store", Seed: 1}, "other"
	gob.Register(text(""))
	var wire bytes.Buffer
	var received reply
	if err := gob.NewEncoder(&wire).Encode(replyOf(r, nil)); err != nil {
		t.Fatal(err)
	}
	if err := gob.NewDecoder(&wire).Decode(&received); err != nil {
		t.Fatal(err)
	}
	got, err := received.result()
	if err != nil {
		t.Fatal(err)
	}
	return got
}
