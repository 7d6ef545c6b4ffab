package engine

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/advice"
	"distsim/internal/hunt"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/simtest"
)

// asTest is a hunt of a test whose runs each cost some work, and whose one client sleeps for as long as pause says.
func asTest(t *testing.T, work uint64, pause func() time.Duration) *Hunt {
	runner, err := simtest.ForSimctl(simtest.Config{}, func(w *sim.World) {
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(pause()) }))
	}, advice.Compose)
	if err != nil {
		t.Fatal(err)
	}
	s := &Scenario{Name: "test", Test: runner, Elsewhere: func(plan faults.Plan, o run.Options) (*run.Result, error) {
		r, err := runner.Run(plan, o)
		if err == nil {
			r.GuestWork = work
		}
		return r, err
	}}
	return &Hunt{Scenario: s, From: 1, To: 100, Workers: 1}
}

func TestTheBudgetOfATestEndsItsHunt(t *testing.T) {
	const tenSeconds = 10_000_000
	for _, workers := range []int{1, 8} {
		h := asTest(t, tenSeconds, func() time.Duration { return time.Second })
		h.Simctl.CPU, h.Workers = hunt.DefaultCPULimit(), workers
		rep, err := h.Run(t.Context())
		if err != nil || rep.Ran != 4 || rep.Exit() != 0 || !strings.Contains(rep.Test.StoppedBy, "40s of CPU time") {
			text, _ := json.Marshal(rep)
			t.Errorf("%d workers: got %v and %s, want a pass in 4 seeds", workers, err, text)
		}
	}
}

func TestAResumedHuntHasOnlyTheCPUTimeThatIsLeft(t *testing.T) {
	h := asTest(t, 1, func() time.Duration { return time.Second })
	h.Simctl.CPU.Time = time.Hour
	c := h.newChase()
	c.session.Limits.Before.CPU = time.Hour
	state := c.state(false)
	h.Resume = &state
	if rep, err := h.Run(t.Context()); err != nil || rep.Ran != 1 {
		t.Errorf("got %v and %+v, want one seed", err, rep)
	}
}

func TestAShortTestRepeatsTheSeedsThatItCanAfford(t *testing.T) {
	for work, want := range map[uint64]uint64{1: 3, 3_000_000: 1} {
		var pause time.Duration
		h := asTest(t, work, func() time.Duration {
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
	for _, c := range []struct{ took, patience, want time.Duration }{
		{want: lastWait},
		{took: time.Second, want: lastWait},
		{took: 40 * time.Second, want: 200 * time.Second},
		{took: time.Minute, want: 5 * time.Minute},
		{took: time.Minute, patience: time.Second, want: time.Second},
	} {
		ch := &chase{hunt: &Hunt{Patience: c.patience}, slowest: c.took}
		if least, more := ch.patience(); least+more != c.want || least > lastWait {
			t.Errorf("%+v: it waits for %v and %v more", c, least, more)
		}
	}
}
