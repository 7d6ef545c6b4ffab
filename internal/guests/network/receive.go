package network

import (
	"time"

	"distsim/internal/guests/system/wire"
)

// An acknowledgement waits for data to ride on: for ackDelay, and for at most ackEvery segments.
const (
	ackDelay = 150 * time.Millisecond
	ackEvery = maxFlight / 4
)

// A receiver is the incoming half of a connection.
type receiver struct {
	expected      int64             // the number of the next segment
	early         map[int64]*packet // those that have arrived ahead of it
	finReceived   bool
	receiveBuffer wire.Buffer
	resetAfter    int64 // a reset has arrived that follows so many segments; 0: none

	received, read int64 // bytes: given to the guest, and known to be read by it
	taken          int64 // like read, and exact whenever the guest has read all; the window does not follow it

	stamp, stampAt time.Duration // the latest of the peer's, and when it arrived

	// What the latest acknowledgement said, and when the next is due.
	ackedSeq, ackedBytes, window int64
	ackNow                       bool
	ackAt                        time.Duration
}

func (c *conn) noteStamp(p *packet) {
	if p.stamp > c.stamp {
		c.stamp, c.stampAt = p.stamp, c.stack.now()
	}
}

func (c *conn) onNumbered(p *packet) {
	c.noteStamp(p)
	if p.seq != c.expected || p.resent || p.asks || p.name == synAck {
		c.ackNow = true
	}
	if p.seq > c.expected {
		if c.early == nil {
			c.early = map[int64]*packet{}
		}
		c.early[p.seq] = p
	}
	for ; p != nil && p.seq == c.expected && c.state != closed && !c.finReceived; p = c.early[c.expected] {
		delete(c.early, p.seq)
		c.deliver(p)
	}
	if c.expected-c.ackedSeq >= ackEvery || c.received-c.ackedBytes >= c.receiveBuffer.Step() {
		c.ackNow = true
	}
	c.ackLater()
}

// deliver takes the next segment of the stream.
func (c *conn) deliver(p *packet) {
	c.expected++
	c.received += int64(len(p.data))
	c.finReceived = p.last
	if c.orphan && len(p.data) > 0 {
		c.abort(0)
		return
	}
	if len(p.data) > 0 {
		if c.stack.Watch != nil {
			c.watch(true, p.Payload().Title)
		}
		c.stack.tell(&wire.Message{Kind: wire.Data, ID: c.id, Data: p.data})
	}
	if p.last && !c.orphan {
		c.stack.tell(&wire.Message{Kind: wire.Fin, ID: c.id})
	}
	if c.expected == c.resetAfter {
		c.drop(errReset)
	}
}

// onRead opens the window, and announces that if the peer is short of room.
func (c *conn) onRead(n int64) {
	c.read += max(0, min(n, c.received-c.read))
	if c.state == established && c.window-c.received < c.receiveBuffer.Size()/2 && !c.finReceived {
		c.ackNow = true
	}
}

func (c *conn) ackLater() {
	if c.ackAt == 0 {
		c.ackAt = c.stack.now() + ackDelay
	}
}

// acknowledge fills in what an outgoing segment says about the incoming ones.
func (c *conn) acknowledge(p *packet) {
	c.ackedSeq, c.ackedBytes, c.window = c.expected, c.received, max(c.window, c.read+c.receiveBuffer.Size())
	c.ackNow, c.ackAt = false, 0
	p.ack, p.window, p.echo, p.held = c.expected, c.window, c.stamp, c.stack.now()-c.stampAt
	for i := 0; i < maxFlight && len(c.early) > 0; i++ {
		if c.early[c.expected+1+int64(i)] != nil {
			p.sack |= 1 << i
		}
	}
}
