package rank

import (
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

func TestGuestsAreRerunOnlyWhileThatCanTellSomething(t *testing.T) {
	var runs, passing int
	result := func(fails bool) *run.Result {
		r := &run.Result{}
		r.Trace, r.Hash = &sim.Trace{}, uint64(runs)
		if fails {
			r.Findings = []run.Finding{{Violation: sim.Violation{Property: "exit"}, Verdict: checker.Violated}}
		}
		return r
	}
	failing := result(true)
	s := reduce.Subject{Run: func(faults.Plan, run.Options) (*run.Result, error) {
		runs++
		return result(runs != passing), nil
	}}
	o := Options{Property: "exit", Budget: 1_000_000, Stop: func() bool { return false }}

	if _, ok := Guests(s, failing, o); !ok || runs != 0 {
		t.Errorf("without log lines and messages: got %v after %d runs, want true after none", ok, runs)
	}
	for _, c := range []struct{ passing, want int }{{0, 3 * trivialRounds}, {5, 3 * maxGuestRounds}} {
		runs, passing = 0, c.passing
		otherGuestRuns(s, reduce.NewJudge(s, failing, o.Property), failing, o, func(guestRun) {})
		if runs != c.want {
			t.Errorf("if run %d passes: got %d runs, want %d", passing, runs, c.want)
		}
	}
}
