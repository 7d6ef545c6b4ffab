package docexamples_test

import (
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"

	"distsim/checker/replicated"
	"distsim/checker/service"
	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/guest"
	"distsim/sim/history"
	"distsim/sim/history/ops"
	"distsim/sim/history/workload"
	"distsim/sim/simtest"
)

// These examples run the Go blocks of docs/reference/checkers.md.

func Example_setsOfAGenerator() {
	cfg := simtest.Standard()
	cfg.Judge = replicated.SetFull
	forgetful := func(p *sim.Proc) { // every add succeeds, and every read is empty
		for range 20 {
			id := p.NextOp()
			in := workload.Sets{}.Draw(id, func(n int) int { return p.Intn("workload", n) })
			op := p.Invoke(id, in)
			op.OK(ops.CRDTValue{})
		}
	}
	run := simtest.Try(simtest.Config{Audit: sim.Go(func(p *sim.Proc) {
		p.Invoke(p.NextOp(), ops.CRDT{Kind: ops.Members, Key: "k1"}).OK(ops.CRDTValue{})
	})}, 1, func(w *sim.World) { w.AddClient(sim.Go(forgetful)) })
	printVerdict(cfg.Judge(run.World.History()))
	// Output: violated
}

func Example_combinedCheckers() {
	var cfg simtest.Config
	cfg.Judge = simtest.Judges(simtest.Linearizable(spec.KV()), service.ExactlyOnce, service.UniqueIDs)
	printVerdict(cfg.Judge(sequence(ops.NextID{}, 1, ops.NextID{}, 1)))

	cfg.Judge = simtest.Judges(service.Leases, service.ExclusiveFor(2*time.Second), service.OneHolder(10*time.Millisecond))
	try, granted := ops.Lock{Kind: ops.Try, Name: "l1"}, ops.LockResult{Answer: ops.Granted, Token: 1}
	printVerdict(cfg.Judge(sequence(try, granted, try, granted)))
	// Output:
	// violated
	// violated
}

// Outside a guest, Do only calls its function. The tests in sim/simtest/internal/withguests check what it records.
func Example_operationsOfAGuest() {
	const id = "order-1"
	order := func(id string) (bool, error) { fmt.Println("ordered", id); return true, nil }
	chargedOrders := func() ([]string, error) { fmt.Println("listed the charges"); return []string{id}, nil }
	guest.Do(ops.Submit{ID: id}, func() (bool, error) { return order(id) })
	guest.Do(ops.Effects{Of: "charge"}, func() ([]string, error) { return chargedOrders() })
	// Output:
	// ordered order-1
	// listed the charges
}

func Example_porcupineModel() {
	model := porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, output any) (bool, any) {
			next := state.(int) + 1
			return output == history.Unknown || output == next, next
		},
	}
	var cfg simtest.Config
	cfg.Judge = simtest.Porcupine(model, history.Unknown)
	printVerdict(cfg.Judge(sequence("take", 1, "take", 1)))
	// Output: violated
}
