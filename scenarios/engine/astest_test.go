package engine

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/simtest"
)

// asTest is a hunt of a test whose runs each cost some work, and whose one client sleeps for as long as pause says.
func asTest(t *testing.T, work uint64, pause func() time.Duration) (*Hunt, testrunner.Runner) {
	runner, err := testrunner.New(simtest.Config{}, func(w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(pause()) }))
	})
	if err != nil {
		t.Fatal(err)
	}
	s := &Scenario{Name: "test", asTest: true, Elsewhere: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := runner.Run(plan, o)
		if err == nil {
			r.GuestWork = work
		}
		return r, err
	}}
	return &Hunt{Scenario: s, From: 1, To: 100, Workers: 1}, runner
}

func TestTheBudgetOfATestEndsItsHunt(t *testing.T) {
	const tenSeconds = 10_000_000
	for before, want := range map[time.Duration]uint64{0: 4, time.Minute: 1} {
		h, runner := asTest(t, tenSeconds, func() time.Duration { return time.Second })
		spent := runner.Budget(1)
		h.limits.Enough = func(totals *testrunner.Totals) bool {
			totals.SpentNS = max(totals.SpentNS, int64(before)) // as after a resume
			return spent(totals)
		}
		rep, err := h.Run(t.Context())
		if err != nil || rep.Ran != want || rep.Exit() != 0 || !strings.Contains(rep.Test.StoppedBy, "40s of CPU time") {
			text, _ := json.Marshal(rep)
			t.Errorf("after %v: got %v and %s, want a pass in %d seeds", before, err, text, want)
		}
	}
}

func TestAShortTestRepeatsTheSeedsThatItCanAfford(t *testing.T) {
	for work, want := range map[uint64]uint64{1: 3, 3_000_000: 1} {
		var pause time.Duration
		h, _ := asTest(t, work, func() time.Duration {
			pause += time.Millisecond
			return pause
		})
		h.To = 3
		rep, err := h.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		unsteady := func(x Failure) bool { return x.Seed == want && x.Property == run.DeterministicProperty }
		if !slices.ContainsFunc(rep.Failures, unsteady) {
			t.Errorf("work %d: the failures are %+v, want seed %d to be repeated first", work, rep.Failures, want)
		}
	}
}

func TestAHuntWaitsLongerForSlowSeeds(t *testing.T) {
	for _, c := range []struct{ expected, took, patience, want time.Duration }{
		{want: lastWait},
		{took: time.Second, want: lastWait},
		{expected: time.Second, took: 40 * time.Second, want: 200 * time.Second},
		{expected: time.Minute, took: time.Second, want: 5 * time.Minute},
		{took: time.Minute, patience: time.Second, want: time.Second},
	} {
		h := &Hunt{Patience: c.patience, limits: testrunner.Limits{Seed: c.expected}}
		ch := &chase{hunt: h, rep: &HuntReport{}, early: map[uint64]outcome{}}
		ch.done(outcome{seed: 2, took: c.took, report: &Report{}}, nil)
		if least, more := ch.patience(); least+more != c.want || least > lastWait {
			t.Errorf("%+v: it waits for %v and %v more", c, least, more)
		}
	}
}
