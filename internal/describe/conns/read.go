package conns

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/describe/faultindex"
	"distsim/internal/guests"
	"distsim/internal/text/words"
	"distsim/sim"
)

// Traffic is the connections of a run.
type Traffic struct {
	Conns    []*Conn    // in the order in which they began
	Messages []*Message // in the order of sending

	trace  *sim.Trace
	byEnds map[[2]Endpoint]*Conn // client and server
	bySend map[uint64]transmission
}

// A transmission is a packet with what it belongs to.
type transmission struct {
	*guests.Packet
	conn     *Conn
	toServer bool
	segment  *segment // nil: it is of no message
}

// A segment is a part of a message, with all its transmissions.
type segment struct {
	*Message
	delivered bool
}

// A segmentKey finds the original of a retransmission.
type segmentKey struct {
	toServer bool
	number   int64
	checksum uint32
}

// The names of the packets that open and close connections.
const (
	syn    = "tcp.Syn"
	synAck = "tcp.SynAck"
	fin    = "tcp.Fin"
	rst    = "tcp.Rst"
)

// Of reads a trace up to a record.
func Of(t *sim.Trace, end uint64) *Traffic {
	n := &Traffic{trace: t, byEnds: map[[2]Endpoint]*Conn{}, bySend: map[uint64]transmission{}}
	records := t.Records()
	records = records[:min(end, uint64(len(records)))]
	ended := map[uint64]bool{} // transmissions
	for i := range records {
		if r := &records[i]; r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss {
			ended[r.Cause] = true
		}
	}
	packets := t.Packets
	for i := range records {
		switch r := &records[i]; {
		case len(packets) > 0 && packets[0].Record == r.Seq:
			n.sent(r, &packets[0], !r.Fate.Gone() && !ended[r.Seq])
			packets = packets[1:]
		case r.Kind == sim.KindDeliver:
			n.delivered(r)
		}
	}
	for _, c := range n.Conns {
		c.pair()
		c.findSequels()
		c.putInOrder()
	}
	for _, m := range n.Messages {
		if !m.Opaque {
			m.Words = words.Of(m.Text)
		}
	}
	n.markLate()
	n.markDropped()
	return n
}

// MessageOf is the message that a record sends a part of, also once more; nil if there is none.
func (n *Traffic) MessageOf(send uint64) *Message {
	if s := n.bySend[send].segment; s != nil {
		return s.Message
	}
	return nil
}

// IsReset reports whether a record delivers a RST.
func (n *Traffic) IsReset(arrival *sim.Record) bool {
	return n.nameOf(n.trace.At(arrival.Cause)) == rst
}

func (n *Traffic) nameOf(r *sim.Record) string { return n.trace.NameOf(&r.Core) }

func (n *Traffic) closes(send *sim.Record, p *guests.Packet) bool {
	return p.Fin || n.nameOf(send) == fin || n.nameOf(send) == rst
}

// connOf finds or begins the connection of a packet.
func (n *Traffic) connOf(r *sim.Record, p *guests.Packet) (c *Conn, toServer bool) {
	from, to := Endpoint{r.Node, p.From}, Endpoint{r.Peer, p.To}
	forth, back := n.byEnds[[2]Endpoint{from, to}], n.byEnds[[2]Endpoint{to, from}]
	switch opens := n.nameOf(r) == syn && !p.Resent && r.Copy == 0; {
	case opens && forth != nil:
		forth.Replaced = true
	case opens:
	case forth != nil:
		return forth, true
	case back != nil:
		return back, false
	}
	c = &Conn{Client: from, Server: to, segments: map[segmentKey]*segment{}}
	if n.nameOf(r) == syn {
		c.Opened = r
	}
	n.byEnds[[2]Endpoint{from, to}], n.Conns = c, append(n.Conns, c)
	return c, true
}

func (n *Traffic) sent(r *sim.Record, p *guests.Packet, underWay bool) {
	c, toServer := n.connOf(r, p)
	x := transmission{Packet: p, conn: c, toServer: toServer}
	switch {
	case p.ByFault:
	case n.nameOf(r) == syn:
		c.LastSyn = r
	case n.nameOf(r) == synAck && (c.Accepted == nil || c.Accepted.Inc != r.Inc):
		c.Accepted = r
	case n.closes(r, p) && toServer:
		c.ClientClosed = cmp.Or(c.ClientClosed, r)
	case n.closes(r, p):
		c.ServerClosed = cmp.Or(c.ServerClosed, r)
	}
	if p.Size > 0 && !p.ByFault {
		x.segment = n.segmentOf(r, x, underWay)
	}
	n.bySend[r.Seq] = x
}

// segmentOf adds data to its message. It returns nil for data that no message shows, such as the PING of HTTP/2.
func (n *Traffic) segmentOf(r *sim.Record, x transmission, underWay bool) *segment {
	c, p, key := x.conn, x.Packet, segmentKey{x.toServer, x.Number, x.Checksum}
	if original, known := c.segments[key]; known && (p.Resent || r.Copy > 0) {
		return original
	}
	changes := c.Protocol != "" && p.Protocol != c.Protocol
	c.switched = c.switched || changes && len(p.Parts) == 0
	c.LastData, c.Protocol = r, p.Protocol
	c.Unpaired = c.Unpaired || p.Untracked
	if p.Fragment || p.Housekeeping && isHTTP(p.Protocol) {
		c.segments[key] = nil
		return nil
	}
	var m *Message
	if len(c.Messages) > 0 && c.Opened != nil {
		m = c.Messages[len(c.Messages)-1]
	}
	if m != nil && m.ToServer == x.toServer && m.goesOn(r, p) {
		m.extend(p)
	} else {
		m = &Message{Conn: c, ToServer: x.toServer, Sent: r, Housekeeping: p.Housekeeping}
		m.Text, m.Opaque = cmp.Or(p.Title, fmt.Sprintf("%d B", p.Size)), p.Title == "" || p.Protocol == guests.TLS
		c.Messages, n.Messages = append(c.Messages, m), append(n.Messages, m)
	}
	m.parts, m.session = append(m.parts, p.Parts...), cmp.Or(p.Session, m.session)
	m.Checksums += fmt.Sprintf("%08x", p.Checksum)
	m.missing++
	m.underWay = m.underWay || underWay
	c.segments[key] = &segment{Message: m}
	return c.segments[key]
}

func (n *Traffic) delivered(r *sim.Record) {
	x, known := n.bySend[r.Cause]
	if !known {
		return
	}
	c, s, send := x.conn, x.segment, n.trace.At(r.Cause)
	if !c.reaches(r, x.toServer) {
		if s != nil && !s.delivered {
			s.Stale = true
		}
		return
	}
	c.Established = c.Established || n.nameOf(send) == synAck
	if !x.toServer && n.closes(send, x.Packet) {
		c.EndArrived = cmp.Or(c.EndArrived, r)
	}
	if s == nil || s.delivered {
		return
	}
	s.delivered = true
	s.missing--
	if s.missing == 0 {
		s.Arrived = r
	}
}

// putInOrder finds out when each message can be read: TCP holds it back until those before it have arrived.
func (c *Conn) putInOrder() {
	previous := map[bool]*Message{}
	for _, m := range c.Messages {
		m.Readable = m.Arrived
		if p := previous[m.ToServer]; p != nil && m.Arrived != nil && !precedes(p.Readable, m.Arrived) {
			m.Readable = p.Readable
		}
		previous[m.ToServer] = m
	}
}

// A message is late if it takes lateFactor times as long as the median, and more than LateFloor.
const (
	lateFactor = 10
	LateFloor  = sim.Time(20 * time.Millisecond)
)

func (n *Traffic) markLate() {
	var delays []sim.Time
	for _, m := range n.Messages {
		if m.Arrived != nil {
			delays = append(delays, m.Arrived.At-m.Sent.At)
		}
	}
	slices.Sort(delays)
	for _, m := range n.Messages {
		m.Late = m.Arrived != nil && m.Arrived.At-m.Sent.At > max(lateFactor*delays[len(delays)/2], LateFloor)
	}
}

// markDropped finds the connection of each such fault's packet. A fault without one has taken all connections between its nodes.
func (n *Traffic) markDropped() {
	for _, f := range faultindex.Of(n.trace) {
		if f.Kind != "drop_connection" {
			continue
		}
		if c := n.bySend[f.Send].conn; c != nil {
			c.Dropped = f
			continue
		}
		for _, c := range n.Conns {
			if f.Hits(c.Client.Node) && f.Hits(c.Server.Node) && c.silentSince(f.Fault) {
				c.Dropped = cmp.Or(c.Dropped, f)
			}
		}
	}
}

// silentSince reports whether a connection was open at a record, and has delivered nothing that was sent later.
func (c *Conn) silentSince(seq uint64) bool {
	delivered := func(m *Message) bool { return m.Sent.Seq > seq && m.Arrived != nil }
	return c.Accepted != nil && c.Accepted.Seq < seq && !slices.ContainsFunc(c.Messages, delivered)
}
