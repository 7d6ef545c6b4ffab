package certify_test

import (
	"slices"
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/report/certify"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// threeOfFive is a plan of seed 1 that has lost a write, as 3 of 5 perturbed plans did.
func threeOfFive() faults.Plan {
	before := faults.Near{Broken: 3, Of: 5, Distinct: true}
	return faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}, Expect: &faults.Expect{Near: before, Causes: []string{"panic: oops", "kept: lost write"}}}
}

// costly is a service with guests that has these violations, by seed. It counts its runs.
func costly(violations map[uint64]sim.Violation, runs *int) reduce.Subject {
	return reduce.Subject{Run: func(p faults.Plan, _ run.Options) (*run.Result, error) {
		*runs++
		r := &run.Result{Plan: p, Trace: &sim.Trace{}, Facts: run.Facts{Hash: p.Seed}}
		r.Guests.Console = true
		if v, ok := violations[p.Seed]; ok {
			r.Findings = []run.Finding{{Violation: v, Verdict: checker.Violated}}
		}
		return r, nil
	}}
}

func TestCheckStopsWhenItsEvidenceSuffices(t *testing.T) {
	const all = 1 + 36 + 20 // the plan, the perturbed ones, and further seeds
	for budget, want := range map[int]certify.Verdict{1000: certify.Fixed, all: certify.Fixed, all - 1: certify.Moved} {
		runs, reported := 0, 0
		c, err := certify.Check(costly(nil, &runs), threeOfFive(), "kept", certify.Options{
			Stop: func() bool { return runs >= budget },
			Ran: func(n, of int) {
				reported++
				if n != runs || of != all {
					t.Errorf("after %d runs: progress is %d of %d, want a total of %d", runs, n, of, all)
				}
			},
		})
		if err != nil || c.Verdict != want || runs != min(budget, all) || c.After.Of != 36 || reported != runs {
			t.Errorf("with time for %d runs: got %+v after %d, with %d reports; want %s; %v", budget, c, runs, reported, want, err)
		}
	}
}

func TestCheckComparesCauses(t *testing.T) {
	lost := sim.Violation{Property: "kept", Headline: "lost write"}
	stale := sim.Violation{Property: "kept", Headline: "stale read"}
	slow := sim.Violation{Property: "prompt", Headline: "late reply"}
	for _, c := range []struct {
		name      string
		seed      uint64
		violation sim.Violation
		verdict   certify.Verdict
		runs      int
		others    []string
	}{
		{"the plan, as before", 1, lost, certify.There, 1, nil},
		{"the plan, with another cause", 1, stale, certify.Moved, 1, []string{"kept: stale read"}},
		{"a perturbed plan, as before", 5, lost, certify.Moved, 5, nil},
		{"a perturbed plan, with another cause", 5, stale, certify.Moved, 5, []string{"kept: stale read"}},
		{"a perturbed plan, in another property", 5, slow, certify.Fixed, 57, []string{"prompt: late reply"}},
	} {
		runs := 0
		got, err := certify.Check(costly(map[uint64]sim.Violation{c.seed: c.violation}, &runs), threeOfFive(), "kept", certify.Options{})
		if err != nil {
			t.Fatal(err)
		}
		asBefore := c.others == nil
		if got.Verdict != c.verdict || runs != c.runs || (got.After.Broken == 1) != asBefore || (got.Example != nil) != asBefore || (got.Otherwise == nil) != asBefore {
			t.Fatalf("%s: got %+v after %d runs, want %s after %d", c.name, got, runs, c.verdict, c.runs)
		}
		if o := got.Otherwise; o != nil && (!slices.Equal(o.Causes, c.others) || o.Plan != (c.seed == 1) || (o.Example == nil) != (c.verdict == certify.Fixed)) {
			t.Errorf("%s: got %+v, want the causes %q", c.name, o, c.others)
		}
	}
}

// A change that panics before the read would lose no write either.
func TestARunThatEndsEarlyIsNoPass(t *testing.T) {
	for early, want := range map[bool]certify.Verdict{false: certify.Fixed, true: certify.Moved} {
		s := reduce.Subject{Run: func(p faults.Plan, _ run.Options) (*run.Result, error) {
			r := &run.Result{Plan: p, Trace: &sim.Trace{}, Facts: run.Facts{Hash: p.Seed}}
			r.Guests.Console, r.EndedEarly = true, early
			r.Findings = []run.Finding{{Violation: sim.Violation{Property: "panic", Headline: "oops"}, Verdict: checker.Violated}}
			return r, nil
		}}
		if c, err := certify.Check(s, threeOfFive(), "kept", certify.Options{}); err != nil || c.Verdict != want {
			t.Errorf("ends early %t: got %+v, want %s; %v", early, c, want, err)
		}
	}
}

func TestOneRunThatEndsEarlyDoesNotEndTheSample(t *testing.T) {
	runs := 0
	s := reduce.Subject{Run: func(p faults.Plan, _ run.Options) (*run.Result, error) {
		runs++
		r := &run.Result{Plan: p, Trace: &sim.Trace{}, Facts: run.Facts{Hash: uint64(runs)}}
		r.Guests.Console = true
		if runs == 3 {
			r.EndedEarly = true
			r.Findings = []run.Finding{{Violation: sim.Violation{Property: "panic", Headline: "oops"}, Verdict: checker.Violated}}
		}
		return r, nil
	}}
	if c, err := certify.Check(s, threeOfFive(), "kept", certify.Options{}); err != nil || c.Verdict != certify.Fixed || c.Otherwise.Runs != 1 {
		t.Errorf("got %+v, want fixed with one other failure; %v", c, err)
	}
}
