package spec_test

import (
	"slices"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// long are shapes of histories whose violations need several answers to show.
var long = []histories.Shape{
	{Clients: 5, Keys: 1, Ops: 60, Doubt: 10, Lies: 3},
	{Clients: 8, Keys: 1, Ops: 60, Doubt: 10, Lies: 3, Kinds: []ops.Kind{ops.Put, ops.Get, ops.CAS}},
	{Clients: 4, Keys: 1, Ops: 60, Doubt: 25, Lies: 3, Kinds: []ops.Kind{ops.Delete, ops.Get, ops.Append, ops.Put}},
}

// The culprit found at once is the one that judging one prefix after the other finds.
func TestCulpritCompletesTheShortestPrefix(t *testing.T) {
	named := map[string]int{}
	for seed := range testlevel.Size[uint64](150, 1500) {
		h := seeded(long[seed%3], seed)
		slow := spec.KV()
		slow.Culprit = nil
		got, want := judged(t, h, spec.KV(), 0), judged(t, h, slow, 0)
		if got.Detail != want.Detail || names(got.Ops) != names(want.Ops) {
			t.Fatalf("seed %d: %s\nwant %s", seed, got.Detail, want.Detail)
		}
		named[got.Anomaly]++
	}
	if len(named) < testlevel.Size(3, 10) {
		t.Errorf("only these anomalies: %v", named)
	}
}

// Where no rule explains a violation, the answers named are a proof: a search finds no order even
// if all others but deletes are in doubt, and finds one if any of them is too.
func TestSweepNamedAnswersExcludeEachOther(t *testing.T) {
	from, to := 1, testlevel.Pick(t, 500, 10_000, 100_000) // fixed, since two long explanations would fail a sample
	sizes, checks, undecided := map[int]int{}, 0, 0
	for seed := from; seed <= to; seed++ {
		h := seeded(long[seed%3], uint64(seed))
		r := judged(t, h, spec.KV(), 0)
		if r.Anomaly != "unexplainable answer" {
			continue
		}
		sizes[len(r.Ops)]++
		for spared := -1; spared < len(r.Ops); spared++ {
			named := slices.Clone(r.Ops)
			want := checker.Violated
			if spared >= 0 {
				named, want = slices.Delete(named, spared, spared+1), checker.Holds
			}
			checks++
			switch got := judged(t, asKnown(h, r.Ops[0].Returned, named), searched(), 100_000); {
			case got.Verdict == checker.Unknown:
				undecided++
			case got.Verdict != want:
				t.Fatalf("seed %d: %s\nwith %v of it: %v", seed, r.Detail, named, got.Verdict)
			}
		}
	}
	total, many := 0, 0
	for size, n := range sizes {
		total += n
		if size > 6 { // one more for each time that the key was absent again
			many += n
		}
	}
	t.Logf("%d explanations by number of answers: %v; %d of %d verdicts undecided", total, sizes, undecided, checks)
	if total < (to-from)/40 || many > total/200 || undecided > checks/8 {
		t.Errorf("of %d explanations %d name more than 6 answers; %d of %d verdicts undecided", total, many, undecided, checks)
	}
}

// searched is a map that is judged by a search alone.
func searched() kvSpec {
	s := spec.KV()
	s.Order, s.Explain = nil, nil
	return s
}

// asKnown is a history as it was known at a moment, if only some answers and the deletes are.
func asKnown(h []history.Op, until uint64, known []history.Op) (view []history.Op) {
	for _, o := range h {
		named := slices.ContainsFunc(known, func(k history.Op) bool { return k.ID == o.ID })
		if o.Invoked > until || o.Outcome == history.Failed {
			continue
		}
		if o.Returned > until || !named && o.Input.(ops.Op).Kind != ops.Delete {
			o.Outcome, o.Output, o.Returned = history.Unknown, nil, 0
		}
		o.Process = len(view) + 1 // as an unanswered operation is the last of its process
		view = append(view, o)
	}
	return view
}

func judged(t *testing.T, h []history.Op, s kvSpec, budget checker.Budget) checker.Result {
	t.Helper()
	results, err := checker.Linearizable(h, s, budget)
	if err != nil {
		t.Fatal(err)
	}
	return checker.Merge(results)
}
