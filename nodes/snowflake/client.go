package snowflake

import (
	"cmp"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Client is a user of the generators: it asks for one batch of ids after another and
// records what it heard.
//
//	w.AddClient(snowflake.Client{Ops: 20, Batch: 500}.Node)
type Client struct {
	Ops      int           // how many batches it asks for
	Batch    int           // ids in each; 0: 1
	Think    sim.Dist      // pause before each
	Timeout  time.Duration // of one attempt; 0: 1s
	Deadline time.Duration // of one batch: no attempt begins later; 0: there is one attempt
	pause    time.Duration // before another attempt; 0: 20ms
	Apart    bool          // it asks one generator as long as that answers, instead of the next one each time
	Skip     int           // so many servers before the first generator

	// Workload is a plan's operations; nil: it asks for Ops batches.
	Workload *client.List[ops.NextID]

	servers *client.Servers
}

// Node builds the client's Proc, anew for every incarnation; for World.AddClient.
func (c Client) Node() sim.Node { return sim.NewProc(c.run) }

// run is the client's life. Each incarnation has its own copy of the Client.
func (c Client) run(p *sim.Proc) {
	c.Batch = cmp.Or(c.Batch, 1)
	c.Timeout = cmp.Or(c.Timeout, time.Second)
	c.pause = cmp.Or(c.pause, 20*time.Millisecond)
	c.servers = client.NewServers(p.Servers()[c.Skip:], p.ID().Ordinal())
	w := client.Workload[ops.NextID]{List: c.Workload, Ops: c.Ops, Think: c.Think, Draw: c.next}
	for id, op := range w.Operations(p) {
		c.do(p, id, op.Count)
		if !c.Apart {
			c.servers.Next()
		}
	}
}

// next wants the same each time.
func (c *Client) next(*sim.Proc) ops.NextID { return ops.NextID{Count: c.Batch} }

// do asks for one batch until it has it or is out of time. An attempt that was not answered
// may have given out ids that nobody has heard of.
func (c *Client) do(p *sim.Proc, id history.ID, n int) {
	op := client.Begin(p, id, Ask{n}, c.Deadline-c.pause)
	c.servers.Prefer(p.Via())
	for again := false; op.Next(); again = true {
		if again {
			c.servers.Next()
			p.Sleep(c.pause)
		}
		reply, ok := sim.Call[*Reply](p, c.servers.Target, &Request{n}, c.Timeout)
		switch {
		case ok && reply.Status == Issued:
			op.OK(reply.given())
		case ok:
			op.Refused(reply.Summary())
		}
	}
}
