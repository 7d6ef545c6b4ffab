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

	readable     *sim.Record // the arrival that lets its process read it, which may be that of an earlier message; nil if there is none
	housekeeping bool        // it only keeps its protocol going
	answer       string      // of a request: the part of Reply that is for it
	answers      []*Message  // of a reply: request, and the later ones that it answers too
	unpaired     bool        // its reply cannot be told, although those of others on its connection can
}

// An endpoint is a port of a node.
type endpoint struct {
	node sim.NodeID
	port string
}

// A connection is one of TCP, or the datagrams between two ports.
type connection struct {
	incarnation map[sim.NodeID]uint32 // of the processes at its ends
	shared      bool                  // requests overlap, and their replies have no known order, so they are not matched
	messages    []*Message            // in the order of sending, with the housekeeping
	multiplexed bool                  // it speaks HTTP/2

	clientClosed, serverClosed *sim.Record

	latest     *Message
	unanswered *Message            // the latest request, if it has no reply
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
	opened []*connection
	all    []*Message          // without the housekeeping
	at     map[uint64]*Message // by the record of its arrival, or else of its sending; with the housekeeping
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
	var every []*Message
	for _, c := range n.opened {
		c.pair()
		c.putInOrder()
		every = append(every, c.messages...)
	}
	n.all = slices.DeleteFunc(n.all, func(m *Message) bool { return m.housekeeping })
	var delays []sim.Time
	for _, m := range every {
		m.words = wordsOf(m.Text)
		if m.opaque {
			m.words = nil
		}
		m.abandoned = m.arrivedAfterClose()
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
	for _, m := range every {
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
		n.conns[[2]endpoint{from, to}], n.opened = c, append(n.opened, c)
	}
	switch closes := p.fin || name == "tcp.Fin" || name == "tcp.Rst"; {
	case name == "tcp.Syn" || name == "tcp.SynAck":
		c.incarnation[r.Node] = r.Inc
	case closes && toServer && c.clientClosed == nil:
		c.clientClosed = r
	case closes && !toServer && c.serverClosed == nil:
		c.serverClosed = r
	}
	if p.size == "" || p.title == fragment || strings.HasPrefix(p.title, "[HTTP") {
		c.multiplexed = c.multiplexed || strings.HasPrefix(p.title, "[HTTP/2")
		return
	}
	key := p.from + p.checksum
	if original := c.bySummary[key]; original != nil && (p.resent || r.Copy > 0) {
		n.bySend[r.Seq] = original
		return
	}
	m := c.latest
	if m == nil || m.toServer != toServer || !m.goesOn(r, &p) || strings.HasPrefix(name, "udp") {
		m = &Message{Text: cmp.Or(p.title, p.size), Sent: r, conn: c, toServer: toServer, opaque: p.title == "" || p.title == "TLS", housekeeping: p.housekeeping()}
		c.latest, c.messages, n.all = m, append(c.messages, m), append(n.all, m)
	} else {
		m.extend(&p)
	}
	m.checksums, m.missing, m.underWay = m.checksums+p.checksum, m.missing+1, m.underWay || underWay
	s := &segment{Message: m}
	c.bySummary[key], n.bySend[r.Seq] = s, s
}

// goesOn reports whether the next segment in its direction belongs to a message: it is sent in the same step, or has the body of a request.
func (m *Message) goesOn(r *sim.Record, p *packet) bool {
	return m.Sent.Cause == r.Cause || m.toServer && !m.conn.multiplexed && strings.HasPrefix(p.title, "…")
}

// extend adds the text of a further segment.
func (m *Message) extend(p *packet) {
	m.Arrived = nil
	switch {
	case m.opaque || p.title == "" || len(m.Text) > longestText:
	case strings.HasPrefix(p.title, "…"):
		m.Text += " " + strings.TrimSpace(strings.TrimPrefix(p.title, "…"))
	case strings.HasPrefix(p.title, "[PostgreSQL") && !m.housekeeping:
	case strings.HasPrefix(m.Text, "[PostgreSQL"):
		m.Text = p.title
	case m.housekeeping && p.housekeeping():
		m.Text = "[" + unbracketed(m.Text, true) + "; " + unbracketed(p.title, true) + "]"
	default:
		m.Text = unbracketed(m.Text, m.housekeeping) + "; " + unbracketed(p.title, p.housekeeping())
	}
	m.housekeeping = m.housekeeping && p.housekeeping()
}

func unbracketed(text string, housekeeping bool) string {
	if housekeeping {
		return text[1 : len(text)-1]
	}
	return text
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
		m.Arrived = r
	}
}

// putInOrder finds out when each message can be read: TCP holds it back until those before it have arrived.
func (c *connection) putInOrder() {
	previous := map[bool]*Message{}
	for _, m := range c.messages {
		m.readable = m.Arrived
		if p := previous[m.toServer]; p != nil && m.Arrived != nil && (p.readable == nil || p.readable.Seq > m.Arrived.Seq) {
			m.readable = p.readable
		}
		previous[m.toServer] = m
	}
}

// answeredBefore reports whether the sender of a request can read its reply before a record.
func (m *Message) answeredBefore(r *sim.Record) bool {
	return m.Reply != nil && m.Reply.readable != nil && m.Reply.readable.Seq < r.Seq
}

// arrivedAfterClose reports whether the client had closed the connection when a message arrived. It may close its half with the request.
func (m *Message) arrivedAfterClose() bool {
	closed, asked := m.conn.clientClosed, cmp.Or(m.request, m)
	return m.Arrived != nil && closed != nil && closed.Seq < m.Arrived.Seq && closed.At > asked.Sent.At
}

// overBefore reports whether the server of a request was done with it before the step of a record.
func (m *Message) overBefore(r *sim.Record) bool {
	closed := m.conn.serverClosed
	return m.Arrived.Inc != r.Inc || m.Reply != nil && m.Reply.Sent.Seq < r.Cause || closed != nil && closed.Seq < r.Cause
}

// Lost reports whether the message has never reached its process, although the run went on.
func (m *Message) Lost() bool { return m.Arrived == nil && !m.underWay }

// Unanswered reports whether the message is a request that has got no reply.
func (m *Message) Unanswered() bool {
	return m.toServer && !m.conn.shared && !m.unpaired && m.Reply == nil
}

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

// fragment is the title of a part of a message that another segment shows.
const fragment = "[part of a message]"

// housekeeping reports whether the data only keeps its protocol going: "[HTTP/2 PING]".
func (p *packet) housekeeping() bool {
	return strings.HasPrefix(p.title, "[") && strings.HasSuffix(p.title, "]")
}
