package levels

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"distsim/checker"
	"distsim/internal/dev/sweep"
	"distsim/internal/dev/testlevel"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// weak is a random history of a store that may answer with anything that was written, mostly with
// what is new.
func weak(seed uint64, clients, n int, kinds ...ops.Kind) (h []history.Op) {
	draw := rand.New(rand.NewPCG(seed, 5)).IntN
	type open struct{ op, until int }
	busy, count := make([]open, clients), make([]int, clients)
	written := map[string][]ops.Result{}
	for at := uint64(1); len(h) < n || at < 1000; at++ {
		c := draw(clients)
		if b := &busy[c]; b.until > 0 {
			o := &h[b.op]
			b.until = 0
			in := o.Input.(ops.Op)
			switch {
			case draw(12) == 0:
				continue // never answered
			case in.Kind == ops.Get:
				out := ops.Result{}
				if list := written[in.Key]; len(list) > 0 && draw(8) > 0 {
					out = list[draw(len(list))]
				}
				o.Output = out
			default:
				o.Output = ops.Result{OK: true}
			}
			o.Outcome, o.Returned = history.OK, at
			continue
		}
		if len(h) == n {
			continue
		}
		count[c]++
		in := ops.Op{Kind: kinds[draw(len(kinds))], Key: []string{"x", "y"}[draw(2)]}
		id := history.ID{Client: c + 1, N: count[c]}
		if in.Kind == ops.Put {
			in.Value = id.String()
			written[in.Key] = append(written[in.Key], ops.Result{Value: in.Value, Found: true})
		} else if in.Kind == ops.Delete {
			written[in.Key] = append(written[in.Key], ops.Result{})
		}
		h = append(h, history.Op{ID: id, Process: 100*count[c] + c, Input: in, Outcome: history.Unknown, Invoked: at})
		busy[c] = open{len(h) - 1, 1}
	}
	return h
}

func verdictOf(t *testing.T, h []history.Op, l Level) checker.Result {
	t.Helper()
	results, err := Judge(h, Options{Levels: []Level{l}})
	if err != nil {
		t.Fatal(err)
	}
	return results[0]
}

// Causal and sequential consistency are as their definitions say. With deletes a get may have seen
// one of several, so that what is causal is decided on the careful side.
func TestSweepAgreesWithDefinitions(t *testing.T) {
	from, to := sweep.Seeds(t, 1_500, 300_000)
	count := map[string]int{}
	for seed := from; seed <= to; seed++ {
		kinds := []ops.Kind{ops.Get, ops.Put, ops.Get}
		if seed%2 == 0 {
			kinds = append(kinds, ops.Delete)
		}
		h := weak(uint64(seed), 2+seed%2, 7+seed%3, kinds...)
		for l, definition := range map[Level]func([]history.Op) bool{Causal: isCausal, Sequential: isSequential} {
			r, want := verdictOf(t, h, l), checker.Violated
			if definition(h) {
				want = checker.Holds
			}
			count[fmt.Sprint(l, " ", want)]++
			if r.Verdict != want && (l != Causal || seed%2 == 1 || r.Verdict == checker.Violated) {
				t.Fatalf("seed %d: %v: %v, by definition %v: %s\n%v", seed, l, r.Verdict, want, r.Detail, h)
			}
			if r.Verdict != want {
				count["excused"]++
			}
		}
	}
	t.Logf("%v", count)
	// Measured: 13% of 30,000 for the rarest verdict, and 0.1% excused. Fewer than 1 in 10,000 samples fail by chance.
	n := to - from + 1
	for _, l := range []Level{Causal, Sequential} {
		for _, v := range []checker.Verdict{checker.Holds, checker.Violated} {
			if count[fmt.Sprint(l, " ", v)] < n/10 {
				t.Errorf("of %d histories only %d are %v %v", n, count[fmt.Sprint(l, " ", v)], l, v)
			}
		}
	}
	if count["excused"] > n/50 {
		t.Errorf("%d of %d histories pass as causal although no choice of what gets saw is", count["excused"], n)
	}
}

// The session guarantees are as their definitions say, and part of causal consistency, which is part
// of sequential consistency.
func TestSweepSessionGuaranteesAgreeWithDefinitions(t *testing.T) {
	from, to := sweep.Few(t, testlevel.Size(800, 2_500), 500_000, 20_000)
	broken := map[string]int{}
	for seed := from; seed <= to; seed++ {
		h := weak(uint64(seed), 2+seed%3, 9+seed%4, ops.Get, ops.Put, ops.Get)
		results, err := Judge(h, Options{Levels: All()[:Linearizable]})
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range results[:Causal] {
			l, _ := Parse(r.Property)
			if held := r.Verdict == checker.Holds; held != keeps(h, l) {
				t.Fatalf("seed %d: %v: %v, by definition %v: %s\n%v", seed, l, r.Verdict, !held, r.Detail, h)
			}
			if r.Verdict == checker.Violated {
				broken[r.Property]++
				if results[Causal].Verdict != checker.Violated {
					t.Fatalf("seed %d: causal, but not %v: %s\n%v", seed, l, r.Detail, h)
				}
			}
		}
		if results[Causal].Verdict == checker.Violated {
			broken["causal"]++
			if results[Sequential].Verdict != checker.Violated {
				t.Fatalf("seed %d: sequential, but not causal: %v", seed, h)
			}
		}
	}
	t.Logf("%v", broken)
	for _, l := range All()[:Sequential] {
		// Measured: 1% of 50,000 for the rarest. Fewer than 1 in 10,000 samples fail by chance.
		if broken[l.String()] < (to-from)/200 {
			t.Errorf("of %d histories only %d break %v", to-from+1, broken[l.String()], l)
		}
	}
}
