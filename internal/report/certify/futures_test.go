package certify_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/testlevel"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// rare is a subject that holds under other seeds.
func rare(s reduce.Subject, only faults.Plan) reduce.Subject {
	return reduce.Subject{Run: func(p faults.Plan, o run.Options) (*run.Result, error) {
		if p.Seed != only.Seed {
			return &run.Result{Trace: &sim.Trace{}, Facts: run.Facts{Hash: p.Seed}}, nil
		}
		return s.Run(p, o)
	}}
}

func check(t *testing.T, s reduce.Subject, plan faults.Plan, f faults.Futures) *certify.Certificate {
	t.Helper()
	plan.Expect = &faults.Expect{Near: faults.Near{Of: 100}, Futures: f}
	c, err := certify.Check(rare(s, plan), plan, "linearizable", certify.Options{})
	if err != nil || c.Futures == nil && c.Example == nil {
		t.Fatalf("got %+v, %v, want futures", c, err)
	}
	return c
}

// Where no plan beside it fails, futures certify a fix, but neither a shift nor a run that begins differently.
func TestFutures(t *testing.T) {
	testlevel.Costly(t)
	plan, fix := small(t), subject(t, "stale-read-index")
	f := certify.MeasureFutures(rare(subject(t, "stale-read"), plan), plan, "linearizable", certify.Options{})
	if f.After == 0 || f.Broken == 0 {
		t.Fatalf("got %+v, want failing futures of a record", f)
	}
	if c := check(t, fix, plan, f); c.Verdict != certify.Fixed {
		t.Errorf("the fix: got %s, %+v", c.Verdict, c.Futures)
	}
	for _, by := range []time.Duration{5 * time.Millisecond, 10 * time.Millisecond, 15 * time.Millisecond} {
		if c := check(t, later(t, by), plan, f); c.Verdict != certify.Moved {
			t.Errorf("a shift by %v: got %s, %+v", by, c.Verdict, c.Futures)
		}
	}
	f.Hash = "0123456789abcdef"
	if c := check(t, fix, plan, f); c.Verdict != certify.Moved || c.Futures.Reached {
		t.Errorf("another beginning: got %s, %+v", c.Verdict, c.Futures)
	}
}

// The fewer futures failed, the more must hold; a single failure, or a race already decided, proves nothing.
func TestEnoughFutures(t *testing.T) {
	plan, fix := faults.Plan{Version: faults.Version, Seed: 1}, store{}.subject()
	for before, want := range map[faults.Near]int{
		{Broken: 10, Of: 1027}: 1018,
		{Broken: 3, Of: 100}:   891,
		{Broken: 1, Of: 1000}:  0,
		{Broken: 0, Of: 1000}:  0,
		{Broken: 10, Of: 12}:   0,
	} {
		before.Distinct = true
		c := check(t, fix, plan, faults.Futures{Near: before})
		if c.Futures.Enough != want || (c.Verdict == certify.Fixed) != (want > 0) {
			t.Errorf("%+v: got %s after %d futures, want %d", before, c.Verdict, c.Futures.Enough, want)
		}
	}
}
