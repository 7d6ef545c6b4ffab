package export_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"distsim/checker"
	"distsim/cmd/simctl/internal/export"
	"distsim/faults"
)

// TestPorcupineAgrees reads the data of the page: there is an order of all operations of each part if and
// only if the run was linearizable.
func TestPorcupineAgrees(t *testing.T) {
	few := faults.Param{Name: "ops", Value: "30"}
	for _, c := range []struct {
		run  *export.Run
		want checker.Verdict
	}{
		{nastyRun(t), checker.Violated},
		{ofScenario(t, "raft", 1, few), checker.Holds},
		{ofScenario(t, "es", 1, few), checker.Holds},
		{ofScenario(t, "lock", 1, few), checker.Holds},
		{ofScenario(t, "lock-naive-put", 1, few), checker.Violated},
	} {
		text := written(t, "porcupine", c.run)
		_, data, found := bytes.Cut(text, []byte("const data = "))
		var page struct {
			Partitions []struct{ History, PartialLinearizations []json.RawMessage }
		}
		if err := json.NewDecoder(bytes.NewReader(data)).Decode(&page); err != nil || !found || len(page.Partitions) == 0 {
			t.Fatalf("%s: no data in the page: %v", c.run.Title, err)
		}
		got := checker.Holds
		for _, p := range page.Partitions {
			longest := 0
			for _, order := range p.PartialLinearizations {
				var steps []any
				if err := json.Unmarshal(order, &steps); err != nil {
					t.Fatal(err)
				}
				longest = max(longest, len(steps))
			}
			if longest < len(p.History) {
				got = checker.Violated
			}
		}
		if got != c.want {
			t.Errorf("%s: the page says %v, want %v", c.run.Title, got, c.want)
		}
	}
}

// TestPorcupineDrawsTheFaults has a run with a violation, and one without.
func TestPorcupineDrawsTheFaults(t *testing.T) {
	for _, r := range []*export.Run{ofScenario(t, "split-brain", 1), ofScenario(t, "raft", 1, faults.Param{Name: "ops", Value: "30"})} {
		_, data, _ := bytes.Cut(written(t, "porcupine", r), []byte("const data = "))
		var page struct {
			Annotations []struct {
				Tag, Description string
				Start, End       int
			}
		}
		if err := json.NewDecoder(bytes.NewReader(data)).Decode(&page); err != nil {
			t.Fatal(err)
		}
		drawn, ends := 0, map[string]int{}
		for _, a := range page.Annotations {
			if a.Tag == "checker" {
				continue
			}
			if a.Description == "" || a.End < a.Start || a.Start < ends[a.Tag] {
				t.Errorf("%s: %+v has no words, ends before it begins, or hides another fault", r.Title, a)
			}
			drawn++
			ends[a.Tag] = a.End
		}
		if want := len(r.Result.Trace.Struck); drawn != want || want == 0 {
			t.Errorf("%s: %d of %d faults are drawn", r.Title, drawn, want)
		}
	}
}
