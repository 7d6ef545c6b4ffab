package spec_test

import (
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/sweep"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
	"distsim/testdata/generators/histories"
)

func checkRegisters(t *testing.T, initial string, h []history.Op) checker.Result {
	t.Helper()
	results, err := checker.Linearizable(h, spec.MultiRegister(initial), 0)
	if err != nil {
		t.Fatal(err)
	}
	return checker.Merge(results)
}

func TestMultiRegister(t *testing.T) {
	write := ops.Txn{Steps: []ops.Step{{Kind: ops.StepWrite, Key: "x", Value: "1"}, {Kind: ops.StepWrite, Key: "y", Value: "1"}}}
	read := ops.Txn{Steps: []ops.Step{{Kind: ops.StepRead, Key: "x"}, {Kind: ops.StepRead, Key: "y"}}}
	reads := func(n int, values ...string) history.Op {
		var out ops.TxnResult
		for i, v := range values {
			out.Reads = append(out.Reads, ops.TxnRead{Key: "xyz"[i : i+1], Value: v})
		}
		return histories.Done(2, n, uint64(10*n), uint64(10*n+1), read, out)
	}
	done, doubt := histories.Done(1, 1, 1, 2, write, ops.TxnResult{}), histories.Doubt(1, 1, 1, write)
	for _, c := range []struct {
		name, initial string
		h             []history.Op
		want          checker.Verdict
	}{
		{"nil at first", "", []history.Op{reads(1, "", "")}, checker.Holds},
		{"nil is not the initial value", "0", []history.Op{reads(1, "", "")}, checker.Violated},
		{"stale", "0", []history.Op{done, reads(1, "0", "0")}, checker.Violated},
		{"unknown, and applied late", "0", []history.Op{doubt, reads(1, "0", "0"), reads(2, "1", "1")}, checker.Holds},
		{"unknown, and applied in part", "0", []history.Op{doubt, reads(1, "1", "0")}, checker.Violated},
		{"failed", "0", []history.Op{histories.Refused(1, 1, 1, 2, write), reads(1, "1", "1")}, checker.Violated},
		{"too few reads", "0", []history.Op{reads(1, "0")}, checker.Violated},
		{"too many reads", "0", []history.Op{reads(1, "0", "0", "0")}, checker.Violated},
	} {
		if r := checkRegisters(t, c.initial, c.h); r.Verdict != c.want {
			t.Errorf("%s: %v, want %v: %s", c.name, r.Verdict, c.want, r.Detail)
		}
	}
	appends := histories.Doubt(1, 1, 1, ops.Txn{Steps: []ops.Step{{Kind: ops.StepAppend, Key: "x", Value: "1"}}})
	if _, err := checker.Linearizable([]history.Op{appends}, spec.MultiRegister(""), 0); err == nil || !strings.Contains(err.Error(), "checker/txn") {
		t.Errorf("an append: got %v, want an error that names checker/txn", err)
	}
}

// runOnRegisters executes a transaction on registers that start as 0.
func runOnRegisters(state map[string]string, in ops.Txn) (out ops.TxnResult) {
	for _, s := range in.Steps {
		if s.Kind == ops.StepWrite {
			state[s.Key] = s.Value
		} else {
			out.Reads = append(out.Reads, ops.TxnRead{Key: s.Key, Value: state[s.Key]})
		}
	}
	return out
}

func twoRegisters() map[string]string { return map[string]string{"k1": "0", "k2": "0"} }

// registerHistory has n transactions that write 0, 1 or 2. The mutant discards the writes of one in three.
func registerHistory(seed, n int, mutant bool) []history.Op {
	rng, state := rand.New(rand.NewPCG(uint64(seed), 0)), twoRegisters()
	draw := func(id history.ID) any {
		in := workload.Txns{Keys: 2, OpsPerKey: 2 * n, Registers: true}.Draw(id, rng.IntN)
		for i, s := range in.Steps {
			if s.Kind == ops.StepWrite {
				in.Steps[i].Value = strconv.Itoa(rng.IntN(3))
			}
		}
		return in
	}
	return histories.Interleave(rng, 3, n, draw, func(o history.Op) any {
		if mutant && rng.IntN(3) == 0 {
			return runOnRegisters(maps.Clone(state), o.Input.(ops.Txn))
		}
		return runOnRegisters(state, o.Input.(ops.Txn))
	})
}

// someOrderOfTxns tries every order of the transactions, with every choice of those of unknown outcome.
func someOrderOfTxns(state map[string]string, rest []history.Op) bool {
	if !slices.ContainsFunc(rest, func(o history.Op) bool { return o.Outcome == history.OK }) {
		return true
	}
	for i, o := range rest {
		if o.Outcome == history.Failed || slices.ContainsFunc(rest, func(p history.Op) bool { return p.Outcome == history.OK && p.Returned < o.Invoked }) {
			continue
		}
		next := maps.Clone(state)
		out := runOnRegisters(next, o.Input.(ops.Txn))
		if (o.Outcome == history.Unknown || reflect.DeepEqual(out, o.Output)) && someOrderOfTxns(next, slices.Concat(rest[:i], rest[i+1:])) {
			return true
		}
	}
	return false
}

func TestSweepMultiRegisterAgreesWithBruteForce(t *testing.T) {
	from, to := sweep.Seeds(t, 500, 30_000)
	caught := 0
	for seed := from; seed <= to; seed++ {
		if r := checkRegisters(t, "0", registerHistory(seed, 40, false)); r.Verdict != checker.Holds {
			t.Fatalf("seed %d, correct store: %s", seed, r.Detail)
		}
		h, want := registerHistory(seed, 8, true), checker.Holds
		if !someOrderOfTxns(twoRegisters(), h) {
			want, caught = checker.Violated, caught+1
		}
		if r := checkRegisters(t, "0", h); r.Verdict != want {
			t.Fatalf("seed %d, mutant: %v, want %v: %s", seed, r.Verdict, want, r.Detail)
		}
	}
	// Measured: 21% of 3,000. Fewer than 1 in 10,000 samples fail by chance.
	if caught == 0 {
		t.Error("the mutant was never caught")
	}
}
