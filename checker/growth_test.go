package checker_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/internal/histories"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/simtest/sweep"
)

// register is a linearizable history of one key with four values, by invocation. timeouts is in percent.
func register(clients, n, timeouts int, seed uint64) []history.Op {
	h := histories.Recorded(histories.Shape{Clients: clients, Keys: 1, Ops: n, Doubt: timeouts, Letters: true,
		Kinds: []ops.Kind{ops.Get, ops.Put, ops.CAS}}, seed)
	slices.SortFunc(h, func(a, b history.Op) int { return cmp.Compare(a.Invoked, b.Invoked) })
	return h
}

// cost checks a history, and counts the calls of the specification in all rounds and the bytes allocated.
func cost(t testing.TB, h []history.Op, want checker.Verdict) (steps, bytes int64) {
	t.Helper()
	s := spec.KV()
	step := s.Step
	s.Step = func(c spec.Cell, in ops.Op, out ops.Result, known bool) (spec.Cell, bool) {
		steps++
		return step(c, in, out, known)
	}
	bytes = histories.Allocated(func() {
		results, err := checker.Linearizable(h, s, 0)
		if r := checker.Merge(results); err != nil || r.Verdict != want {
			t.Fatalf("%d operations: %v, want %v: %s %v", len(h), r.Verdict, want, r.Detail, err)
		}
	})
	return steps, bytes
}

func TestCostOfARegisterWithTimeoutsGrowsLinearly(t *testing.T) {
	for _, c := range []struct {
		name     string
		timeouts int
		phantom  bool // a get near the end returns a value that was never written
	}{{"few timeouts", 2, false}, {"many timeouts", 10, false}, {"late violation", 2, true}} {
		var steps, bytes [2]int64
		for i, n := range []int{3_000, 30_000} {
			h, want := register(10, n, c.timeouts, 1), checker.Holds
			if c.phantom {
				end := h[n-100:]
				get := slices.IndexFunc(end, func(o history.Op) bool { return o.Input == histories.Get() && o.Outcome == history.OK })
				end[get].Output, want = histories.Saw("z"), checker.Violated
			}
			steps[i], bytes[i] = cost(t, h, want)
		}
		if steps[1] > 15*steps[0] || bytes[1] > 15*bytes[0] {
			t.Errorf("%s: %v steps and %v bytes, want at most 15 times as much for 10 times the operations", c.name, steps, bytes)
		}
	}
}

// Here every answer takes about 100 steps, so that the budget alone is too little.
func TestLengthAloneDoesNotUseUpTheBudget(t *testing.T) {
	var h []history.Op
	for i := range 100 { // never usable, but tried whenever an addition of unknown outcome is needed
		h = append(h, histories.Doubt(2, i+1, uint64(i+1), add{"no", i}))
	}
	for i := range 25_000 {
		at := uint64(200 + 3*i)
		h = append(h, histories.Doubt(3+i, 1, at, add{"yes", 1}), histories.Done(1, i+1, at+1, at+2, add{"yes", 0}, i+1))
	}
	s := checker.Spec[int, add, int]{Init: counters.Init, Step: func(sum int, in add, out int, known bool) (int, bool) {
		return sum + in.much, in.counter == "yes" && (!known || out == sum+in.much)
	}}
	for budget, want := range map[checker.Budget]checker.Verdict{0: checker.Holds, 20_000: checker.Unknown} {
		results, err := checker.Linearizable(h, s, budget)
		r := checker.Merge(results)
		if err != nil || r.Verdict != want || (r.Steps > int64(checker.DefaultBudget)) != (want == checker.Holds) {
			t.Errorf("budget %d: %v after %d steps, want %v: %v", budget, r.Verdict, r.Steps, want, err)
		}
	}
}

func TestSearchesStopAtTheirMemoryLimits(t *testing.T) {
	h := register(10, 3_000, 2, 1)
	defer checker.SetMemory(100, 1<<20)()
	results, err := checker.Linearizable(h, spec.KV(), 0)
	if r := checker.Merge(results); err != nil || r.Verdict != checker.Unknown || !strings.Contains(r.Detail, "needs too much memory") {
		t.Errorf("%v: %s %v", r.Verdict, r.Detail, err)
	}
}

// These histories are too long for brute force. Each has stale reads put in, some of which can be explained.
func TestSweepOwnSearchAgreesWithPorcupine(t *testing.T) {
	from, to := sweep.Seeds(t, 300, 30_000)
	count := map[checker.Verdict]int{}
	plain := spec.KV()
	plain.Matters = nil
	for seed := from; seed <= to; seed++ {
		h := register(3+seed%4, 60, 3*(seed%5), uint64(seed))
		for i := range 3 {
			histories.MakeStale(h, 15*i+seed%20, 1+seed%7)
		}
		got, want := checker.ByDescent(h, spec.KV()), checker.ByPorcupine(h, plain, 100_000)
		if count[want]++; got != want && want != checker.Unknown {
			t.Fatalf("seed %d: %v, Porcupine says %v: %v", seed, got, want, h)
		}
	}
	if n := to - from + 1; count[checker.Holds] < n/5 || count[checker.Violated] < n/5 {
		t.Errorf("generator is lopsided: %v", count)
	}
}

func BenchmarkRegisterWithTimeouts(b *testing.B) {
	for _, n := range []int{5_000, 50_000, 500_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			h := register(10, n, 2, 1)
			b.ReportAllocs()
			for b.Loop() {
				cost(b, h, checker.Holds)
			}
		})
	}
}
