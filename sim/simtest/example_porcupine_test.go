package simtest_test

import (
	"fmt"
	"time"

	"github.com/anishathalye/porcupine"

	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// dispenser hands out the numbers 1, 2, 3 and so on, but starts over after a crash.
type dispenser struct{ last int }

func (d *dispenser) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m == "take" {
		d.last++
		env.Reply(env.ReplyTo(), d.last)
	}
}

func takeNumbers(p *sim.Proc) {
	for range 3 {
		op := p.Invoke(p.NextOp(), "take")
		if n, ok := sim.Call[int](p, sim.Server(1), "take", 50*time.Millisecond); ok {
			op.OK(n)
		} else {
			op.Unknown("timeout")
		}
		p.Sleep(time.Second)
	}
}

func ExamplePorcupine() {
	model := porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, output any) (bool, any) {
			next := state.(int) + 1
			return output == nil || output == next, next // nil: the outcome is unknown
		},
		DescribeOperation: func(_, output any) string { return fmt.Sprint("take() -> no. ", output) },
	}
	crash := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(500 * time.Millisecond), For: time.Second}
	cfg := simtest.Config{Script: []faults.Entry{crash}, Judge: simtest.Porcupine(model)}
	outcome := simtest.Try(cfg, 1, func(w *sim.World) {
		w.AddServer(func() sim.Node { return &dispenser{} })
		w.AddClient(sim.Go(takeNumbers))
	})
	fmt.Println(outcome.Findings[0].Property, outcome.Findings[0].Verdict)
	for _, op := range outcome.Findings[0].Ops {
		fmt.Println(op)
	}
	// Output:
	// linearizable violated
	// c1#3 take() -> no. 1
	// c1#1 take() -> no. 1
}
