package spec_test

import (
	"testing"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/internal/dev/sweep"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// A write that timed out and that no read returns can still be why a swap was refused.
func TestRefusedSwapCanDependOnAnUnseenWrite(t *testing.T) {
	ok := regRes{OK: true}
	h := []history.Op{
		answer(1, 1, 1, 2, write(1), ok),
		answer(1, 2, 5, 6, regOp{Access: spec.Differ, Expect: 1, Value: 3}, ok),
		histories.Doubt(2, 1, 3, write(2)),
	}
	for n, want := range map[int]checker.Verdict{2: checker.Violated, 3: checker.Holds} {
		results, err := checker.Linearizable(h[:n], spec.Register(0), 0)
		if r := checker.Merge(results); err != nil || r.Verdict != want {
			t.Errorf("%d operations: %v, want %v: %s %v", n, r.Verdict, want, r.Detail, err)
		}
	}
}

// Recorded histories have refusals that do not say what they found, and take "" for an absent key.
func TestSweepMattersChangesNoVerdictOnRecordedHistories(t *testing.T) {
	narrowed := spec.KV()
	step := narrowed.Step
	narrowed.Order, narrowed.Culprit, narrowed.Explain = nil, nil, nil
	narrowed.Step = func(c spec.Cell, in ops.Op, out ops.Result, known bool) (spec.Cell, bool) {
		next, ok := step(c, in, out, known)
		next.Found = next.Text != ""
		return next, ok
	}
	plain := narrowed
	plain.Matters = nil
	kinds := []ops.Kind{ops.Get, ops.Put, ops.CAS, ops.Put, ops.Append}
	from, to := sweep.Seeds(t, 2_000, 300_000)
	for seed := from; seed <= to; seed++ {
		h := seeded(histories.Shape{Clients: 2, Keys: 1, Ops: 8, Doubt: 30, Lies: 5, Letters: true, Kinds: kinds[:4+seed%2]}, uint64(seed))
		for i := range h {
			if out, ok := h[i].Output.(ops.Result); ok && !out.OK && h[i].Input.(ops.Op).Kind == ops.CAS {
				h[i].Output = ops.Refused()
			} else if out == histories.Saw("") {
				h[i].Output = histories.Nil()
			}
		}
		if got, want := verdict(t, h, narrowed), verdict(t, h, plain); got != want {
			t.Fatalf("seed %d: %v, without Matters %v: %v", seed, got, want, h)
		}
	}
}
