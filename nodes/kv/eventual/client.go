package eventual

import (
	"cmp"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const attemptTimeout = 300 * time.Millisecond // for one request

// Client is one user of the store. It begins at a replica of its own, c1 at n1, and moves on
// to the next one when that is silent. It asks one operation after another, each until it is
// answered or its deadline has passed, and records what it heard.
//
//	w.AddClient(eventual.Client{Ops: 100, Keys: 4}.Node)
type Client struct {
	Ops      int           // how many operations it draws
	Keys     int           // among k1 … kKeys; 0: 1
	Mix      Mix           // of which kinds; zero: half get, half put
	Think    sim.Dist      // pause before each operation
	Home     sim.NodeID    // the replica that it begins at; 0: by its own number
	Pinned   bool          // it stays at that replica, however silent
	Deadline time.Duration // of one operation: no attempt begins later; 0: 3s

	// Draw makes up operations in the place of Keys and Mix; nil: gets, puts and deletes.
	Draw func(p *sim.Proc) ops.Operation

	// Workload is a plan's operations, instead of drawing; nil: draw. A put without a value
	// writes its name.
	Workload *client.List[ops.Operation]
}

// Mix weighs the kinds of operations that a client draws.
type Mix struct{ Get, Put, Delete int }

// Operations is the vocabulary of Client, for scenarios.
func Operations() ops.Vocabulary {
	return ops.Vocabulary{ops.Op{Kind: ops.Get}, ops.Op{Kind: ops.Put}, ops.Op{Kind: ops.Delete}}
}

// user is a running Client.
type user struct {
	Client
	*sim.Proc
	servers *client.Servers
	seen    map[string]Context // by key, as the latest answer has it
}

// Node builds the client's Proc, anew for every incarnation; for World.AddClient.
func (c Client) Node() sim.Node { return sim.NewProc(c.run) }

func (c Client) run(p *sim.Proc) {
	c.Keys, c.Mix = cmp.Or(c.Keys, 1), cmp.Or(c.Mix, Mix{Get: 1, Put: 1})
	c.Home = cmp.Or(c.Home, sim.Server(1+(p.ID().Ordinal()-1)%len(p.Servers())))
	u := &user{c, p, client.NewServers(p.Servers(), c.Home.Ordinal()-1), map[string]Context{}}
	if c.Draw == nil {
		c.Draw = c.draw
	}
	w := client.Workload[ops.Operation]{List: c.Workload, Ops: c.Ops, Think: c.Think, Draw: c.Draw}
	for id, op := range w.Operations(p) {
		u.do(id, named(op, id))
	}
}

func (c Client) draw(p *sim.Proc) ops.Operation {
	kinds := []ops.Kind{ops.Get, ops.Put, ops.Delete}
	x := p.Intn("kind", c.Mix.Get+c.Mix.Put+c.Mix.Delete)
	for i, weight := range []int{c.Mix.Get, c.Mix.Put} {
		if x < weight {
			return ops.Op{Kind: kinds[i], Key: drawn(p, "key", "k", c.Keys)}
		}
		x -= weight
	}
	return ops.Op{Kind: ops.Delete, Key: drawn(p, "key", "k", c.Keys)}
}

// named is the operation with the value that it writes.
func named(op ops.Operation, id history.ID) ops.Operation {
	switch op := op.(type) {
	case ops.Op:
		if op.Kind == ops.Put {
			op.Value = cmp.Or(op.Value, id.String())
		}
		return op
	case ops.CRDT:
		if op.Kind == ops.Assign {
			op.Value = cmp.Or(op.Value, id.String())
		}
		return op
	}
	return op
}

// do asks one operation until it is answered or out of time.
func (u *user) do(id history.ID, op ops.Operation) {
	key, deadline := keyOf(op), cmp.Or(u.Deadline, 3*time.Second)
	request := Request{Process: u.Process(), N: id.N, Op: op, Context: u.seen[key]}
	asked := client.Begin(u.Proc, id, op, deadline)
	u.servers.Prefer(u.Via())
	for asked.Next() {
		sent := request // messages are frozen
		r, ok := sim.Call[*Reply](u.Proc, u.servers.Target, &sent, attemptTimeout)
		switch {
		case !ok && !u.Pinned:
			u.servers.Next()
		case ok && r.Refused != "":
			asked.Aborted(r.Refused)
			u.Sleep(deadline) // no other attempt would fare better
		case ok && r.Prepared:
			asked.Refused("it was only prepared")
			request.Context, request.Prepared = r.Context, true
		case ok:
			u.seen[key] = r.Context
			asked.OK(r.Answer)
		}
	}
}
