package protocoltest

import (
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"time"

	"distsim/internal/guests"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const kvMaker = "GuestKVClient"

// GuestKVClient returns the main function of the clients of a [GuestRaft], for guest.Func.
//
// The function call sends an operation once, to the server with the given host name, such as n2. After an error the
// client tries the next server. An error means that a write may have taken effect, unless guest.Refused wraps it. The
// keys are k1, k2 and k3, and those of [GuestRaft.ExtraKeys].
func GuestKVClient(call func(ctx context.Context, server string, id history.ID, op ops.Op) (ops.Result, error)) func() {
	return func() {
		c := kvClient{process: startProcess(kvMaker), call: call, seen: kv.Seen{}}
		c.target = c.last.Client % c.Servers
		switch c.Task {
		case writing:
			c.write()
		case reading:
			c.read()
		case racing:
			c.race()
		case growing:
			c.grow()
		case probing:
			c.probe()
		case auditing:
			c.audit()
		}
		linger(nil)
	}
}

type kvClient struct {
	*process
	call   func(context.Context, string, history.ID, ops.Op) (ops.Result, error)
	target int // a server, from 0
	seen   kv.Seen
	extra  int // ids that retries have taken
}

// write pauses now and then: under steady writes, a server that misses one cannot win an election.
func (c *kvClient) write() {
	for c.busy() {
		c.do(drawOperation(c.Mix), 10*c.Timeout)
		sleepUpTo(c.Timeout / 2)
		if rand.N(8) == 0 {
			sleepUpTo(4 * c.Timeout)
		}
	}
}

// read stays with a deposed leader for as long as that answers.
func (c *kvClient) read() {
	for c.busy() {
		c.do(drawOperation(kv.Mix{Get: 1}), 10*c.Timeout)
		sleepUpTo(c.Timeout)
	}
}

// race is the work of an eager client; see eager.go.
func (c *kvClient) race() {
	mix := eagerMix{mix: c.Mix, timeout: c.Timeout}
	for i := 0; i < eagerOps && c.busy(); i++ {
		pause, kinds := mix.next(func(_ string, n int) int { return rand.N(n) })
		time.Sleep(pause)
		op := drawOperation(kinds)
		op.Key, c.target = keyName(1), rand.N(c.Servers)
		c.do(op, 10*c.Timeout)
	}
}

// extraKey follows the hot keys and that of the probe.
func extraKey(i int) string { return keyName(hotKeys + 2 + i) }

// grow spreads its writes over the first half of the workload, so that later snapshots must keep them.
func (c *kvClient) grow() {
	for i := 0; i < c.ExtraKeys && c.busy(); i++ {
		op := drawOperation(creating(c.Mix))
		op.Key = extraKey(i)
		c.do(op, 10*c.Timeout)
		sleepUpTo(workloadTimeouts * c.Timeout / time.Duration(c.ExtraKeys))
	}
}

// probe writes a key that nobody reads, so it may do that several times.
func (c *kvClient) probe() {
	c.Retries = true
	op := ops.Op{Kind: ops.Put}
	if c.Mix.Put == 0 {
		c.Mix.Get = 0
		op = drawOperation(c.Mix)
	}
	op.Key = keyName(hotKeys + 1)
	c.seen[op.Key] = "never written" // so each attempt of a compare-and-swap has the same result
	c.do(op, math.MaxInt64)
}

func (c *kvClient) audit() {
	for key := range hotKeys {
		c.do(ops.Op{Kind: ops.Get, Key: keyName(key + 1)}, 10*c.Timeout)
	}
	for i := range c.ExtraKeys {
		c.do(ops.Op{Kind: ops.Get, Key: extraKey(i)}, 10*c.Timeout)
	}
}

func drawOperation(m kv.Mix) ops.Op {
	op := ops.Op{Kind: ops.Get, Key: keyName(1 + rand.N(hotKeys))}
	x := rand.N(m.Get + m.Put + m.Append + m.Delete + m.CAS)
	for _, weight := range []int{m.Get, m.Put, m.Append, m.Delete} {
		x -= weight
		if x >= 0 {
			op.Kind++
		}
	}
	return op
}

// do records an operation.
func (c *kvClient) do(op ops.Op, patience time.Duration) {
	id := c.nextID()
	op = c.seen.Complete(op, id)
	if op.Value != "" {
		op.Value = uniqueValue(history.ID{Client: id.Client, N: id.N - c.extra}) // as reports number the operation
	}
	result, err := record(op, func() (any, error) { return c.try(id, op, patience) })
	if err == nil {
		c.seen.Answered(op, result.(ops.Result))
	}
}

// try sends an operation to one server after another, for as long as that cannot apply it twice.
func (c *kvClient) try(id history.ID, op ops.Op, patience time.Duration) (ops.Result, error) {
	began, inDoubt := time.Now(), false
	for n := 1; ; n++ {
		result, err := c.attempt(id, op, time.Since(began))
		if err == nil {
			return result, nil
		}
		c.target = (c.target + 1) % c.Servers
		inDoubt = inDoubt || op.Kind != ops.Get && !guests.IsRefused(err)
		late := time.Since(began) > patience
		switch {
		case inDoubt && (late || !c.Retries):
			return result, errors.New(err.Error()) // a refusal says nothing about an earlier attempt
		case late:
			return result, guests.Refused{Err: err}
		}
		switch {
		case c.Task != racing:
			time.Sleep(c.Timeout/15 + time.Since(began)/20)
		case n%c.Servers == 0:
			time.Sleep(c.Timeout/50 + time.Since(began)/50)
		}
		if op.Kind == ops.Get || c.Task == probing { // a server need not keep the answer to an id that it has seen
			id = c.nextID()
			c.extra++
		}
	}
}

// attempt waits longer as the operation gets older, so that a slow service can answer too.
func (c *kvClient) attempt(id history.ID, op ops.Op, age time.Duration) (ops.Result, error) {
	server := sim.Server(c.target + 1).String()
	result, err := within(2*c.Timeout+age/10, func(ctx context.Context) (ops.Result, error) { return c.call(ctx, server, id, op) })
	if op.Kind != ops.Get && op.Kind != ops.CAS { // the others have only one result
		result = ops.Result{OK: true}
	}
	return result, err
}
