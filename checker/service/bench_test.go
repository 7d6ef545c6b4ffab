//go:build unix

package service_test

import (
	"fmt"
	"syscall"
	"testing"

	"distsim/checker"
	"distsim/checker/service"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// BenchmarkCheckers checks correct histories, in which nothing ends the search early, at two sizes.
func BenchmarkCheckers(b *testing.B) {
	for _, c := range []struct {
		name  string
		judge judge
		calls func(n int) []call
	}{
		{"baseline", countEffects, manyOrders},
		{"ExactlyOnce", service.ExactlyOnce, manyOrders},
		{"AtomicCommit", service.AtomicCommit, manyTransactions},
		{"Saga", service.Saga, manyTransactions},
		{"Leases", service.Leases, manyLeases},
		{"IncreasingIDs", service.IncreasingIDs, manyIDs},
		{"TimeBasedIDs", snowflakes, manyIDs},
	} {
		b.Run(c.name, func(b *testing.B) {
			const n = 10_000
			small, large := overlapping(serial(c.calls(n)...)), overlapping(serial(c.calls(10*n)...))
			var smallTime, largeTime float64
			for b.Loop() {
				smallTime += cpuMillis(b, c.judge, small, 10)
				largeTime += cpuMillis(b, c.judge, large, 1)
			}
			b.ReportMetric(smallTime/float64(b.N), "cpu-ms/10k")
			b.ReportMetric(largeTime/float64(b.N), "cpu-ms/100k")
			b.ReportMetric(largeTime/smallTime, "ratio")
		})
	}
}

// countEffects takes one map access for each effect, and so shows what the size alone does to the cost of memory.
func countEffects(h []history.Op) ([]checker.Result, error) {
	counts := map[string]int{}
	for i := range h {
		ids, _ := h[i].Output.([]string)
		for _, id := range ids {
			counts[id]++
		}
	}
	return nil, nil
}

// cpuMillis is the mean CPU time of so many checks.
func cpuMillis(b *testing.B, j judge, h []history.Op, times int) float64 {
	used := func() int64 {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			b.Fatal(err)
		}
		return usage.Utime.Nano() + usage.Stime.Nano()
	}
	before := used()
	for range times {
		if results, err := j(h); err != nil || checker.Merge(results).Verdict != checker.Holds {
			b.Fatal(results, err)
		}
	}
	return float64(used()-before) / 1e6 / float64(times)
}

// overlapping makes each operation of a client concurrent with up to the next eight.
func overlapping(h []history.Op) []history.Op {
	for i := range h {
		if h[i].Returned += uint64(i * 7 % 17); h[i].Audit {
			h[i].Invoked, h[i].Returned = h[i].Invoked+20, h[i].Invoked+21
		}
	}
	return h
}

const benchAudits = 5

func manyOrders(n int) (calls []call) {
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprint("c1.", i)
		calls = append(calls, client(ops.Submit{ID: ids[i]}, true))
	}
	for range benchAudits {
		calls = append(calls, audit(charges, ids))
	}
	return calls
}

func manyTransactions(n int) (calls []call) {
	states := map[string]ops.Decision{}
	for i := range n {
		id := fmt.Sprint("c1.", i)
		states[id] = []ops.Decision{ops.Committed, ops.Aborted}[i%2]
		calls = append(calls, client(ops.Atomic{ID: id}, states[id]))
	}
	for range benchAudits {
		calls = append(calls, audit(atP, states), audit(atQ, states))
	}
	return calls
}

func manyLeases(n int) (calls []call) {
	for i := range uint64(n / 2) {
		calls = append(calls, client(tryL, granted(i+1)), client(ops.FencedWrite{Lock: "l", Token: i + 1}, true))
	}
	return append(calls, audit(tryL, granted(uint64(n))))
}

// manyIDs has four worker ids, whose holders change every 100 ids.
func manyIDs(n int) (calls []call) {
	for i := range int64(n) {
		calls = append(calls, client(nextID, ops.Issued{IDs: i<<22 | i%4<<12, By: fmt.Sprint(i / 100)}))
	}
	return calls
}
