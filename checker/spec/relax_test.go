package spec

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// fewValued is a seeded history of one key with four values, by invocation.
func fewValued(s histories.Shape, seed uint64) []history.Op {
	s.Keys, s.Letters, s.Kinds = 1, true, []ops.Kind{ops.Get, ops.Get, ops.Put, ops.Put, ops.CAS, ops.CAS, ops.Delete}
	h := histories.Random(s, rand.New(rand.NewPCG(seed, 2)).IntN)
	slices.SortFunc(h, func(a, b history.Op) int { return int(a.Invoked) - int(b.Invoked) })
	return h
}

// refutes tries every window of every projection.
func refutes(t *testing.T, h []history.Op) bool {
	whole, _ := relax(h, sight{kind: missing}, readKV, func(o *history.Op) sight { return sight{present, o.Input.(ops.Op).Expect} })
	for _, r := range whole.projections(0) {
		for from := range r.ops {
			for to := from + 1; to <= len(r.ops); to++ {
				results, err := checker.Linearizable(r.window(from, to), windowSpec, 0)
				if err != nil {
					t.Fatal(err)
				}
				if checker.Merge(results).Verdict == checker.Violated {
					return true
				}
			}
		}
	}
	return false
}

func TestSweepRelaxationsAgreeWithBruteForce(t *testing.T) {
	illegal, refuted := 0, 0
	from, to := 1, testlevel.Pick(t, testlevel.Size(200, 3000), 3000, 30_000) // 57% are refuted, too close to half for a sample
	for seed := uint64(from); seed <= uint64(to); seed++ {
		h := fewValued(histories.Shape{Clients: 1 + int(seed%4), Ops: 8, Doubt: int(seed % 3 * 15), Failed: 5, Lies: 10}, seed)
		legal := histories.Linearizable(h)
		for i := range h { // a refusal that does not say what it saw says less, so a legal history stays legal
			if out, ok := h[i].Output.(ops.Result); legal && seed%5 < 2 && ok && !out.OK && h[i].Input.(ops.Op).Kind == ops.CAS {
				h[i].Output = ops.Refused()
			}
		}
		found := refutes(t, h)
		if found && legal {
			t.Fatalf("seed %d: a legal history is refuted: %v", seed, h)
		}
		if !legal {
			illegal++
		}
		if found {
			refuted++
		}
	}
	// The rest have an answer that is wrong in every state, or tell "" from an absent key.
	if t.Logf("%d of %d are refuted", refuted, illegal); illegal < (to-from)/6 || refuted < illegal/2 {
		t.Errorf("%d of %d illegal histories are refuted, want many illegal ones, and half of those refuted", refuted, illegal)
	}
}

func TestRefuteSparesBusyLegalHistories(t *testing.T) {
	for seed := range uint64(20) {
		h := fewValued(histories.Shape{Clients: 3 + int(seed), Ops: 200, Doubt: int(seed % 3 * 5)}, seed)
		if ids := KV().Refute(h, 20*seed, 20_000); ids != nil {
			t.Errorf("seed %d: %v are said to contradict each other", seed, ids)
		}
	}
}

// inserted puts the operations of one more client into a history, after a share of it. Without an Output one times out.
func inserted(h []history.Op, percent int, extra [][2]any) []history.Op {
	const gap = 100
	at := gap * uint64(2*len(h)*percent/100)
	for i := range h {
		h[i].Invoked, h[i].Returned = gap*h[i].Invoked, gap*h[i].Returned
	}
	for i, o := range extra {
		if at += 2; o[1] == nil {
			h = append(h, histories.Doubt(99, i+1, at, o[0]))
		} else {
			h = append(h, histories.Done(99, i+1, at, at+1, o[0], o[1]))
			h[len(h)-1].Process = -1
		}
	}
	return h
}

func TestContradictionsInBusyHistoriesAreFound(t *testing.T) {
	testlevel.Costly(t)
	put, get, cas, ok, saw := histories.Put, histories.Get(), histories.CAS, histories.Ok(), histories.Saw
	for name, extra := range map[string][][2]any{
		"a value comes back": {{put("7"), nil}, {get, saw("7")}, {put("8"), ok}, {get, saw("7")}},
		"twice":              {{put("7"), nil}, {put("7"), nil}, {get, saw("7")}, {put("a"), ok}, {get, saw("7")}, {put("a"), ok}, {get, saw("7")}},
		"two swaps":          {{put("7"), nil}, {cas("7", "8"), ok}, {cas("7", "9"), ok}},
		"a swap in doubt":    {{put("7"), ok}, {put("8"), ok}, {cas("7", "9"), nil}, {get, saw("9")}},
		"a chain in doubt":   {{put("7"), nil}, {cas("7", "8"), nil}, {get, saw("8")}, {put("a"), ok}, {get, saw("7")}},
		"a silent refusal":   {{put("7"), nil}, {get, saw("7")}, {cas("7", "8"), ops.Refused()}, {get, saw("7")}},
	} {
		for _, shape := range []histories.Shape{{Clients: 5, Ops: 300, Doubt: 10}, {Clients: 30, Ops: 300}} {
			for _, percent := range []int{60, 101} {
				t.Run(fmt.Sprintf("%s, %d clients, at %d%%", name, shape.Clients, percent), func(t *testing.T) {
					results, err := checker.Linearizable(inserted(fewValued(shape, 1), percent, extra), KV(), 0)
					if r := checker.Merge(results); err != nil || r.Verdict != checker.Violated || !strings.Contains(r.Detail, fmt.Sprint("c99#", len(extra))) || len(r.Ops) > 8 {
						t.Errorf("got %v, %v: %s; want a violation that names the last operation and few others", err, r.Verdict, r.Detail)
					}
				})
			}
		}
	}
}
