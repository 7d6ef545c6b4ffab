package caspaxos

import (
	"fmt"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func TestCASPaxos(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.KV())
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		for range 3 {
			w.AddServer(New)
			w.AddClient(sim.Go(client))
		}
	})
}

func client(p *sim.Proc) {
	kinds := []ops.Kind{ops.Get, ops.Get, ops.Put, ops.Append, ops.Append}
	for range 25 {
		id := p.NextOp()
		p.Sleep(p.Duration("pause", sim.Uniform(0, 60*time.Millisecond)))
		in := ops.Op{Kind: kinds[p.Intn("kind", len(kinds))], Key: fmt.Sprint("k", p.Intn("key", 2))}
		if in.Kind != ops.Get {
			in.Value = id.String()
		}
		op := p.Invoke(id, in)
		r, _ := sim.Call[Response](p, sim.Server(1+p.Intn("server", 3)), Request{id.N, in}, 400*time.Millisecond)
		switch {
		case r.Done:
			op.OK(r.Result)
		case r.Refused:
			op.Failed("refused")
		default:
			op.Unknown("no decision")
		}
	}
}
