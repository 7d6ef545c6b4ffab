package levels

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/bench"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

var getsAndPuts = []ops.Kind{ops.Get, ops.Put}

// withTimeouts is a linearizable history of ten keys, in which one operation of fifty starts a session.
func withTimeouts(n int, kinds ...ops.Kind) []history.Op {
	return histories.Recorded(histories.Shape{Clients: 10, Keys: 10, Ops: n, Doubt: 2, Kinds: kinds}, 1)
}

func TestMemoryOfEachLevelGrowsLinearly(t *testing.T) {
	testlevel.Costly(t)
	short, long := withTimeouts(2_000, ops.Get, ops.Put, ops.Get, ops.Delete), withTimeouts(20_000, ops.Get, ops.Put, ops.Get, ops.Delete)
	for _, l := range All() {
		allocated := func(h []history.Op) int64 {
			return histories.Allocated(func() {
				if r := verdictOf(t, h, l); r.Verdict != checker.Holds {
					t.Fatalf("%v: %v: %s", l, r.Verdict, r.Detail)
				}
			})
		}
		if a, b := allocated(short), allocated(long); b > 15*a {
			t.Errorf("%v: %d bytes, then %d, want at most 15 times as much for 10 times the operations", l, a, b)
		}
	}
}

func TestClocksAgreeWithPlainVectors(t *testing.T) {
	for _, sessions := range []int{1, 8, 9, 64, 65, 600} {
		draw := rand.New(rand.NewPCG(uint64(sessions), 1)).IntN
		store := newClocks(sessions, mostNodes)
		trees, plain := []clock{0}, [][]int32{make([]int32, sessions)}
		recent := func() int { return max(0, len(trees)-1-draw(20)) }
		for range 1_500 {
			a, b, session, index := recent(), recent(), draw(sessions), int32(draw(len(trees)))
			want := slices.Clone(plain[a])
			for s := range want {
				want[s] = max(want[s], plain[b][s])
			}
			want[session] = max(want[session], index)
			trees, plain = append(trees, store.merge(trees[a], trees[b], int32(session), index)), append(plain, want)
		}
		for i, tree := range trees {
			for s, want := range plain[i] {
				if got := store.at(tree, int32(s)); got != want {
					t.Fatalf("%d sessions, clock %d, session %d: %d, want %d", sessions, i, s, got, want)
				}
			}
		}
	}
}

// These histories have dozens of sessions, and stale reads that only some levels forbid.
func TestSweepManySessionsAgreeWithDefinitions(t *testing.T) {
	from, to := sweep.Seeds(t, testlevel.Size(100, 300), 30_000)
	violated := map[Level]int{}
	for seed := from; seed <= to; seed++ {
		h := histories.Recorded(histories.Shape{Clients: 3, Keys: 2 + seed%2, Ops: 50, Doubt: 10 + seed%20, Kinds: getsAndPuts}, uint64(seed))
		histories.MakeStale(h, 10+seed%30, 2+seed%5)
		for _, l := range All()[:Sequential] {
			r := verdictOf(t, h, l)
			if want := l == Causal && isCausal(h) || l != Causal && keeps(h, l); (r.Verdict == checker.Holds) != want {
				t.Fatalf("seed %d: %v: %v, but by definition holds is %v: %s\n%v", seed, l, r.Verdict, want, r.Detail, h)
			}
			if r.Verdict == checker.Violated {
				violated[l]++
			}
		}
	}
	for _, l := range All()[:Sequential] {
		// Measured: 4.5% to 27% of 3,000. Fewer than 1 in 10,000 samples fail by chance.
		if n := to - from + 1; violated[l] < n/50 || violated[l] > n*4/5 {
			t.Errorf("of %d histories %d violate %v", n, violated[l], l)
		}
	}
}

func TestTooLittleMemoryIsUndecided(t *testing.T) {
	h := withTimeouts(500, getsAndPuts...)
	g, _, _ := newGraph(h)
	defer func(nodes, bytes int) { mostNodes, mostSearchBytes = nodes, bytes }(mostNodes, mostSearchBytes)
	undecided := func(what string, r checker.Result) {
		t.Helper()
		if r.Verdict != checker.Unknown || !strings.Contains(r.Detail, "too much memory") {
			t.Errorf("%s: %v: %s", what, r.Verdict, r.Detail)
		}
	}
	mostSearchBytes = 100
	undecided("search", g.sequential(Options{}))
	mostNodes = g.clocks.nodes + 10
	undecided("session guarantee", verdictOf(t, h, MonotonicWrites))
	results, _ := Final(h, func(*history.Op) bool { return true })
	undecided("final reads", results[0])
	mostNodes = g.clocks.nodes - 1
	undecided("causal", verdictOf(t, h, Causal))
}

func TestTooManySessionsAreNotSearched(t *testing.T) {
	defer func(size int64) { mostSearchSize = size }(mostSearchSize)
	mostSearchSize = 1_000
	g, _, _ := newGraph(withTimeouts(500, getsAndPuts...))
	if r := g.sequential(Options{}); r.Verdict != checker.Unknown || r.Steps > 0 || !strings.Contains(r.Detail, "too many to search") {
		t.Errorf("%v after %d steps: %s", r.Verdict, r.Steps, r.Detail)
	}
}

func BenchmarkLevelsWithTimeouts(b *testing.B) {
	for _, c := range []struct {
		name   string
		levels []Level
	}{{"causal", []Level{Causal}}, {"all", All()}} {
		for _, n := range []int{5_000, 50_000, 500_000} {
			b.Run(fmt.Sprint(c.name, "/", n), func(b *testing.B) {
				h := withTimeouts(n, getsAndPuts...)
				b.ReportAllocs()
				start := bench.CPUTime()
				for b.Loop() {
					results, err := Judge(h, Options{Levels: c.levels})
					if r := checker.Merge(results); err != nil || r.Verdict != checker.Holds {
						b.Fatal(r, err)
					}
				}
				b.ReportMetric(float64(bench.CPUTime()-start)/1e6/float64(b.N), "cpu-ms/op")
			})
		}
	}
}
