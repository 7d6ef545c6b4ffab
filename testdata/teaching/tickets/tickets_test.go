package tickets

import (
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

func TestTickets(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Judge = service.UniqueIDs
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return &server{} })
		w.AddClient(sim.Go(visitor))
		w.AddClient(sim.Go(visitor))
	})
}

func visitor(p *sim.Proc) {
	for range 10 {
		op := p.Invoke(p.NextOp(), ops.NextID{})
		if ticket, ok := sim.Call[Ticket](p, sim.Server(1), Take{}, 50*time.Millisecond); ok {
			op.OK(ticket.Number)
		} else {
			op.Unknown("no answer")
		}
		p.Sleep(p.Duration("pause", sim.Uniform(0, 20*time.Millisecond)))
	}
}
