package network

import (
	"math"
	"time"

	"distsim/internal/guests/system/wire"
	"distsim/sim"
)

type state int

const (
	connecting state = iota // Syn is sent
	accepting               // SynAck is sent, and the guest does not know the connection yet
	established
	closed
)

// A conn is one end of a TCP connection.
type conn struct {
	stack          *Stack
	id             int64 // for the guest; odd if it has opened the connection
	peer           sim.NodeID
	port, peerPort uint16
	end, peerEnd   uint64   // see packet.source
	name           string   // of its data segments
	decoder        *decoder // nil unless the run is recorded, or the stack Decodes

	state   state
	orphan  bool // the guest has closed it
	lingers bool // and waits until the peer has acknowledged everything
	resets  bool // closing resets it: it is not accepted yet, or SO_LINGER is 0
	reuse   wire.Reuse
	sender
	receiver

	timeouts wire.Timeouts
	heardAt  time.Duration // when the latest segment arrived
	probes   int           // of keep-alive, since then
	probedAt time.Duration

	touched bool
	due     time.Duration // its key in the stack's timers; 0: it is not among them
	index   int           // its place there
}

func (s *Stack) open(id int64, peer sim.NodeID, port, peerPort uint16) *conn {
	c := &conn{stack: s, id: id, peer: peer, port: port, peerPort: peerPort, end: uint64(s.env.Incarnation())<<32 | uint64(id)}
	s.conns[id] = c
	s.touch(c)
	return c
}

func (s *Stack) connect(m *wire.Message) {
	if m.ID < 0 || m.ID > math.MaxUint32 || m.ID%2 == 0 || s.conns[m.ID] != nil {
		return
	}
	c := s.open(m.ID, s.nodeAt(m.Peer), m.Local.Port(), m.Peer.Port())
	c.name, c.reuse = s.name("tcp", c.peerPort), wire.Reuse(m.N)
	g := segment{name: syn}
	if s.kernel.Recorded() || s.Decodes {
		c.decoder = new(decoder)
		g.aside = asideOf(c.decoder)
	}
	c.enqueue(g)
}

func (s *Stack) onSyn(from sim.NodeID, p *packet) {
	c := s.incoming[origin{from, p.source}]
	switch {
	case c != nil && c.state == accepting:
		s.touch(c)
		c.flight[0].due = true
	case c != nil || s.ports[p.to].state == wire.PortFull:
		return
	case s.ports[p.to].state == wire.PortClosed:
		if s.loopback[p.to] && s.RefusedLocal != nil {
			s.RefusedLocal(p.to)
		}
		s.reject(from, p)
		return
	default:
		s.lastID += 2
		c = s.open(s.lastID, from, p.to, p.from)
		c.name, c.state, c.peerEnd, c.expected = s.name("tcp", c.port), accepting, p.source, 1
		s.incoming[origin{from, p.source}], c.resets = c, true
		c.reuse, c.receiveBuffer = s.ports[p.to].reuse, s.ports[p.to].buffer
		if p.aside != nil {
			c.decoder = p.aside().(*decoder)
		}
		c.enqueue(segment{name: synAck})
	}
	c.noteStamp(p)
}

func (s *Stack) onSegment(from sim.NodeID, p *packet) {
	c := s.conns[int64(uint32(p.target))]
	if c == nil || c.end != p.target || c.peer != from || c.state != connecting && c.peerEnd != p.source {
		if p.name == rst || len(p.data) > 0 { // either resets an end that an earlier process has closed
			s.TimeWait.remove(s.addresses(p.to, from, p.from))
		}
		s.reject(from, p)
		return
	}
	s.touch(c)
	if p.name == rst {
		c.onReset(p)
		return
	}
	if c.state != established && !c.establish(p) {
		return
	}
	c.heardAt, c.probes = s.now(), 0
	c.onAck(p)
	if c.delivered() {
		c.endLinger()
	}
	switch {
	case p.name == probe:
		c.ackNow = true
	case p.stamp != 0:
		c.onNumbered(p)
	}
}

// reject answers a segment that belongs to no connection. A reset is never answered.
func (s *Stack) reject(from sim.NodeID, p *packet) {
	if p.name != rst {
		s.send(from, &packet{name: rst, from: p.to, to: p.from, source: p.target, target: p.source, seq: p.ack})
	}
}

// establish ends the handshake with the peer's answer, if it can.
func (c *conn) establish(p *packet) bool {
	s := c.stack
	switch {
	case c.state == connecting && p.name == synAck:
		c.peerEnd = p.source
		s.tell(&wire.Message{Kind: wire.Connected, ID: c.id})
	case c.state == connecting || s.ports[c.port].state == wire.PortFull:
		return false
	case s.ports[c.port].state == wire.PortClosed:
		c.abort(0)
		return false
	default:
		c.receiveBuffer = 0 // until the guest says otherwise; its listener may have changed
		s.tell(&wire.Message{Kind: wire.Accepted, ID: c.id, Peer: Address(c.peer) | wire.Addr(c.peerPort), Local: wire.Addr(c.port)})
	}
	c.state = established
	return true
}

// onReset lets the data that a reset has overtaken arrive first. If that is lost, the acknowledgement draws
// another reset.
func (c *conn) onReset(p *packet) {
	switch {
	case c.state == connecting:
		c.drop(errRefused)
	case p.seq > c.expected:
		c.resetAfter = p.seq
		c.ackLater()
	default:
		c.drop(errReset)
	}
}

func (c *conn) apply(m *wire.Message) {
	switch {
	case m.Kind == wire.Configure:
		c.timeouts = m.Timeouts()
	case m.Kind == wire.Buffers:
		c.sendBuffer, c.receiveBuffer = wire.Buffer(m.N), wire.Buffer(m.Time)
		c.credit()
		c.onRead(0)
	case m.Kind == wire.Close:
		c.lingers = m.N != 0
		c.close()
		if c.delivered() {
			c.endLinger()
		}
	case m.Kind == wire.Reset:
		c.flushData()
		c.abort(0)
	case c.state != established:
	case m.Kind == wire.Data:
		c.write(m.Data)
	case m.Kind == wire.Fin:
		c.shutDown()
	case m.Kind == wire.Credit:
		c.onRead(m.N)
	}
}

// close leaves a connection to finish by itself.
func (c *conn) close() {
	switch {
	case c.orphan:
	case c.state != established:
		c.abort(0)
	default:
		c.orphan, c.progressAt = true, c.stack.now()
		c.shutDown()
	}
}

// closeAtExit does what the guest's close would.
func (c *conn) closeAtExit() {
	c.lingers = false
	if !c.orphan && c.state == established && (c.resets || c.taken < c.received) {
		c.flushData()
		c.abort(0)
		return
	}
	c.close()
}

// abort is drop with a reset for the peer.
func (c *conn) abort(errno int64) {
	known := c.state != connecting
	c.drop(errno)
	if known {
		c.transmit(&packet{name: rst, seq: c.nextSeq})
	}
}

// drop forgets a connection, and gives the guest an error unless that is 0.
func (c *conn) drop(errno int64) {
	s := c.stack
	if errno != 0 && !c.orphan && c.state != accepting {
		s.tell(&wire.Message{Kind: wire.Reset, ID: c.id, Errno: errno})
	}
	if c.closedFirst {
		s.TimeWait.remove(s.addresses(c.port, c.peer, c.peerPort))
	}
	c.endLinger()
	c.state = closed
	delete(s.conns, c.id)
	if key := (origin{c.peer, c.peerEnd}); s.incoming[key] == c {
		delete(s.incoming, key)
	}
}

// delivered reports whether the peer has acknowledged the whole stream, and its end.
func (c *conn) delivered() bool { return c.finSent && len(c.flight) == 0 }

// endLinger lets a close return that waits under SO_LINGER.
func (c *conn) endLinger() {
	if c.lingers {
		c.lingers = false
		c.stack.tell(&wire.Message{Kind: wire.Close, ID: c.id})
	}
}

func (c *conn) flush() {
	c.flushData()
	finished := c.delivered() && c.finReceived
	if c.ackNow || finished && c.ackAt != 0 {
		c.transmit(&packet{name: ack})
	}
	if finished {
		c.drop(0)
		c.holdPort()
	}
}

func (c *conn) watch(incoming bool, title string) {
	if c.stack.Watch != nil {
		c.stack.Watch(c.id, incoming, title)
	}
}

// transmit addresses a segment, adds the acknowledgement and sends it.
func (c *conn) transmit(p *packet) {
	p.from, p.to, p.source, p.target = c.port, c.peerPort, c.end, c.peerEnd
	c.acknowledge(p)
	c.stack.send(c.peer, p)
}
