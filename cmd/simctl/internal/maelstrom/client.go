package maelstrom

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/history"
)

// A workload says what clients ask, and checks the answers.
type workload interface {
	// draw generates the next request of a client, without its node.
	draw(c *client) request

	// perform sends a request, and returns the output for the history.
	perform(c *client, r request) (any, error)

	// judge gives Maelstrom's verdicts, and after them the extra ones.
	judge(h []history.Op) ([]checker.Result, error)
}

// A finisher is a workload that ends with a request to each node, after the recovery.
type finisher interface{ final() request }

// client sends one request at a time.
type client struct {
	*sim.Proc
	cluster *cluster
	index   int    // among the clients that are no services
	name    string // as nodes know it
	op      history.ID
	sent    int64
	timeout time.Duration
}

func newClient(c *cluster, p *sim.Proc, index int) *client {
	return &client{Proc: p, cluster: c, index: index, name: p.ID().String(), timeout: 5 * time.Second}
}

// run performs the listed operations, or with nil those of the workload.
func (c *client) run(listed *faults.Workload) {
	c.Sleep(setup)
	for len(c.cluster.ready) < c.cluster.nodes && c.Elapsed() < setup+setupTimeout {
		c.Sleep(setup)
	}
	if listed == nil {
		c.generate()
	} else {
		c.follow(listed)
	}
	if c.cluster.finished++; c.cluster.finished == c.cluster.clients && !c.cluster.firstVersion() {
		c.retry()
	}
}

func (c *client) follow(listed *faults.Workload) {
	for _, call := range slices.SortedStableFunc(slices.Values(listed.Of(c.ID().Ordinal())), func(a, b faults.Call) int { return a.ID.N - b.ID.N }) {
		if r := call.Operation().(request); r.Final {
			c.op = c.Op(call.ID.N)
			c.finish(r)
		} else if at := time.Duration(call.At); at < c.cluster.end() {
			c.sleepUntil(at)
			c.op = c.Op(call.ID.N)
			c.invoke(r)
		}
	}
}

// generate spreads the rate over the clients. Each has a node of its own, and every node gets a final request.
func (c *client) generate() {
	k := c.cluster
	if k.rate > 0 {
		pause := sim.Uniform(0, time.Duration(2*float64(time.Second)*float64(k.clients)/k.rate))
		for due := c.Elapsed(); ; {
			c.op = c.NextOp()
			r := k.workload.draw(c)
			if !followsUp(r) {
				due = max(due+c.Duration("pause", pause), c.Elapsed())
			}
			if due >= k.end() {
				break
			}
			c.sleepUntil(due)
			r.Node = sim.Server(c.index%k.nodes + 1).String()
			c.invoke(r)
		}
	}
	if w, ok := k.workload.(finisher); ok {
		requests := k.nodes
		if _, everyClient := w.(*logs); everyClient {
			requests = max(k.nodes, k.clients)
		}
		for i := c.index; i < requests && w.final().Final; i += k.clients {
			r := w.final()
			c.op, r.Node = c.NextOp(), sim.Server(i%k.nodes+1).String()
			c.finish(r)
		}
	}
}

// followsUp reports whether Maelstrom counts a request as a part of the one before it.
func followsUp(r request) bool { return r.is("commit_offsets") }

// finish performs a final request. The seed decides which node is asked last.
func (c *client) finish(r request) {
	c.sleepUntil(c.cluster.end() + recovery + c.Duration("final", sim.Uniform(0, time.Millisecond)))
	if w, ok := c.cluster.workload.(finisher); ok {
		all := w.final()
		r.Steps, r.Offsets = all.Steps, all.Offsets
	}
	c.invoke(r)
}

func (c *client) sleepUntil(t time.Duration) {
	if t > c.Elapsed() {
		c.Sleep(t - c.Elapsed())
	}
}

func (c *client) invoke(r request) {
	if r.reconnects() {
		c.reconnect()
	}
	op := c.Invoke(c.op, r)
	output, err := c.cluster.workload.perform(c, r)
	switch e := err.(type) {
	case nil:
		op.OK(output)
	case *rpcError:
		if e.definite() {
			op.Failed(e.Error())
		} else {
			op.Unknown(e.Error())
		}
	case *malformedResponse:
		c.report(e)
		op.Unknown(e.Error())
	default:
		op.Unknown(e.Error())
	}
}

// reconnect takes a name that no client has had. The simulator still knows the client by its first.
func (c *client) reconnect() {
	k := c.cluster
	k.reconnects++
	c.name, c.sent = sim.Client(len(services)+k.clients+k.reconnects).String(), 0
	k.address[c.name] = c.ID()
}

// report keeps the first malformed response of a run, for an extra check.
func (c *client) report(e *malformedResponse) {
	e.op, c.cluster.malformed = c.op, cmp.Or(c.cluster.malformed, e)
}

const timedOut = "no response within "

// call sends a body to the request's node. The response must have exactly the keys that are wanted, as in Maelstrom.
func (c *client) call(r request, body object, want ...string) (fields, error) {
	c.sent++
	body["type"], body["msg_id"] = r.Type, c.sent
	sent := compose(c.name, r.Node, body)
	if c.name != c.ID().String() {
		sent.remark = "[as " + c.name + "]"
	}
	c.cluster.send(c.Env, c.cluster.address[r.Node], sent)
	problem := fmt.Errorf(timedOut+"%v", c.timeout)
	for deadline := c.Elapsed() + c.timeout; ; {
		e, ok := c.RecvTimeout(deadline - c.Elapsed())
		if !ok {
			delete(c.cluster.loops.waiting, c.ID())
			return nil, problem
		}
		m := e.Message.(*message)
		if m.dest != c.name {
			continue
		}
		response := m.fields()
		if id, numbered := response.integer("in_reply_to"); id == c.sent {
			return response, checkResponse(r.Type, response, want)
		} else if !numbered {
			problem = fmt.Errorf(timedOut+"%v, only %s without in_reply_to", c.timeout, brief(string(m.body)))
		}
	}
}

// unique is a number that no other operation has.
func (c *client) unique() int64 { return int64(c.op.N-1)*int64(c.cluster.clients) + int64(c.index) }

// below draws a number from 0 to n-1.
func (c *client) below(n int) int { return c.Intn("workload", n) }
