package checker_test

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/check/visualize"
	"distsim/sim/history/ops"
)

// checkRead checks one read of an empty store.
func checkRead(t *testing.T, value string) checker.Result {
	t.Helper()
	h := inTurn(ops.Op{Kind: ops.Get, Key: "k"}, ops.Result{Value: value, Found: value != ""})
	results, err := checker.Linearizable(h, spec.KV(), 0)
	if err != nil {
		t.Fatal(err)
	}
	return results[0]
}

func TestDrawingLeavesResultsPlainData(t *testing.T) {
	gob.Register(ops.Op{})
	gob.Register(ops.Result{})
	for _, value := range []string{"", "never written"} {
		r := checkRead(t, value)
		if again := checkRead(t, value); !reflect.DeepEqual(again, r) {
			t.Errorf("a second check: got %+v, want %+v", again, r)
		}
		var wire bytes.Buffer
		if err := gob.NewEncoder(&wire).Encode(r); err != nil {
			t.Fatal(err)
		}
		var back checker.Result
		if err := gob.NewDecoder(&wire).Decode(&back); err != nil || !reflect.DeepEqual(back, r) {
			t.Errorf("after gob: got %+v, %v; want %+v", back, err, r)
		}
	}
}

func TestDrawingsOfEqualRunsAreEqual(t *testing.T) {
	var pages [2]visualize.Page
	for i := range pages {
		pages[i].Add(visualize.Attached(checkRead(t, "x").Ops))
		pages[i].SetRemote(func() ([]byte, error) { return nil, nil })
	}
	if !reflect.DeepEqual(pages[0], pages[1]) {
		t.Error("the pages differ, and so would the results of their runs")
	}
}

func TestDrawingHasDetailsAsPlainText(t *testing.T) {
	r := checkRead(t, "x")
	var page visualize.Page
	page.Add(visualize.Attached(r.Ops))
	page.Mark(visualize.Violation{Culprit: r.Ops[0], Detail: "get('k') </script>"})
	var text strings.Builder
	const want = `"Details":"get('k') \u003c/script\u003e"`
	if err := page.Write(&text); err != nil || !strings.Contains(text.String(), want) {
		t.Errorf("the page lacks %s; error: %v", want, err)
	}
}
