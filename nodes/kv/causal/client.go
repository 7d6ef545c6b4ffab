package causal

import (
	"cmp"
	"time"

	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const attemptTimeout = 200 * time.Millisecond // for one request

// Client is one user of the store. It talks to its own replica, c1 to n1 and so on, and moves on
// to the next when that one is silent or refuses. Its answers are ops.Result.
type Client struct {
	Ops      int                  // how many operations it draws
	Keys     int                  // among k1 … kKeys; 0: 1
	Mix      kv.Mix               // of gets, puts and deletes; zero: half get, half put
	Think    sim.Dist             // pause before each operation
	Workload *client.List[ops.Op] // instead of drawing; a put without a value writes its name; nil: draw
	Deadline time.Duration        // of one operation: no attempt begins later; 0: 3s

	servers *client.Servers
	seen    Vector // what the replica had applied that answered last
	time    int    // the latest that the client has heard of or used
}

// Node builds the client's Proc, anew for every incarnation; for World.AddClient.
func (c Client) Node() sim.Node { return sim.NewProc(c.run) }

// run is the client's life. Each incarnation has its own copy of the Client.
func (c Client) run(p *sim.Proc) {
	c.servers = client.NewServers(p.Servers(), p.ID().Ordinal()-1)
	w := kv.PlainWorkload{List: c.Workload, Ops: c.Ops, Keys: c.Keys, Mix: c.Mix, Think: c.Think}
	for id, op := range w.Operations(p) {
		c.do(p, id, op)
	}
}

// do asks one operation until it is answered or out of time. For a write it first asks for a time,
// which all attempts share.
func (c *Client) do(p *sim.Proc, id history.ID, op ops.Op) {
	asked, stamp := client.Begin(p, id, op, cmp.Or(c.Deadline, 3*time.Second)), 0
	c.servers.Prefer(p.Via())
	for asked.Next() {
		request := &Request{id, c.seen, stamp, op}
		reply, ok := sim.Call[*Reply](p, c.servers.Target, request, attemptTimeout)
		switch {
		case !ok:
			c.failOver(asked, request, "no answer in time")
		case reply.Refused:
			c.failOver(asked, request, "the replica lacks what the client has seen")
		case reply.Result == nil:
			c.time = 1 + max(c.time, reply.Time)
			stamp = c.time
			asked.Refused("no time left to write")
		default:
			c.seen, c.time = reply.Seen, max(c.time, reply.Time)
			asked.OK(*reply.Result)
		}
	}
}

// failOver turns to the next replica and says what is known of the attempt. Without a time it had no
// effect. A refused write is in doubt, as the replica may have accepted another copy of the request.
func (c *Client) failOver(asked *client.Operation, m *Request, why string) {
	c.servers.Next()
	if m.Time == 0 {
		asked.Refused(why)
	} else {
		asked.InDoubt(why)
	}
}
