package journal

import (
	"cmp"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const operationDeadline = 3 * time.Second // no attempt of an operation begins later

const attemptTimeout = 100 * time.Millisecond // for one request

// Client appends records and reads them all, and records what it heard.
type Client struct {
	Ops   int      // how many operations it draws
	Reads int      // of ten; the others append
	think sim.Dist // pause before each

	// Workload is a plan's operations, ops.LogAppend and ops.LogRead, instead of drawing;
	// nil: draw. A record that is left out is the operation's name.
	Workload *client.List[ops.Operation]
}

// Node builds the client's Proc, anew for every incarnation; for World.AddClient.
func (c Client) Node() sim.Node { return sim.NewProc(c.run) }

func (c Client) run(p *sim.Proc) {
	w := client.Workload[ops.Operation]{List: c.Workload, Ops: c.Ops, Think: c.think, Draw: c.draw}
	for id, op := range w.Operations(p) {
		c.do(p, id, op)
	}
}

func (c Client) draw(p *sim.Proc) ops.Operation {
	if p.Intn("read", 10) < c.Reads {
		return ops.LogRead{}
	}
	return ops.LogAppend{}
}

func (c Client) do(p *sim.Proc, id history.ID, op ops.Operation) {
	var request sim.Message = &Read{}
	if a, ok := op.(ops.LogAppend); ok {
		a.Record = cmp.Or(a.Record, id.String())
		op, request = a, &Append{p.Process(), id.N, a.Record}
	}
	asked := client.Begin(p, id, op, operationDeadline)
	for asked.Next() {
		if r, ok := sim.Call[*Result](p, sim.Server(1), request, attemptTimeout); ok {
			asked.OK(*r)
		}
	}
}
