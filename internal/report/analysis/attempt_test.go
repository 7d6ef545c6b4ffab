package analysis_test

import (
	"reflect"
	"strings"
	"sync/atomic"
	"testing"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/analysis"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// The budget of one search is too small for this failure.
func TestFurtherAttemptsFinishAReport(t *testing.T) {
	testlevel.Costly(t)
	s, _ := scenarios.Find(scenarios.All(), "raft")
	failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 11, Params: []faults.Param{{Name: "reads", Value: "local"}}}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var runs atomic.Int64
	counted := reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		runs.Add(1)
		return s.Subject().Run(p, o)
	}}
	analyze := func(effort uint64, width int, stop analysis.Stop) *analysis.Failure {
		runs.Store(0)
		f, err := analysis.Run(counted, failed.Result, analysis.Options{
			Property: "linearizable", Budget: analysis.Budget{Search: 60_000, Effort: effort, Stop: stop}, Search: reduce.Options{Width: width},
		})
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	without := analyze(0, 1, nil)
	firstSearch := runs.Load()
	alone := analyze(5_000_000, 1, nil)
	if without.Search.Size().Faults <= reduce.ReadableFaults || alone.Search.Size().Faults > reduce.ReadableFaults || alone.Unfinished.Notes != nil {
		t.Fatalf("got %v without attempts, and %v with them: %q", without.Search.Size(), alone.Search.Size(), alone.Unfinished.Notes)
	}
	if together := analyze(5_000_000, 3, nil); !reflect.DeepEqual(together.Plan, alone.Plan) {
		t.Errorf("three goroutines find\n%v\nbut one finds\n%v", together.Plan, alone.Plan)
	}
	stopped := analyze(1<<40, 3, func() string {
		if runs.Load() > firstSearch {
			return "the user has left"
		}
		return ""
	})
	if notes := strings.Join(stopped.Unfinished.Notes, " "); !strings.Contains(notes, "the user has left") || stopped.Small.Findings == nil {
		t.Errorf("after an interrupt, want a failing plan and a note; got %q", notes)
	}
}
