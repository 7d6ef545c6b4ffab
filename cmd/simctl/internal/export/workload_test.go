package export_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/recorded"
	"distsim/cmd/simctl/internal/export"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// oneByOne is a history of one client, from what it asked and heard in turn.
func oneByOne(calls ...any) (h []history.Op) {
	for i := 0; i < len(calls); i += 2 {
		h = append(h, history.Op{ID: history.ID{Client: 1, N: i/2 + 1}, Process: 1, Input: calls[i], Output: calls[i+1], Outcome: history.OK,
			Invoked: uint64(i + 1), Returned: uint64(i + 2)})
	}
	return h
}

// readBack writes a history in EDN and in JSON, and reads both.
func readBack(t *testing.T, h []history.Op) (both []*recorded.History) {
	t.Helper()
	var lines bytes.Buffer
	if err := recorded.Write(&lines, h); err != nil {
		t.Fatal(err)
	}
	r := &run.Result{Trace: &sim.Trace{}, Facts: run.Facts{Clients: []sim.NodeID{sim.Client(1)}}}
	r.Operations = h
	for _, text := range [][]byte{written(t, "jepsen", &export.Run{Result: r}), lines.Bytes()} {
		again, err := recorded.Read(bytes.NewReader(text), recorded.Options{})
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		both = append(both, again)
	}
	return both
}

func TestWorkloadsReadBackWithTheirVerdicts(t *testing.T) {
	step := func(kind ops.StepKind, value string) ops.Txn {
		return ops.Txn{Steps: []ops.Step{{Kind: kind, Key: "k", Value: value}}}
	}
	saw := func(r ops.TxnRead) ops.TxnResult { r.Key = "k"; return ops.TxnResult{Reads: []ops.TxnRead{r}} }
	read := step(ops.StepRead, "")
	for _, c := range []struct {
		model                        string
		write, ack, read, fresh, old any
	}{
		{"list-append", step(ops.StepAppend, "a b"), ops.TxnResult{}, read, saw(ops.TxnRead{List: []string{"a b"}}), saw(ops.TxnRead{})},
		{"rw-register", step(ops.StepWrite, "nil"), ops.TxnResult{}, read, saw(ops.TxnRead{Value: "nil"}), saw(ops.TxnRead{})},
		{"set", ops.CRDT{Kind: ops.Insert, Key: "k", Item: "a"}, ops.Result{}, ops.CRDT{Kind: ops.Members, Key: "k"}, ops.CRDTValue{Items: []string{"a"}}, ops.CRDTValue{}},
		{"counter", recorded.Call{F: "add", Key: `"k"`, Value: "2"}, recorded.Reply{}, recorded.Call{F: "read", Key: `"k"`}, recorded.Reply{Value: "2"}, recorded.Reply{Value: "0"}},
		{"counter", ops.CRDT{Kind: ops.Add, Key: "k", Amount: -2}, ops.Result{}, ops.CRDT{Kind: ops.Total, Key: "k"}, ops.CRDTValue{Total: -2}, ops.CRDTValue{}},
	} {
		for want, answer := range map[checker.Verdict]any{checker.Holds: c.fresh, checker.Violated: c.old} {
			for _, h := range readBack(t, oneByOne(c.write, c.ack, c.read, answer)) {
				results, err := h.Judge(0)
				if got := checker.Merge(results); err != nil || h.Model.Name != c.model || got.Verdict != want {
					t.Errorf("%s: %v, %s (%v), want %s and %v", h.Model.Name, got.Verdict, got.Detail, err, c.model, want)
				}
			}
		}
	}
}

func TestLogsReadBack(t *testing.T) {
	keys, at := []string{"j", "k"}, []ops.KeyOffset{{Key: "j"}, {Key: "k", Offset: 3}}
	polled := ops.KafkaResult{Kind: ops.Poll, Messages: []ops.KafkaMessage{{Key: "j", Message: "a"}, {Key: "k", Offset: 3, Message: "b"}, {Key: "k", Offset: 4, Message: "c"}}}
	wrote := oneByOne(
		ops.Kafka{Kind: ops.Send, Key: "k", Message: "b"}, ops.KafkaResult{Kind: ops.Send, Offset: 3},
		ops.Kafka{Kind: ops.Poll, Offsets: at}, polled,
		ops.Kafka{Kind: ops.Poll}, ops.KafkaResult{Kind: ops.Poll},
		ops.Kafka{Kind: ops.CommitOffsets, Offsets: at}, ops.KafkaResult{},
		ops.Kafka{Kind: ops.ListOffsets, Keys: keys}, ops.KafkaResult{Offsets: at},
		ops.Kafka{Kind: ops.AssignKeys, Keys: keys, Rewind: true}, ops.KafkaResult{},
		ops.Kafka{Kind: ops.Subscribe, Keys: keys}, ops.KafkaResult{},
	)
	for _, h := range readBack(t, wrote) {
		if got := strings.ReplaceAll(fmt.Sprint(h.Ops), `\"`, ""); got != fmt.Sprint(wrote) { // messages come back in EDN
			t.Errorf("read %s\nwant %v", got, wrote)
		}
	}
}
