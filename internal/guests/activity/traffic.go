package activity

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
	"distsim/sim"
)

// A Message is the data that a guest has sent on one connection in one step.
type Message struct {
	Text    string
	Sent    *sim.Record // the first transmission
	Arrived *sim.Record // nil: it has not reached the process that it was meant for
	Reply   *Message    // nil: there is none, or it cannot be told from the replies to other requests

	words     []word
	checksums string // of its segments
	missing   int    // segments that have not arrived
	conn      *connection
	toServer  bool
	request   *Message // of a reply
	opaque    bool     // Text is only its size, or the name of its protocol
	abandoned bool     // the client had closed the connection when it arrived
	underWay  bool     // the run ended before it was due, or while it was held
	stale     bool     // its connection is of an earlier incarnation of the receiver
	late      bool     // it took far longer than most
}

// An endpoint is a port of a node.
type endpoint struct {
	node sim.NodeID
	port string
}

// A connection is one of TCP, or the datagrams between two ports.
type connection struct {
	incarnation map[sim.NodeID]uint32 // of the processes at its ends
	shared      bool                  // requests overlap, as on a stream, so replies are not matched with them

	clientClosed, serverClosed *sim.Record

	latest     *Message
	unanswered *Message
	bySummary  map[string]*segment // finds the original of a retransmission
}

// A segment is a part of a message, with all its transmissions.
type segment struct {
	*Message
	delivered bool
}

// traffic is the messages of a run.
type traffic struct {
	trace  *sim.Trace
	conns  map[[2]endpoint]*connection // by client and server
	bySend map[uint64]*segment
	all    []*Message
	at     map[uint64]*Message // by the record of its arrival, or else of its sending
}

// A message is late if it takes lateFactor times as long as the median, and at least lateFloor.
const (
	lateFactor = 10
	lateFloor  = sim.Time(20 * time.Millisecond)
)

// trafficOf places a message that arrives after the record end at its sending.
func trafficOf(t *sim.Trace, end uint64) *traffic {
	n := &traffic{trace: t, conns: map[[2]endpoint]*connection{}, bySend: map[uint64]*segment{}, at: map[uint64]*Message{}}
	records, ended := t.Records(), map[uint64]bool{}
	for i := range records {
		if r := &records[i]; r.Kind == sim.KindDeliver || r.Kind == sim.KindMiss {
			ended[r.Cause] = true
		}
	}
	for i := range records {
		switch r := &records[i]; r.Kind {
		case sim.KindSend:
			n.sent(r, !r.Fate.Gone() && !ended[r.Seq])
		case sim.KindDeliver:
			n.delivered(r)
		}
	}
	var delays []sim.Time
	for _, m := range n.all {
		if m.conn.shared {
			m.Reply, m.request = nil, nil
		}
		if m.Arrived == nil || m.Arrived.Seq > end {
			n.at[m.Sent.Seq] = m
		} else {
			n.at[m.Arrived.Seq] = m
		}
		if m.Arrived != nil {
			delays = append(delays, m.Arrived.At-m.Sent.At)
		}
	}
	slices.Sort(delays)
	for _, m := range n.all {
		m.late = m.Arrived != nil && m.Arrived.At-m.Sent.At > max(lateFactor*delays[len(delays)/2], lateFloor)
	}
	return n
}

func (n *traffic) sent(r *sim.Record, underWay bool) {
	p, ok := parsePacket(r.Text)
	if !ok || p.injected {
		return
	}
	name, from, to := n.trace.NameOf(&r.Core), endpoint{r.Node, p.from}, endpoint{r.Peer, p.to}
	c, toServer := n.conns[[2]endpoint{from, to}], true
	if back := n.conns[[2]endpoint{to, from}]; c == nil && back != nil {
		c, toServer = back, false
	}
	if udp := strings.HasPrefix(name, "udp"); c == nil || name == "tcp.Syn" && !p.resent && r.Copy == 0 {
		c, toServer = &connection{incarnation: map[sim.NodeID]uint32{}, bySummary: map[string]*segment{}, shared: udp}, true
		n.conns[[2]endpoint{from, to}] = c
	}
	switch closes := p.fin || name == "tcp.Fin" || name == "tcp.Rst"; {
	case name == "tcp.Syn" || name == "tcp.SynAck":
		c.incarnation[r.Node] = r.Inc
	case closes && toServer && c.clientClosed == nil:
		c.clientClosed = r
	case closes && !toServer && c.serverClosed == nil:
		c.serverClosed = r
	}
	if p.size == "" || p.housekeeping() {
		return
	}
	key := p.from + p.checksum
	if original := c.bySummary[key]; original != nil && (p.resent || r.Copy > 0) {
		n.bySend[r.Seq] = original
		return
	}
	m := c.latest
	if m == nil || m.toServer != toServer || m.Sent.Cause != r.Cause || strings.HasPrefix(name, "udp") {
		m = &Message{Text: cmp.Or(p.title, p.size), words: wordsOf(p.title), Sent: r, conn: c, toServer: toServer, opaque: p.title == "" || p.title == "TLS"}
		c.add(m)
		n.all = append(n.all, m)
	}
	m.checksums, m.missing, m.underWay = m.checksums+p.checksum, m.missing+1, m.underWay || underWay
	s := &segment{Message: m}
	c.bySummary[key], n.bySend[r.Seq] = s, s
}

// add takes the first message of the server after a request for its reply.
func (c *connection) add(m *Message) {
	switch c.latest = m; {
	case m.toServer:
		c.shared, c.unanswered = c.shared || c.unanswered != nil, m
	case c.unanswered != nil && c.unanswered.Arrived != nil:
		m.request, c.unanswered.Reply = c.unanswered, m
		c.unanswered = nil
	}
}

func (n *traffic) delivered(r *sim.Record) {
	s := n.bySend[r.Cause]
	if s == nil || s.delivered {
		return
	}
	m := s.Message
	if inc, known := m.conn.incarnation[r.Node]; known && inc != r.Inc {
		m.stale = true
	} else if s.delivered, m.missing = true, m.missing-1; m.missing == 0 {
		closed, asked := m.conn.clientClosed, m
		if m.request != nil {
			asked = m.request
		}
		m.Arrived, m.abandoned = r, closed != nil && closed.At > asked.Sent.At // a client may close its half with the request
	}
}

// overBefore reports whether the server of a request was done with it before the step of a record.
func (m *Message) overBefore(r *sim.Record) bool {
	closed := m.conn.serverClosed
	return m.Arrived.Inc != r.Inc || m.Reply != nil && m.Reply.Sent.Seq < r.Cause || closed != nil && closed.Seq < r.Cause
}

// Lost reports whether the message has never reached its process, although the run went on.
func (m *Message) Lost() bool { return m.Arrived == nil && !m.underWay }

// Unanswered reports whether the message is a request that has got no reply.
func (m *Message) Unanswered() bool { return m.toServer && !m.conn.shared && m.Reply == nil }

// disturbed reports whether a message or its reply was lost or late. After a restart, a request on a stale connection is routine.
func (m *Message) disturbed() bool {
	return m != nil && (m.Lost() && !(m.stale && m.toServer) || m.late || m.abandoned && !m.conn.shared || m.Reply.disturbed())
}

// packet is what the summary of a packet says: "GET / (port 32769→80, 90 B, crc 120c5630, fin, resent)".
type packet struct {
	title, from, to string
	size, checksum  string // "" without data
	fin, resent     bool
	injected        bool // by a fault, so its node has not sent it
}

func parsePacket(summary string) (p packet, ok bool) {
	if i := strings.LastIndex(summary, " (port "); i >= 0 {
		p.title, summary = summary[:i], strings.TrimSuffix(summary[i+len(" ("):], ")")
	}
	if summary, ok = strings.CutPrefix(summary, "port "); !ok {
		return p, false
	}
	parts := strings.Split(summary, ", ")
	if len(parts) > 2 {
		p.size, p.checksum = parts[1], parts[2]
	}
	p.fin, p.resent = slices.Contains(parts, "fin"), slices.Contains(parts, "resent")
	p.injected = slices.Contains(parts, guests.ByFault)
	p.from, p.to, ok = strings.Cut(parts[0], "→")
	return p, ok
}

// housekeeping reports whether the data only keeps its protocol going: "[HTTP/2 PING]".
func (p *packet) housekeeping() bool {
	return strings.HasPrefix(p.title, "[") && strings.HasSuffix(p.title, "]")
}
