package traffic

import (
	"bytes"

	"distsim/internal/guests"
)

// A Side is the sender of a segment.
type Side int

// The client is the side that has opened the connection.
const (
	Client Side = iota
	Server
)

const (
	maxOpening = 4 << 10  // bytes in which a protocol must be recognized
	maxMessage = 64 << 10 // of a longer message only the beginning is decoded
	maxEntries = 1024     // in each table or queue of a connection
)

// A protocol decodes both directions of one connection.
type protocol interface {
	// next decodes the line, frame or message at the start of b, which is not empty. It returns its length,
	// which may exceed that of b, or else incomplete or foreign.
	next(t *title, from Side, b []byte) int

	// flush adds what it has collected at the end of a segment.
	flush(t *title)

	name() guests.Protocol
}

const (
	incomplete = 0
	foreign    = -1 // the bytes are not of this protocol
)

// Conn decodes a TCP connection. The zero value is one on which nothing has been sent.
type Conn struct {
	// Mask, if set, hides the secrets in a compressed header. The caller hides those in plain data.
	Mask func(string) string

	protocol protocol // nil: none is recognized
	halves   [2]half
	latest   Side // the sender of the previous segment
	ledger
}

type half struct {
	held []byte // not decoded yet
	skip int    // the rest of a long message
}

// Decode describes the next segment of one side. It must see each segment once, in the order of sending.
func (c *Conn) Decode(from Side, data []byte) guests.Payload {
	known := c.protocol != nil || c.recognize(from, data)
	c.latest = from
	if !known {
		if from == Client {
			data = hideInInlineCommands(data)
		}
		return guests.Payload{Title: Plain(data), Untracked: c.untracked}
	}
	p, t := c.protocol, title{ledger: &c.ledger}
	rest := c.halves[from].decode(p, &t, from, data)
	p.flush(&t)
	if len(rest) == 0 {
		return t.payload(p.name())
	}
	*c = Conn{ledger: c.ledger}
	c.untracked = c.untracked || c.answered < c.asked // a later protocol would take their replies for its own
	if beginsTLS(rest) {
		return c.Decode(from, rest)
	}
	name := p.name()
	if t.text == "" && len(t.parts) == 0 {
		name = ""
	}
	t.say(Plain(rest[max(0, len(rest)-len(data)):]))
	return t.payload(name)
}

// Reset makes it recognize the protocol anew, and pair no more replies.
func (c *Conn) Reset() { *c = Conn{ledger: ledger{untracked: true}} }

// recognize looks at the first bytes of a side. TLS may also begin later.
func (c *Conn) recognize(from Side, data []byte) bool {
	h := &c.halves[from]
	b := append(h.held, data[:min(len(data), maxOpening-len(h.held))]...)
	switch {
	case beginsTLS(data):
		c.protocol = tls{}
	case len(h.held) == maxOpening:
	case beginsHTTP2(from, b):
		c.protocol = newHTTP2(c.Mask)
	case from == Server:
	case beginsHTTP1(b):
		c.protocol = &http1{}
	case beginsPostgres(b):
		c.protocol = newPostgres()
	case beginsRedis(b):
		c.protocol = &redis{}
	case beginsRedisBus(b):
		c.protocol = redisBus{}
	case beginsMongo(b):
		c.protocol = mongo{open: map[uint64]*exchange{}}
	case bytes.HasSuffix(h.held, []byte("\n")) && beginsRedis(data): // after inline commands, which were shown as text
		c.untracked = c.untracked || c.latest == Client // their replies are still to come
		*c = Conn{protocol: &redis{working: true}, ledger: c.ledger}
	}
	if c.protocol == nil {
		h.held = b
	}
	return c.protocol != nil
}

// decode passes a segment to a protocol, and returns the bytes that are foreign to it.
func (h *half) decode(p protocol, t *title, from Side, data []byte) []byte {
	b := append(h.held, data...)
	for h.skip < len(b) {
		b = b[h.skip:]
		h.skip = p.next(t, from, b)
		if h.skip == incomplete && len(b) < maxMessage {
			h.held = b
			return nil
		}
		if h.skip <= 0 {
			return b
		}
	}
	h.held, h.skip = nil, h.skip-len(b)
	return nil
}

// arrived returns a message of n bytes at the start of b, or enough of a long one.
func arrived(b []byte, n int) (message []byte, ok bool) {
	return b[:min(n, len(b))], len(b) >= min(n, maxMessage)
}

// remember adds an entry to a table, which starts anew when it is full.
func remember[K comparable, V any](table map[K]V, key K, value V) {
	if len(table) >= maxEntries {
		clear(table)
	}
	table[key] = value
}

type tls struct{}

// beginsTLS recognizes a record with a ClientHello.
func beginsTLS(b []byte) bool {
	return len(b) > 9 && b[0] == 22 && b[1] == 3 && b[2] <= 4 && b[5] == 1 && b[6] == 0 && b[9] == 3
}

func (tls) next(_ *title, _ Side, b []byte) int { return len(b) }
func (tls) name() guests.Protocol               { return guests.TLS }
func (tls) flush(t *title)                      { t.say("TLS") }
