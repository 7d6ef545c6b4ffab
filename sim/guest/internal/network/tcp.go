package network

import (
	"fmt"
	"slices"
	"syscall"
	"time"

	"distsim/sim"
	"distsim/sim/guest/internal/system/wire"
	"distsim/sim/internal/hosted"
)

// A segment is a message of the kernel, which may lose, double and reorder it. Segments are
// numbered, not bytes; Ack is the number of the first that has not come.
type segment struct {
	Kind     string // Syn, SynAck, Data, Fin, Ack, Rst, Datagram
	Conn     int64
	From, To int64 // ports
	Seq, Ack int
	Data     []byte
}

func (s *segment) TypeName() string {
	if s.Kind == "Datagram" {
		return "udp.Datagram"
	}
	return names[s.Kind]
}

var names = map[string]string{"Syn": "tcp.Syn", "SynAck": "tcp.SynAck", "Data": "tcp.Data", "Fin": "tcp.Fin", "Ack": "tcp.Ack", "Rst": "tcp.Rst"}

func (s *segment) Size() int { return 40 + len(s.Data) }
func (s *segment) Summary() string {
	return fmt.Sprintf(":%d>:%d #%d %dB %.32q", s.From, s.To, s.Seq, len(s.Data), s.Data)
}

type conn struct {
	id, here, there int64
	peer            sim.NodeID
	unacked         []*segment
	sent, got       int
	early           map[int]*segment
	tries           int
	owes, closed    bool
}

// Stack is the network of one incarnation.
type Stack struct {
	*sim.Env
	tell  func(*wire.Message)
	conns map[int64]*conn
	ports map[int64]bool
}

type (
	resend struct{ id int64 }
	ackDue struct{ id int64 }
)

func (resend) TypeName() string { return "tcp.resend" }
func (ackDue) TypeName() string { return "tcp.ackDue" }

const rto, ackDelay = 200 * time.Millisecond, 40 * time.Millisecond

func (n *Stack) put(c *conn, s segment) {
	s.Conn, s.From, s.To, s.Ack = c.id, c.here, c.there, c.got
	if c.owes {
		c.owes = false
		n.Cancel(ackDue{c.id})
	}
	if c.peer != 0 {
		n.SendNow(c.peer, &s) // a sync holds up only the goroutine that asked for it
	}
}

func (n *Stack) push(c *conn, kind string, data []byte) {
	s := &segment{Kind: kind, Seq: c.sent, Data: slices.Clone(data)}
	c.sent++
	if c.unacked = append(c.unacked, s); len(c.unacked) == 1 {
		n.Arm(resend{c.id}, rto)
	}
	n.put(c, *s)
}

func (n *Stack) drop(c *conn, why syscall.Errno) {
	delete(n.conns, c.id)
	n.Cancel(resend{c.id})
	n.Cancel(ackDue{c.id})
	if !c.closed {
		n.tell(&wire.Message{Kind: wire.Reset, ID: c.id, Errno: int64(why)})
	}
}

// request does what the guest asks of the network.
func (n *Stack) Apply(m *wire.Message) {
	switch c := n.conns[m.ID]; {
	case m.Kind == wire.Listen:
		n.ports[int64(m.Local)] = m.N == 1
	case m.Kind == wire.Datagram:
		if to := n.nodeAt(int64(m.Peer) >> 16); to != 0 {
			n.SendNow(to, &segment{Kind: "Datagram", From: int64(m.Local), To: int64(m.Peer) & 0xffff, Data: slices.Clone(m.Data)})
		}
	case m.Kind == wire.Connect:
		c = &conn{id: m.ID, here: int64(m.Local), there: int64(m.Peer) & 0xffff, peer: n.nodeAt(int64(m.Peer) >> 16)}
		n.conns[c.id] = c
		n.push(c, "Syn", nil)
	case c == nil:
	case m.Kind == wire.Data:
		n.push(c, "Data", m.Data)
	case m.Kind == wire.Fin && c.got > 0:
		n.push(c, "Fin", nil)
	case m.Kind == wire.Close:
		if c.closed = true; c.got == 0 {
			n.drop(c, 0)
		}
	}
}

// network handles segments and the timers of TCP.
func (n *Stack) Handle(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case ackDue:
		n.put(n.conns[m.id], segment{Kind: "Ack"})
	case resend:
		c := n.conns[m.id]
		if c.tries++; c.tries > 15 {
			n.drop(c, syscall.ETIMEDOUT)
			return
		}
		n.put(c, *c.unacked[0])
		n.Arm(m, min(rto<<c.tries, 2*time.Minute))
	case *segment:
		n.segment(from, m)
	}
}

func (n *Stack) segment(from sim.NodeID, s *segment) {
	c := n.conns[s.Conn]
	switch {
	case s.Kind == "Datagram":
		n.tell(&wire.Message{Kind: wire.Datagram, Peer: Address(from) | wire.Addr(s.From), Local: wire.Addr(s.To), Data: s.Data})
		return
	case s.Kind == "Rst":
		if c != nil && c.got == 0 {
			n.drop(c, syscall.ECONNREFUSED)
		} else if c != nil {
			n.drop(c, syscall.ECONNRESET)
		}
		return
	case c == nil && s.Kind == "Syn" && n.ports[s.To]:
		c = &conn{id: s.Conn, here: s.To, there: s.From, peer: from, got: 1}
		n.conns[c.id] = c
		n.tell(&wire.Message{Kind: wire.Accepted, ID: c.id, Peer: Address(from) | wire.Addr(s.From), Local: wire.Addr(s.To)})
		n.push(c, "SynAck", nil)
		return
	case c == nil || c.closed && s.Kind == "Data" && s.Seq >= c.got:
		n.SendNow(from, &segment{Kind: "Rst", Conn: s.Conn, From: s.To, To: s.From})
		if c != nil {
			n.drop(c, 0)
		}
		return
	}
	if len(c.unacked) > 0 && c.unacked[0].Seq < s.Ack {
		c.unacked = c.unacked[min(len(c.unacked), s.Ack-c.unacked[0].Seq):]
		if n.Cancel(resend{c.id}); len(c.unacked) > 0 {
			n.Arm(resend{c.id}, rto)
			for _, again := range c.unacked[:min(c.tries, 1)*len(c.unacked)] { // the way is free again
				n.put(c, *again)
			}
		}
		c.tries = 0
	}
	if s.Kind == "Ack" {
		return
	}
	if s.Seq > c.got {
		if c.early == nil {
			c.early = map[int]*segment{}
		}
		c.early[s.Seq] = s
	}
	for ; s != nil && s.Seq == c.got; s = c.early[c.got] {
		delete(c.early, c.got)
		if c.got++; !c.closed {
			kind := wire.Data
			if s.Kind == "SynAck" {
				kind = wire.Connected
			} else if s.Kind == "Fin" {
				kind = wire.Fin
			}
			n.tell(&wire.Message{Kind: kind, ID: c.id, Data: s.Data})
		}
	}
	if !c.owes {
		c.owes = true
		n.Arm(ackDue{c.id}, ackDelay)
	}
}

// New returns the stack of a node, which passes events for the guest to tell.
func New(env *sim.Env, _ hosted.Kernel, tell func(*wire.Message)) *Stack {
	return &Stack{Env: env, tell: tell, conns: map[int64]*conn{}, ports: map[int64]bool{}}
}

// Flush ends a batch of effects.
func (n *Stack) Flush() {}

// Exit closes the sockets of a process that has ended on a machine that lives on.
func (n *Stack) Exit() {}

// Address is that of a node: servers are 10.0.0.1 and so on, clients 10.0.1.1 and so on.
func Address(id sim.NodeID) wire.Addr {
	if id.IsClient() {
		return wire.Addr(10<<24|1<<8|id.Ordinal()) << 16
	}
	return wire.Addr(10<<24|id.Ordinal()) << 16
}

// IP spells the address of a node.
func IP(id sim.NodeID) string {
	a := Address(id) >> 16
	return fmt.Sprintf("10.0.%d.%d", a>>8&255, a&255)
}

// Files are those that name lookup reads, by path.
func Files(env *sim.Env) map[string]string {
	hosts := "127.0.0.1 localhost\n"
	for _, s := range env.Servers() {
		hosts += fmt.Sprintf("%s %v\n", IP(s), s)
	}
	return map[string]string{"/etc/hosts": hosts, "/etc/nsswitch.conf": "hosts: files\n"}
}

func (n *Stack) nodeAt(ip int64) sim.NodeID {
	switch k := int(ip & 255); {
	case k > 0 && ip>>8 == 10<<16 && k <= len(n.Servers()):
		return sim.Server(k)
	case k > 0 && ip>>8 == 10<<16|1:
		return sim.Client(k)
	}
	return 0
}
