package sequential

import (
	"cmp"
	"time"

	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const attemptTimeout = 200 * time.Millisecond // for one request

// Client is one user of the store. It talks to its own replica, c1 to n1 and so on, and moves on
// to the next when that one is silent or refuses. Its answers are ops.Versions to a get and
// ops.Result to a write.
type Client struct {
	Ops      int                  // how many operations it draws
	Keys     int                  // among k1 … kKeys; 0: 1
	Mix      kv.Mix               // of gets, puts and deletes; zero: half get, half put
	Think    sim.Dist             // pause before each operation
	Workload *client.List[ops.Op] // instead of drawing; a put without a value writes its name; nil: draw
	Deadline time.Duration        // of one operation: no attempt begins later; 0: 3s

	// Newest: a get returns only the newest version, as ops.Result.
	Newest bool
	// Forgetful: the client drops its position when it changes replicas, and may read older
	// versions than before (kubernetes#59848).
	Forgetful bool

	servers *client.Servers
	seen    raft.Index // the position of the latest answer
}

// pause is how long a client waits after a refusal: an election may be under way.
const pause = 20 * time.Millisecond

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

// do asks one operation until it is answered or out of time. A refused write is in doubt, as the
// replica may have passed on an earlier copy of the request.
func (c *Client) do(p *sim.Proc, id history.ID, op ops.Op) {
	asked := client.Begin(p, id, op, cmp.Or(c.Deadline, 3*time.Second))
	c.servers.Prefer(p.Via())
	for asked.Next() {
		reply, ok := sim.Call[*Reply](p, c.servers.Target, &Request{id, c.seen, op}, attemptTimeout)
		if ok && !reply.Refused {
			c.seen = reply.At
			asked.OK(c.answer(op, reply))
			continue
		}
		if ok {
			asked.InDoubt("no leader")
			p.Sleep(pause)
		}
		c.failOver()
	}
}

// failOver turns to the next replica.
func (c *Client) failOver() {
	c.servers.Next()
	if c.Forgetful {
		c.seen = 0
	}
}

func (c *Client) answer(op ops.Op, r *Reply) any {
	switch {
	case !op.Kind.ReadOnly():
		return ops.Result{OK: true}
	case !c.Newest:
		return ops.Versions{Values: r.Versions}
	case len(r.Versions) == 0:
		return ops.Result{}
	default:
		return ops.Result{Value: r.Versions[len(r.Versions)-1], Found: true}
	}
}
