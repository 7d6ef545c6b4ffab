package checker_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// storeStep is the usual model of one key, without a case for unknown outcomes.
func storeStep(state, in, out any) (bool, any) {
	switch op := in.(ops.Op); op.Kind {
	case ops.Put:
		return true, op.Value
	case ops.Append:
		return true, state.(string) + op.Value
	}
	return out.(ops.Result).Value == state, state
}

func fromEmpty(step func(state, in, out any) (bool, any)) porcupine.Model {
	return porcupine.Model{Init: func() any { return "" }, Step: step}
}

// A storeBug changes the value of a store, given the last one that was written.
type storeBug func(value, written string) string

var storeBugs = []storeBug{
	func(_, _ string) string { return "" },
	func(value, written string) string { return value + written },
	func(value, written string) string { return strings.TrimSuffix(value, written) },
	func(value, written string) string { return written + strings.TrimSuffix(value, written) },
}

// storeHistory has n operations that overlap. Half of them time out, and half of those take effect.
// The bug, if any, acts once, after two thirds.
func storeHistory(random *rand.Rand, n, values int, bug storeBug) (h []history.Op) {
	store, written := map[string]string{}, ""
	for i := range n {
		op := ops.Op{Key: "k", Kind: ops.Get}
		if kind := random.IntN(12); kind < 7 {
			op.Kind, op.Value = ops.Append, fmt.Sprint(i%values, ";")
			if kind == 0 {
				op.Kind = ops.Put
			}
		}
		if bug != nil && i == 2*n/3 {
			value := bug(store["k"], written)
			store = map[string]string{}
			if value != "" {
				store["k"] = value
			}
		}
		next, out := histories.Execute(store, op)
		from, to := uint64((i+3-random.IntN(3))*1000+i), uint64((i+3+random.IntN(2))*1000+500+i)
		o, fate := histories.Done(i+1, 1, from, to, op, out), random.IntN(4)
		if fate < 2 {
			o = histories.Doubt(i+1, 1, from, op)
		}
		if fate > 0 && op.Kind != ops.Get {
			store, written = next, op.Value
		}
		h = append(h, o)
	}
	slices.SortFunc(h, func(a, b history.Op) int { return int(a.Invoked) - int(b.Invoked) })
	return h
}

func mustCheck(t *testing.T, h []history.Op, m porcupine.Model, budget checker.Budget, unknown ...any) checker.Result {
	t.Helper()
	results, err := checker.Porcupine(h, m, budget, unknown...)
	if err != nil {
		t.Fatalf("%v: %v", h, err)
	}
	return checker.Merge(results)
}

func TestGuidedSearchAgreesWithBruteForce(t *testing.T) {
	random, wrong := rand.New(rand.NewPCG(1, 2)), 0
	for i := range 600 {
		h := storeHistory(random, 9, 2+i%7, storeBugs[i%len(storeBugs)])
		legal := histories.Linearizable(h)
		if holds, exhausted := checker.ByGuidance(h, fromEmpty(storeStep), ops.Result{}); holds != legal || exhausted == legal {
			t.Fatalf("%v: holds: %t, exhausted: %t; by brute force it is legal: %t", h, holds, exhausted, legal)
		}
		if r := mustCheck(t, h, fromEmpty(storeStep), 0, ops.Result{}); (r.Verdict == checker.Holds) != legal || doubtOf(r) != "" {
			t.Fatalf("%v: got %+v; by brute force it is legal: %t", h, r, legal)
		}
		if refuted := spec.KV().Refute(h, 0, 0); legal && refuted != nil || !legal && refuted == nil && strings.Contains(fmt.Sprint(h), "append") {
			t.Fatalf("%v: spec.KV refutes %v; by brute force it is legal: %t", h, refuted, legal)
		}
		if !legal {
			wrong++
		}
	}
	if wrong < 60 {
		t.Errorf("only %d histories are wrong", wrong)
	}
}

// The budget is small, so that many wrong histories stay undecided.
func TestNoBugOfAStoreHidesAmongTheUndecided(t *testing.T) {
	testlevel.Costly(t)
	random := rand.New(rand.NewPCG(3, 4))
	for i, bug := range append([]storeBug{nil}, storeBugs...) {
		undecided := 0
		for range 30 {
			h := storeHistory(random, 50, 50, bug)
			want, got := checker.Decide(h, spec.KV()), mustCheck(t, h, fromEmpty(storeStep), 8000, ops.Result{})
			if got.Evidence.Suspect && doubtOf(got) != "" && strings.Contains(got.Detail, "no order so far explains is c") {
				got.Verdict = checker.Violated
				undecided++
			}
			if got.Verdict != want || want == checker.Unknown {
				t.Fatalf("bug %d: got %s; want %v", i, got.Detail, want)
			}
		}
		if (undecided == 0) != (bug == nil) {
			t.Errorf("bug %d: %d histories are undecided", i, undecided)
		}
	}
}

// The outputs of this model do not show its state, so the guided search fails on a correct history.
func TestFailedGuidanceProvesNothing(t *testing.T) {
	reversed := fromEmpty(func(s, in, out any) (bool, any) {
		if in == "get" {
			return out == s, s
		}
		return true, in.(string) + s.(string)
	})
	h := inTurn("a", history.Unknown, "b", history.Unknown, "get", "ba")
	if holds, _ := checker.ByGuidance(h, reversed, ""); holds {
		t.Error("the guided search has found an order")
	}
	if r := mustCheck(t, h, reversed, 0, ""); r.Verdict != checker.Holds || doubtOf(r) != "" {
		t.Errorf("got %s with the doubt %q, want a legal order", r.Detail, doubtOf(r))
	}
}

func TestNondeterministicModelAgreesWithPorcupine(t *testing.T) {
	random, legal := rand.New(rand.NewPCG(5, 6)), 0
	for range 500 {
		var table [4][3][2][]any // by state, input and output
		for range 30 {
			next := &table[random.IntN(4)][random.IntN(3)][random.IntN(2)]
			*next = append(*next, random.IntN(4))
		}
		model := (&porcupine.NondeterministicModel{
			Init: func() []any { return []any{0} },
			Step: func(s, in, out any) []any {
				row := table[s.(int)][in.(int)]
				if out == nil {
					return slices.Concat(row[0], row[1], []any{s})
				}
				return row[out.(int)]
			},
		}).ToModel()
		var pairs []any
		for range 8 {
			pairs = append(pairs, random.IntN(3), []any{0, 1, history.Unknown}[random.IntN(3)])
		}
		h, want := inTurn(pairs...), checker.Violated
		if porcupine.CheckOperations(model, checker.ToPorcupine(h)) {
			want = checker.Holds
			legal++
		}
		if got := mustCheck(t, h, model, 0).Verdict; got != want {
			t.Fatalf("%v with %v: got %v, want %v", h, table, got, want)
		}
	}
	if legal < 50 || legal > 450 {
		t.Errorf("%d of 500 histories are legal, want a mix", legal)
	}
}

func TestUnknownWritesOfANondeterministicModelAreCheap(t *testing.T) {
	model := porcupine.NondeterministicModel{
		Init: func() []any { return []any{0} },
		Step: func(s, in, out any) []any {
			if in != "read" {
				return []any{s, in}
			}
			return slices.DeleteFunc([]any{s}, func(s any) bool { return s != out })
		},
	}
	var pairs []any
	for i := range 30 {
		pairs = append(pairs, i+1, history.Unknown)
	}
	if r := mustCheck(t, inTurn(append(pairs, "read", -1)...), model.ToModel(), 4000); r.Verdict != checker.Violated {
		t.Error(r.Detail)
	}
}

// Without a Hash, comparisons are most of the work.
func TestWorkCountsEveryCallOfTheModel(t *testing.T) {
	const budget = 20_000
	var steps, comparisons int64
	model := fromEmpty(func(s, in, out any) (bool, any) {
		steps++
		return storeStep(s, in, out)
	})
	model.Equal = func(a, b any) bool {
		comparisons++
		return a == b
	}
	random := rand.New(rand.NewPCG(7, 8))
	for n := 20; n < 50; n += 3 {
		steps, comparisons = 0, 0
		h := storeHistory(random, n, n, storeBugs[1])
		work := mustCheck(t, h, model, budget, ops.Result{}).Evidence.Work
		if steps > 2*work || comparisons > 16*work || work > 50*budget {
			t.Errorf("%d operations: work %d for %d steps and %d comparisons", n, work, steps, comparisons)
		}
		if again := mustCheck(t, h, model, budget, ops.Result{}).Evidence.Work; again != work {
			t.Errorf("%d operations: work %d, and then %d", n, work, again)
		}
	}
}
