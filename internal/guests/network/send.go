package network

import (
	"time"

	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
)

const (
	maxSegment = 16 << 10
	maxFlight  = 64 // segments: as many as packet.sack describes
)

// A sender is the outgoing half of a connection.
type sender struct {
	unsent        []byte
	flight        []segment // numbered, and not yet acknowledged
	nextSeq       int64
	shut, finSent bool
	closedFirst   bool // it was shut before the peer's FIN came
	sendBuffer    wire.Buffer

	// Offsets in the stream: credited ≤ acked ≤ sent ≤ limit.
	credited int64 // the guest knows that the buffer is free up to here
	acked    int64
	sent     int64
	limit    int64 // the peer's window

	rtt, jitter time.Duration // smoothed
	echoed      time.Duration // the latest stamp that the peer has echoed
	tries       int           // timeouts since then
	retryAt     time.Duration
	progressAt  time.Duration // since when it has waited for the peer
	blocked     bool          // by the peer's window, with nothing in flight
}

// A segment is kept until the peer has acknowledged it.
type segment struct {
	name    string
	data    []byte
	aside   hosted.Aside
	blanked hosted.Aside
	sentAt  time.Duration // the latest time
	due     bool          // it is new, or taken for lost
	arrived bool          // ahead of an earlier one
	last    bool
}

func (c *conn) write(data []byte) {
	buffered := c.sent - c.credited + int64(len(c.unsent))
	if !c.shut && buffered+int64(len(data)) <= wire.SocketBuffer {
		c.unsent = append(c.unsent, data...)
	}
}

func (c *conn) enqueue(g segment) {
	if len(c.flight) == 0 {
		c.progress()
	}
	g.due, c.blocked = true, false
	c.flight = append(c.flight, g)
	c.nextSeq++
}

// progress restarts the retransmission timer.
func (c *conn) progress() {
	c.tries, c.progressAt = 0, c.stack.now()
	c.retryAt = c.progressAt + c.backoff()
}

// flushData sends the segments that are lost, and new ones as far as the window allows.
func (c *conn) flushData() {
	c.cutSegments()
	for i := range c.flight {
		if g := &c.flight[i]; g.due {
			p := &packet{name: g.name, data: g.data, aside: g.aside, last: g.last, seq: c.firstSeq() + int64(i), resent: g.sentAt != 0, stamp: c.stack.now()}
			p.blanked = g.blanked
			g.due, g.sentAt = false, p.stamp
			p.asks = c.lingers || c.sendBuffer != 0 && c.sent-c.acked >= c.sendBuffer.Step()
			c.transmit(p)
		}
	}
}

func (c *conn) firstSeq() int64 { return c.nextSeq - int64(len(c.flight)) }

func (c *conn) cutSegments() {
	for len(c.unsent) > 0 && c.sent < c.limit && len(c.flight) < maxFlight {
		n := min(len(c.unsent), maxSegment, int(c.limit-c.sent))
		c.finSent = c.shut && n == len(c.unsent)
		g := segment{name: c.name, data: c.unsent[:n:n], last: c.finSent}
		g.blanked = c.stack.blank(g.data)
		if c.decoder != nil {
			d := c.describe(shown(g.data, g.blanked))
			g.aside = asideOf(d)
			c.watch(false, d.Title)
		}
		c.enqueue(g)
		c.unsent, c.sent = c.unsent[n:], c.sent+int64(n)
	}
	switch {
	case len(c.unsent) == 0 && c.shut && !c.finSent && len(c.flight) < maxFlight:
		c.finSent = true
		c.enqueue(segment{name: fin, last: true})
	case len(c.unsent) > 0 && len(c.flight) == 0 && !c.blocked:
		c.blocked = true
		c.progress()
	}
}

func (c *conn) onAck(p *packet) {
	c.limit = max(c.limit, p.window)
	news := p.echo > c.echoed
	if news {
		c.measure(max(c.stack.now()-p.echo-p.held, 0))
		c.echoed, c.tries = p.echo, 0
		c.retryAt = min(c.retryAt, c.stack.now()+c.backoff())
	}
	if n := p.ack - c.firstSeq(); n > 0 {
		c.release(int(min(n, int64(len(c.flight)))))
	}
	for i := range c.flight {
		g := &c.flight[i]
		if bit := c.firstSeq() + int64(i) - p.ack - 1; bit >= 0 && p.sack>>bit&1 != 0 {
			g.arrived = true
		}
		// A segment is lost if one that left a round trip later has arrived (RFC 8985).
		if news && !g.arrived && g.sentAt+c.rtt < p.echo {
			g.due = true
		}
	}
}

// release frees the first n segments in flight.
func (c *conn) release(n int) {
	for _, g := range c.flight[:n] {
		c.acked += int64(len(g.data))
	}
	rest := copy(c.flight, c.flight[n:])
	clear(c.flight[rest:])
	c.flight = c.flight[:rest]
	c.progress()
	c.credit()
}

// credit tells the guest of the room in its buffer, once that is worth it.
func (c *conn) credit() {
	if freed := c.acked - c.credited; freed >= c.sendBuffer.Step() && !c.shut {
		c.credited = c.acked
		c.stack.tell(&wire.Message{Kind: wire.Credit, ID: c.id, N: freed})
	}
}

// measure takes in a round-trip time (RFC 6298).
func (c *conn) measure(sample time.Duration) {
	if c.echoed == 0 {
		c.rtt, c.jitter = sample, sample/2
		return
	}
	c.jitter += ((c.rtt - sample).Abs() - c.jitter) / 4
	c.rtt += (sample - c.rtt) / 8
}
