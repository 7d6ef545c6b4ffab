package events

import (
	"cmp"
	"fmt"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const appendBatch = 3 // the most events in one append

// Client is one user of the store. Half of the operations that it draws are appends: a third each
// to any version, to a stream without events, and to the version that it saw last. The others
// read a stream forwards or backwards, or all streams. With Updates it draws those instead.
type Client struct {
	Ops      int                       // how many operations it draws
	Streams  int                       // among s1 … sStreams; 0: 1
	Updates  Updates                   // read a stream, then append to it; 0: draw operations of all kinds
	Think    sim.Dist                  // pause before each operation
	Workload *client.List[ops.EventOp] // instead of drawing; an append without data writes its name; nil: draw
	timeout  time.Duration             // of one attempt; 0: 300ms
	deadline time.Duration             // of one operation: no attempt begins later; 0: 3s

	versions map[string]int64 // by stream: the latest version that it has seen
	next     int64            // the position after the latest event that it has read from all streams
	loaded   string           // with Updates: the stream that it has just read
}

// Node builds the client's Proc, anew for every incarnation; for World.AddClient.
func (c Client) Node() sim.Node { return sim.NewProc(c.run) }

// run is the client's life. Each incarnation has its own copy of the Client.
func (c Client) run(p *sim.Proc) {
	c.versions = map[string]int64{}
	s := Open(p)
	s.timeout, s.Deadline = cmp.Or(c.timeout, s.timeout), cmp.Or(c.deadline, s.Deadline)
	w := client.Workload[ops.EventOp]{List: c.Workload, Ops: c.Ops, Think: c.Think, Draw: c.draw}
	for id, op := range w.Operations(p) {
		if answer, ok := s.Do(id, named(op, id)); ok {
			c.saw(op, answer)
		}
	}
}

// draw makes up an operation; the events of an append have no data yet.
func (c *Client) draw(p *sim.Proc) ops.EventOp {
	if c.Updates != 0 {
		return c.update(p)
	}
	stream := fmt.Sprintf("s%d", 1+p.Intn("stream", max(c.Streams, 1)))
	if p.Intn("append", 2) == 0 {
		expect := []ops.Expected{ops.AnyVersion, ops.NoStream, ops.Expected(c.versions[stream])}[p.Intn("expect", 3)]
		data := make([]string, 1+p.Intn("batch", appendBatch))
		return ops.EventOp{Kind: ops.AppendEvents, Stream: stream, Expect: expect, Data: data}
	}
	limit := int64(p.Intn("limit", 5))
	if p.Intn("all", 3) == 0 {
		return ops.EventOp{Kind: ops.ReadAll, From: c.next, Limit: limit, Wait: time.Duration(p.Intn("wait", 3)) * 50 * time.Millisecond}
	}
	from := int64(p.Intn("from", 1+int(c.versions[stream])))
	return ops.EventOp{Kind: ops.ReadStream, Stream: stream, From: from, Limit: limit, Backwards: p.Intn("backwards", 2) == 0}
}

// named gives the events of an append that have no data the name of the operation: c1#2, then
// c1#2/2 and so on.
func named(op ops.EventOp, id history.ID) ops.EventOp {
	if op.Kind != ops.AppendEvents {
		return op
	}
	data := make([]string, max(len(op.Data), 1))
	copy(data, op.Data)
	for i := range data {
		if data[i] == "" && i == 0 {
			data[i] = id.String()
		} else if data[i] == "" {
			data[i] = fmt.Sprintf("%v/%d", id, i+1)
		}
	}
	op.Data = data
	return op
}

// saw remembers versions and the position to go on from.
func (c *Client) saw(op ops.EventOp, a ops.EventAnswer) {
	if op.Kind == ops.ReadStream {
		c.loaded = op.Stream
	}
	if op.Kind != ops.ReadAll {
		c.versions[op.Stream] = a.Version
	} else if n := len(a.Events); n > 0 {
		c.next = a.Events[n-1].Position + 1
	}
}
