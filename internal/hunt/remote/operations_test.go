package remote

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"slices"
	"testing"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/check/visualize"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

func findingOf(input, output any) run.Finding {
	op := history.Op{ID: history.ID{Client: 1, N: 1}, Outcome: history.OK, Input: input, Output: output}
	return run.Finding{Verdict: checker.Violated, Ops: []history.Op{op}}
}

func TestNamedOperationsKeepTheTypesThatReportsRead(t *testing.T) {
	for _, f := range []run.Finding{
		findingOf(ops.Effects{Of: "charge"}, []string{"c1.1", "c1.1"}),
		findingOf(ops.Effects{Of: "charge"}, []string{}),
		findingOf(ops.Decisions{At: "n3"}, map[string]string{"c3.1": "committed"}),
		findingOf(ops.Decisions{At: "n3"}, map[string]ops.Decision{"c3.1": ops.Committed}),
		findingOf(ops.Lock{Kind: ops.Acquire, Name: "a", Wait: time.Second}, ops.LockResult{Answer: ops.Granted, Token: 7}),
		findingOf(ops.Kafka{Kind: ops.Send, Key: "k"}, ops.KafkaResult{Kind: ops.Send, Offset: 3}),
		findingOf(ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}}}, visualize.Described("a model's words")),
		findingOf(ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}}}, ops.TxnResult{Reads: []ops.TxnRead{{Key: "x", List: []string{"\xff"}}}}),
		findingOf(ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}}}, nil),
	} {
		f.Cycle = []checker.Dependency{{Kind: "rw", Key: "x", Text: "a sentence"}}
		checkArrives(t, f, f)
	}
}

// colour is a type that only a test knows.
type colour int

func (colour) String() string { return "red" }

func TestNamedOperationsKeepTheirTexts(t *testing.T) {
	plain := findingOf(spec.RegisterOp[int]{Access: spec.Write, Value: 5}, spec.RegisterResult[int]{OK: true})
	checkArrives(t, plain, findingOf(spec.RegisterOp[int64]{Access: spec.Write, Value: 5}, text("ok")))

	named := findingOf(spec.RegisterOp[colour]{Access: spec.Write, Value: 5}, spec.RegisterResult[colour]{OK: true})
	want := findingOf(spec.RegisterOp[int64]{Access: spec.Write, Value: 5}, text("ok"))
	want.Ops[0].Asked = "write(red)"
	checkArrives(t, named, want)

	described := visualize.Described("a model's words")
	checkArrives(t, findingOf(colour(1), described), findingOf(text("red"), described))
	checkArrives(t, findingOf(colour(1), colour(2)), findingOf(text("red"), text("red")))
}

func TestTheHistoryOfAFailureKeepsTheTypesOfLocksAndTransactions(t *testing.T) {
	var sent []history.Op
	for _, f := range []run.Finding{
		findingOf(ops.Lock{Kind: ops.Acquire, Name: "a", Wait: time.Second}, ops.LockResult{Answer: ops.Granted, Token: 7}),
		findingOf(ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}}}, ops.TxnResult{Reads: []ops.TxnRead{{Key: "x", List: []string{"1"}}}}),
		findingOf(colour(1), colour(2)),
	} {
		sent = append(sent, f.Ops...)
	}
	want := slices.Clone(sent)
	want[2].Input, want[2].Output = text("red"), text("red")

	trace := sim.TraceOf(sim.New(sim.Config{}).Trace(), []sim.Record{{}}) // the history is sent only with records
	failure := &run.Result{Trace: trace, Operations: sent}
	failure.Findings = []run.Finding{{Verdict: checker.Stalled}}
	got := transmitted(t, failure).Operations
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v, want %#v", got, want)
	}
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
	gob.Register(value{})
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
