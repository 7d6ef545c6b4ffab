package twopc

import (
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

var accounts = []string{"a1", "a2", "a3", "a4", "a5", "a6"}

func TestTwoPhaseCommit(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.Bank(accounts, Initial))
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(NewCoordinator)
		w.AddServer(NewShard)
		w.AddServer(NewShard)
		for range 3 {
			w.AddClient(sim.Go(client))
		}
	})
}

func client(p *sim.Proc) {
	for range 25 {
		id := p.NextOp()
		p.Sleep(p.Duration("pause", sim.Uniform(0, 80*time.Millisecond)))
		var legs []ops.Leg
		if p.Chance("audit", 200_000) {
			for _, a := range accounts {
				legs = append(legs, ops.Leg{Account: a})
			}
		} else {
			from, amount := p.Intn("from", len(accounts)), int64(1+p.Intn("amount", 100))
			to := (from + 1 + p.Intn("to", len(accounts)-1)) % len(accounts)
			legs = []ops.Leg{{Account: accounts[from], Amount: -amount}, {Account: accounts[to], Amount: amount}}
		}
		op := p.Invoke(id, ops.Transaction{Legs: legs})
		var r Response
		for ok := false; !ok; {
			r, ok = sim.Call[Response](p, coordinator, Request{id, legs}, 200*time.Millisecond)
		}
		if r.Balances == nil {
			op.Failed("aborted")
		} else {
			op.OK(ops.Settlement{Balances: r.Balances})
		}
	}
}
