package run_test

import (
	"testing"

	"distsim/checker"
	"distsim/internal/doubt"
	"distsim/internal/run"
	"distsim/sim/history"
)

// A judge that gives up gets the budget of the run.
func TestBudgetOfARun(t *testing.T) {
	spec := checker.Spec[int, int, int]{Name: "counter", Init: func() int { return 0 },
		Step: func(sum, in, out int, known bool) (int, bool) { return sum + in, !known || out == sum+in }}
	var h []history.Op
	for i := range 8 {
		h = append(h, history.Op{ID: history.ID{Client: i + 1, N: 1}, Process: i + 1, Input: 1 << i, Invoked: uint64(i + 1)})
	}
	h = append(h, history.Op{ID: history.ID{Client: 9, N: 1}, Process: 9, Input: 0, Output: 300, Outcome: history.OK, Invoked: 10, Returned: 11})
	s := counting()
	build := s.Build
	s.Build = func(setup *run.Setup) {
		build(setup)
		setup.Judge = func() ([]checker.Result, error) { return checker.Linearizable(h, spec, 20) }
	}
	for budget, want := range map[checker.Budget]checker.Verdict{0: checker.Unknown, 1_000_000: checker.Violated} {
		r := mustRun(t, s, plan(), run.Options{Budget: budget})
		if last := r.Findings[len(r.Findings)-1]; last.Property != "linearizable" || last.Verdict != want {
			t.Errorf("budget %d: %+v, want %v", budget, last, want)
		}
	}
}

func TestARunHasTheWorkAndDoubtsOfItsCheckers(t *testing.T) {
	for steps, want := range map[int64]uint64{100: 0, 4320: 1000} {
		result := checker.Result{Property: "linearizable", Verdict: checker.Holds, Checked: 10}
		result.Evidence.Work, result.Evidence.Doubt = steps, &doubt.Doubt{Name: doubt.UnsoundModel, Text: "the model is blind"}
		s := counting()
		build := s.Build
		s.Build = func(setup *run.Setup) {
			build(setup)
			setup.Judge = func() ([]checker.Result, error) { return []checker.Result{result, result}, nil }
		}
		r := mustRun(t, s, plan(), run.Options{})
		if got := r.Work() - r.Trace.Len; got != 2*want {
			t.Errorf("twice %d steps cost %d records, want %d", steps, got, 2*want)
		}
		if got := r.Coverage.Doubts; len(got) != 1 || got[0].Text != "the model is blind" || got[0].Runs != 1 {
			t.Errorf("doubts: got %v, want the checker's, once", got)
		}
	}
}
