package checker_test

import (
	"testing"

	"github.com/anishathalye/porcupine"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/testdata/generators/histories"
)

// Each search on states that are structs. Run with -cpu 1.
func BenchmarkSearch(b *testing.B) {
	kv := spec.KV()
	bare := checker.Spec[spec.Cell, ops.Op, ops.Result]{Init: kv.Init, Step: kv.Step} // as a user writes one
	model := porcupine.Model{
		Init: func() any { return kv.Init() },
		Step: func(state, in, out any) (bool, any) {
			result, known := out.(ops.Result)
			next, ok := kv.Step(state.(spec.Cell), in.(ops.Op), result, known)
			return ok, next
		},
	}
	long, short := register(10, 1_500, 1, 1), register(5, 300, 0, 1)
	distinct := histories.Recorded(histories.Shape{Clients: 5, Keys: 1, Ops: 300, Kinds: []ops.Kind{ops.Get, ops.Put}}, 1)
	stale := histories.Recorded(histories.Shape{Clients: 5, Keys: 1, Ops: 300, Kinds: []ops.Kind{ops.Get, ops.Put}}, 1)
	histories.MakeStale(stale, 250, 50)
	verdict := func(results []checker.Result, err error) checker.Verdict {
		if err != nil {
			b.Fatal(err)
		}
		return checker.Merge(results).Verdict
	}
	for _, c := range []struct {
		name   string
		want   checker.Verdict
		search func() checker.Verdict
	}{
		{"order", checker.Holds, func() checker.Verdict { return verdict(checker.Linearizable(distinct, kv, 0)) }},
		{"descent", checker.Holds, func() checker.Verdict { return checker.ByDescent(long, kv) }},
		{"bare", checker.Holds, func() checker.Verdict { return verdict(checker.Linearizable(long, bare, 0)) }},
		{"violation", checker.Violated, func() checker.Verdict { return verdict(checker.Linearizable(stale, bare, 0)) }},
		{"porcupine", checker.Holds, func() checker.Verdict { return checker.ByPorcupine(short, bare, 1e7) }},
		{"model", checker.Holds, func() checker.Verdict { return verdict(checker.Porcupine(long, model, 0, history.Unknown)) }},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if got := c.search(); got != c.want {
					b.Fatalf("got %v, want %v", got, c.want)
				}
			}
		})
	}
}
