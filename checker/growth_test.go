package checker_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/bench"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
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
	testlevel.Costly(t)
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

// picky is a counter that takes only the additions named "yes".
var picky = checker.Spec[int, add, int]{Init: counters.Init, Step: func(sum int, in add, out int, known bool) (int, bool) {
	return sum + in.much, in.counter == "yes" && (!known || out == sum+in.much)
}}

// Each read needs the addition that timed out just before it, while useless ones pile up.
func TestOldTimeoutsDoNotSlowTheSearch(t *testing.T) {
	const reads = 2_000
	var h []history.Op
	for i := range reads {
		at := uint64(1 + 4*i)
		h = append(h, histories.Doubt(2+2*i, 1, at, add{"no", i}), histories.Doubt(3+2*i, 1, at+1, add{"yes", 1}),
			histories.Done(1, i+1, at+2, at+3, add{"yes", 0}, i+1))
	}
	results, err := checker.Linearizable(h, picky, 0)
	if r := checker.Merge(results); err != nil || r.Verdict != checker.Holds || r.Steps > 50*reads {
		t.Errorf("%v after %d steps, want holds after at most 50 for each read: %v", r.Verdict, r.Steps, err)
	}
}

// The round that tries only the latest timeouts fails here, which must not count as a violation.
func TestAnOldTimeoutCanStillTakeEffect(t *testing.T) {
	h := []history.Op{histories.Doubt(2, 1, 1, add{"yes", 1})}
	for i := range 100 {
		h = append(h, histories.Doubt(3+i, 1, uint64(2+i), add{"no", i}))
	}
	for i := range 5_000 {
		h = append(h, histories.Done(1, i+1, uint64(200+2*i), uint64(201+2*i), add{"yes", 0}, 1))
	}
	results, err := checker.Linearizable(h, picky, 0)
	if r := checker.Merge(results); err != nil || r.Verdict != checker.Holds {
		t.Errorf("%v: %s %v", r.Verdict, r.Detail, err)
	}
}

// 200 slow reads are tried again after each addition, so the whole takes more than the default budget.
func TestLengthAloneDoesNotUseUpTheBudget(t *testing.T) {
	const additions = 11_000
	var h []history.Op
	for i := range 200 {
		h = append(h, histories.Done(2+i, 1, uint64(1+i), 3*additions, add{"yes", 0}, additions))
	}
	for i := range additions {
		h = append(h, histories.Done(1, i+1, uint64(300+2*i), uint64(301+2*i), add{"yes", 1}, i+1))
	}
	for budget, want := range map[checker.Budget]checker.Verdict{0: checker.Holds, 1_000: checker.Unknown} {
		results, err := checker.Linearizable(h, picky, budget)
		r := checker.Merge(results)
		if err != nil || r.Verdict != want || (r.Steps > int64(checker.DefaultBudget)) != (want == checker.Holds) {
			t.Errorf("budget %d: %v after %d steps, want %v: %v", budget, r.Verdict, r.Steps, want, err)
		}
	}
}

func TestSearchesStopAtTheirMemoryLimits(t *testing.T) {
	testlevel.Costly(t)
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
	// Measured: 34% and 66% of 3,000. Fewer than 1 in 10,000 samples fail by chance.
	if n := to - from + 1; count[checker.Holds] < n/5 || count[checker.Violated] < n/5 {
		t.Errorf("generator is lopsided: %v", count)
	}
}

func BenchmarkRegisterWithTimeouts(b *testing.B) {
	for _, n := range []int{5_000, 50_000, 500_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			h := register(10, n, 2, 1)
			b.ReportAllocs()
			start := bench.CPUTime()
			for b.Loop() {
				cost(b, h, checker.Holds)
			}
			b.ReportMetric(float64(bench.CPUTime()-start)/1e6/float64(b.N), "cpu-ms/op")
		})
	}
}
