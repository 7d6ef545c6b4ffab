package replicated_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/replicated"
	"distsim/internal/dev/sweep"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
	"distsim/testdata/generators/histories"
)

// store holds sets and counters. With a bug, one in four operations misbehaves.
type store struct {
	rng    *rand.Rand
	bug    string
	sets   map[string][]string
	totals map[string]int64
}

func (s *store) apply(o history.Op) any {
	in, bug := o.Input.(ops.CRDT), s.bug
	if s.rng.IntN(4) > 0 {
		bug = ""
	}
	switch items := s.sets[in.Key]; {
	case in.Kind == ops.Members && bug == "lags":
		return ops.CRDTValue{Kind: in.Kind, Items: items[:s.rng.IntN(len(items)+1)]}
	case in.Kind.ReadOnly():
		return ops.CRDTValue{Kind: in.Kind, Items: items, Total: s.totals[in.Key]}
	case bug == "drops":
		return ops.Result{OK: true}
	case bug == "repeats":
		s.write(in)
	}
	s.write(in)
	return ops.Result{OK: true}
}

func (s *store) write(in ops.CRDT) {
	s.sets[in.Key] = append(s.sets[in.Key], in.Item)
	s.totals[in.Key] += in.Amount
}

type generator interface {
	Draw(history.ID, func(int) int) ops.CRDT
	Final() []ops.CRDT
}

// generate runs n concurrent operations, and then the final reads if wanted.
func generate(seed int, g generator, bug string, n int, final bool) []history.Op {
	rng := rand.New(rand.NewPCG(uint64(seed), 0))
	s := &store{rng, bug, map[string][]string{}, map[string]int64{}}
	h := histories.Interleave(rng, 3, n, func(id history.ID) any { return g.Draw(id, rng.IntN) }, s.apply)
	if final {
		s.bug = ""
		for _, read := range g.Final() {
			h = histories.Then(h, read, s.apply)
		}
	}
	rng.Shuffle(len(h), func(i, j int) { h[i], h[j] = h[j], h[i] })
	return h
}

func TestSweepCorrectStoresPass(t *testing.T) {
	from, to := sweep.Seeds(t, 200, 10_000)
	for seed := from; seed <= to; seed++ {
		sets := generate(seed, workload.Sets{Keys: 2}, "lags", 60, true)
		want(t, replicated.Set, "holds", sets...)
		want(t, replicated.SetFull, "holds", sets...)
		want(t, replicated.Counter, "holds", generate(seed, workload.Counters{Keys: 2, Negative: seed%2 == 0}, "", 60, true)...)
	}
}

func TestMutantsAreCaught(t *testing.T) {
	for _, c := range []struct {
		check        judge
		g            generator
		bug, anomaly string
	}{
		{replicated.Set, workload.Sets{}, "drops", "lost write"},
		{replicated.Set, workload.Sets{}, "repeats", "duplicate item"},
		{replicated.SetFull, workload.Sets{}, "drops", "lost write"},
		{replicated.Counter, workload.Counters{}, "drops", "counter too low"},
		{replicated.Counter, workload.Counters{}, "repeats", "counter too high"},
	} {
		caught := 0
		for seed := 1; seed <= 20; seed++ {
			if worst(t, c.check, generate(seed, c.g, c.bug, 100, true)).Anomaly == c.anomaly {
				caught++
			}
		}
		if caught < 15 {
			t.Errorf("a store that %s writes shows %q in %d of 20 seeds, want 15 or more", c.bug, c.anomaly, caught)
		}
	}
}

// where returns the operations of a kind that did not fail.
func where(h []history.Op, kind ops.CRDTKind) []history.Op {
	return slices.DeleteFunc(slices.Clone(h), func(o history.Op) bool {
		return o.Input.(ops.CRDT).Kind != kind || o.Outcome == history.Failed || kind.ReadOnly() && o.Outcome != history.OK
	})
}

// fates classifies each item by comparing it with every read.
func fates(h []history.Op) (stable, stale, lost int) {
	for _, w := range where(h, ops.Insert) {
		known, present, absent := ^uint64(0), uint64(0), uint64(0)
		if w.Outcome == history.OK {
			known = w.Returned
		}
		for _, r := range where(h, ops.Members) {
			if slices.Contains(r.Output.(ops.CRDTValue).Items, w.Input.(ops.CRDT).Item) {
				known, present = min(known, r.Returned), max(present, r.Invoked)
			} else {
				absent = max(absent, r.Invoked)
			}
		}
		switch {
		case present > absent && absent > known:
			stable, stale = stable+1, stale+1
		case present > absent:
			stable++
		case absent > known:
			lost++
		}
	}
	return stable, stale, lost
}

func TestSweepSetFullAgreesWithItsDefinition(t *testing.T) {
	from, to := sweep.Seeds(t, 1000, 50_000)
	met := map[checker.Verdict]bool{}
	for seed := from; seed <= to; seed++ {
		h := generate(seed, workload.Sets{}, "lags", 20, false)
		stable, stale, lost := fates(h)
		verdict, detail := checker.Holds, fmt.Sprintf(": %d stable, of which %d stale", stable, stale)
		if lost > 0 {
			verdict, detail = checker.Violated, "lost write: "
		} else if stable == 0 {
			verdict, detail = checker.Unknown, "undecided: "
		}
		if r := worst(t, replicated.SetFull, h); r.Verdict != verdict || !strings.Contains(r.Detail, detail) {
			t.Fatalf("seed %d: %v, %s; want %v, %s", seed, r.Verdict, r.Detail, verdict, detail)
		}
		met[verdict] = true
	}
	// Measured: 81 of 5,000 for the rarest. Fewer than 1 in 10,000 samples fail by chance.
	if len(met) != 3 {
		t.Errorf("only these verdicts occurred: %v", met)
	}
}

// possibleSums tries every choice of the adds that a read may or may not include.
func possibleSums(h []history.Op, read history.Op) []int64 {
	sums := []int64{0}
	for _, w := range where(h, ops.Add) {
		var with []int64
		for _, sum := range sums {
			with = append(with, sum+w.Input.(ops.CRDT).Amount)
		}
		if w.Outcome == history.OK && w.Returned < read.Invoked {
			sums = with
		} else if w.Invoked <= read.Returned {
			sums = append(sums, with...)
		}
	}
	return sums
}

func TestSweepCounterAgreesWithItsDefinition(t *testing.T) {
	from, to := sweep.Seeds(t, 1000, 50_000)
	met := map[bool]bool{}
	for seed := from; seed <= to; seed++ {
		h := generate(seed, workload.Counters{Negative: true}, []string{"drops", "repeats"}[seed%2], 12, false)
		outside := slices.ContainsFunc(where(h, ops.Total), func(r history.Op) bool {
			sums, total := possibleSums(h, r), r.Output.(ops.CRDTValue).Total
			return total < slices.Min(sums) || total > slices.Max(sums)
		})
		if r := worst(t, replicated.Counter, h); (r.Verdict == checker.Violated) != outside {
			t.Fatalf("seed %d: %v, %s; a read is out of bounds: %t", seed, r.Verdict, r.Detail, outside)
		}
		met[outside] = true
	}
	// Measured: 48% of 5,000 are out of bounds. Fewer than 1 in 10,000 samples fail by chance.
	if len(met) != 2 {
		t.Errorf("only these verdicts occurred: %v", met)
	}
}

func BenchmarkCounter(b *testing.B) {
	h := generate(1, workload.Counters{Negative: true}, "", 100_000, true)
	for b.Loop() {
		if results, err := replicated.Counter(h); err != nil || results[0].Verdict != checker.Holds {
			b.Fatal(results, err)
		}
	}
}
