package export_test

import (
	"bytes"
	"io"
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

// One key is a register as Knossos has it: plain values, nil at first, and only read, write and cas.
func TestJepsenKeySpelling(t *testing.T) {
	r := &run.Result{Trace: &sim.Trace{}, Facts: run.Facts{Clients: []sim.NodeID{sim.Client(1)}}}
	for i, o := range [][2]any{
		{ops.Op{Kind: ops.CAS, Key: "k", Value: "a"}, ops.Result{OK: true}},
		{ops.Op{Kind: ops.Append, Key: "other", Value: "b"}, ops.Result{OK: true}},
		{ops.Op{Kind: ops.Get, Key: "k"}, ops.Result{Value: "a", Found: true}},
		{ops.Op{Kind: ops.Delete, Key: "k"}, ops.Result{OK: true}},
	} {
		r.Operations = append(r.Operations, history.Op{ID: history.ID{Client: 1, N: i + 1}, Process: 1, Input: o[0], Output: o[1],
			Outcome: history.OK, Invoked: uint64(2*i + 1), Returned: uint64(2*i + 2)})
	}
	var text strings.Builder
	const want = `{:process 1, :type :invoke, :f :cas, :value [nil "a"], :key "k", :time 0, :index 0}
{:process 1, :type :ok, :f :cas, :value [nil "a"], :key "k", :time 0, :index 1}
{:process 1, :type :invoke, :f :read, :value nil, :key "k", :time 0, :index 2}
{:process 1, :type :ok, :f :read, :value "a", :key "k", :time 0, :index 3}
{:process 1, :type :invoke, :f :write, :value nil, :key "k", :time 0, :index 4}
{:process 1, :type :ok, :f :write, :value nil, :key "k", :time 0, :index 5}
`
	if err := export.JepsenKey("k").Write(&text, &export.Run{Result: r}); err != nil || text.String() != want {
		t.Errorf("%v, got\n%swant\n%s", err, &text, want)
	}
	for key, want := range map[string]string{"other": "registers have no append", "none": "its keys are: k, other"} {
		if err := export.JepsenKey(key).Write(io.Discard, &export.Run{Result: r}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("key %s: %v, want %s", key, err, want)
		}
	}
}

// The keys, each checked as a register the way Knossos does, have the verdict of the run.
func TestJepsenKeysHaveTheVerdictOfTheRun(t *testing.T) {
	for name, want := range map[string]checker.Verdict{"stale-read": checker.Violated, "stale-read-index": checker.Holds} {
		r := ofScenario(t, name, 1)
		var all []checker.Result
		for _, key := range []string{"k1", "k2", "k3", "k4"} {
			var text bytes.Buffer
			if err := export.JepsenKey(key).Write(&text, r); err != nil {
				t.Fatal(err)
			}
			h, err := recorded.Read(&text, recorded.Options{Model: recorded.Register, NilIsUnknown: true})
			if err != nil {
				t.Fatal(err)
			}
			results, err := h.Judge(0)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, results...)
		}
		if got := checker.Merge(all); got.Verdict != want {
			t.Errorf("%s: %v (%s), want %v", name, got.Verdict, got.Detail, want)
		}
	}
}
