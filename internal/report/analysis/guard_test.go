package analysis

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/resources/overrun"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
)

func TestAnOverrunKeepsTheFailureAndSaysWhy(t *testing.T) {
	defer func(usual func(uint64) time.Duration) { grace = usual }(grace)
	grace = func(uint64) time.Duration { return -time.Hour }
	s, _ := scenarios.Find(scenarios.All(), "even-cluster")
	failed, err := s.Run(faults.Plan{Version: faults.Version, Seed: 1}, scenarios.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r, err := Run(s.Subject(), failed.Result, Options{Property: reduce.Broken(failed.Result, nil), Explain: true, Budget: Budget{Guarded: true}})
	if err != nil {
		t.Fatal(err)
	}
	const want = "Shrinking was cut short: the reruns took much more CPU time than the budget allows for. So was the analysis after shrinking."
	if notes := r.Unfinished.Notes; !slices.Equal(notes, []string{want}) {
		t.Errorf("got the notes %q, want that reason for the search and for the explanation", notes)
	}
	if !r.Small.Verdict().Broken() || r.Search.Runs > 20 {
		t.Errorf("got %v after %d runs, want the failure after a few", r.Small.Verdict(), r.Search.Runs)
	}
}

func TestASearchOfSchedulesEarnsTheTimeForItsRecords(t *testing.T) {
	s := guard{overrun.Start(-time.Hour, true), new(atomic.Bool)}
	stop := s.stop(func() bool { return false })
	subject := s.subject(reduce.Subject{Run: func(faults.Plan, run.Options) (*run.Result, error) {
		if stop() {
			t.Error("it is stopped before its records have counted")
		}
		r := &run.Result{Trace: &sim.Trace{}}
		r.Minimized.Work = 1 << 32
		return r, nil
	}})
	if _, err := subject.Run(faults.Plan{}, run.Options{Shortcuts: run.Shortcuts{Minimize: &run.Minimize{}}}); err != nil || stop() {
		t.Errorf("got %v and the reason %q, want the search to go on", err, s.reason())
	}
}

func TestTimeEndsASearch(t *testing.T) {
	s, _ := scenarios.Find(scenarios.All(), "raft-joint-naive")
	const testable = 8
	var failed *scenarios.Run
	for seed := uint64(1); failed == nil || !failed.Result.Verdict().Broken() || len(failed.Result.Plan.Faults) <= testable; seed++ {
		var err error
		if failed, err = s.Run(faults.Plan{Version: faults.Version, Seed: seed}, scenarios.Options{Drawn: true}); err != nil || seed > 2000 {
			t.Fatalf("no seed up to %d fails with many faults: %v", seed, err)
		}
	}
	for used, ends := range map[time.Duration]bool{4 * time.Second: false, 5 * time.Second: true} {
		r, err := Run(s.Subject(), failed.Result, Options{
			Property: reduce.Broken(failed.Result, nil), Explain: true, TextOnly: true,
			Budget: Budget{Time: TimeLimit{All: 10 * time.Second, Used: func() time.Duration { return used }}},
		})
		if err != nil {
			t.Fatal(err)
		}
		noted := strings.Contains(strings.Join(r.Unfinished.Notes, "\n"), "Shrinking was cut short: the report has a time limit of 10s.")
		if n := r.Search.Size().Faults; ends != (n > testable) || ends != noted {
			t.Errorf("after %v: %d faults are left, with the notes %q", used, n, r.Unfinished.Notes)
		}
		if strings.HasPrefix(r.Why.Tested, "Not tested") {
			t.Errorf("after %v: got %q, want tested faults", used, r.Why.Tested)
		}
	}
}
