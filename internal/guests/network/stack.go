package network

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"distsim/internal/guests/container"
	"distsim/internal/guests/system/wire"
	"distsim/internal/kernel/hosted"
	"distsim/internal/semantics"
	"distsim/sim"
)

// The errors of Linux, whatever the host is.
const (
	errAddressInUse = 98
	errReset        = 104
	errTimedOut     = 110
	errRefused      = 111
	errNoRoute      = 113
)

// Stack is the network of one incarnation. Apply and Handle change its state; Flush sends what follows from that.
type Stack struct {
	// RefusedLocal is told of a connection to a port that is open only on localhost; may be nil.
	RefusedLocal func(port uint16)

	TimeWait *TimeWait         // of its machine; may be nil
	Rules    semantics.Rules   // select its timeouts
	Decodes  bool              // its segments have their parts also in a run that is not recorded
	Secrets  container.Secrets // only the receiving program sees them

	// Watch, if set, gets the title of each new segment with data, in a recorded run.
	Watch func(connection int64, incoming bool, title string)

	env     *sim.Env
	kernel  hosted.Network
	machine hosted.Machine // replaces env when the node is down
	tell    func(*wire.Message)
	exited  bool

	ports    map[uint16]listener
	loopback map[uint16]bool // the ports on which the guest listens only there
	conns    map[int64]*conn
	incoming map[origin]*conn // those that peers have opened
	lastID   int64            // of these
	names    map[service]string

	touched []*conn // since the last Flush
	timers  timers
	alarm   time.Duration // when the kernel's timer is due; 0: never
}

// A listener has the options that its connections inherit.
type listener struct {
	state  int64 // wire.PortOpen or wire.PortFull
	reuse  wire.Reuse
	buffer wire.Buffer // for receiving
}

// origin is the end that has opened a connection.
type origin struct {
	node sim.NodeID
	end  uint64
}

type service struct {
	protocol string
	port     uint16
}

// New returns the stack of a node, which passes events for the guest to tell.
func New(env *sim.Env, kernel hosted.Network, tell func(*wire.Message)) *Stack {
	s := &Stack{
		env: env, kernel: kernel, tell: tell,
		ports: map[uint16]listener{}, loopback: map[uint16]bool{},
		conns: map[int64]*conn{}, incoming: map[origin]*conn{}, names: map[service]string{},
	}
	kernel.Outlive(s)
	return s
}

// Listens reports whether a TCP port is open.
func (s *Stack) Listens() bool { return len(s.ports) > 0 }

// LoopbackPorts lists the TCP ports that are open only on localhost.
func (s *Stack) LoopbackPorts() []uint16 {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.loopback)), func(port uint16) bool { return !s.loopback[port] })
}

// Apply carries out an effect of the guest. It ignores one that makes no sense.
func (s *Stack) Apply(m *wire.Message) {
	switch m.Kind {
	case wire.Listen:
		s.loopback[m.Local.Port()] = m.Peer.IsLoopback()
		s.ports[m.Local.Port()] = listener{m.N, wire.Reuse(m.Time), wire.Buffer(m.ID)}
		if m.N != wire.PortOpen && m.N != wire.PortFull {
			delete(s.ports, m.Local.Port())
		}
	case wire.Connect:
		s.connect(m)
	case wire.Taken:
		if c := s.conns[m.ID]; c != nil {
			c.taken, c.resets = m.N, m.Time != 0
		}
	case wire.Datagram, wire.Unreachable:
		s.sendDatagram(m)
	default:
		if c := s.conns[m.ID]; c != nil && !c.orphan && c.state != accepting {
			s.touch(c)
			c.apply(m)
		}
	}
}

// Handle takes a packet or the stack's timer, and ignores other messages.
func (s *Stack) Handle(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case timerDue:
		s.alarm = 0
		s.expire()
	case *packet:
		switch {
		case m.udp:
			s.onDatagram(from, m)
		case m.name == syn:
			s.onSyn(from, m)
		default:
			s.onSegment(from, m)
		}
	}
}

// Flush sends what is due. Writes since the last Flush share segments, and acknowledgements ride on them.
func (s *Stack) Flush() {
	if len(s.touched) == 0 && s.alarm == s.timers.next() {
		return
	}
	for _, c := range s.touched {
		if c.state != closed {
			c.flush()
		}
		c.touched = false
		s.timers.set(c, c.deadline())
	}
	clear(s.touched)
	s.touched = s.touched[:0]
	s.arm()
}

// Exit closes the sockets of a process that has ended on a machine that lives on.
func (s *Stack) Exit() {
	s.exited = true
	clear(s.ports)
	for _, id := range slices.Sorted(maps.Keys(s.conns)) {
		c := s.conns[id]
		s.touch(c)
		c.closeAtExit()
	}
	s.Flush()
}

// TakeOver implements hosted.Survivor.
func (s *Stack) TakeOver(m hosted.Machine) {
	s.machine, s.alarm = m, 0
	s.Exit()
}

// Receive implements hosted.Survivor.
func (s *Stack) Receive(from uint32, message any) {
	s.Handle(sim.NodeID(from), message)
	s.Flush()
}

func (s *Stack) touch(c *conn) {
	if !c.touched {
		c.touched = true
		s.touched = append(s.touched, c)
	}
}

// now is never 0, which stands for no time.
func (s *Stack) now() time.Duration { return s.env.Elapsed() + 1 }

// send does not wait for syncs: those hold up only the goroutine that has asked for them.
func (s *Stack) send(to sim.NodeID, p *packet) {
	switch {
	case to == 0:
	case s.machine != nil:
		s.machine.Send(uint32(to), p)
	default:
		s.env.SendNow(to, p)
	}
}

// name is that of the packets that carry the data of a service.
func (s *Stack) name(protocol string, port uint16) string {
	name, ok := s.names[service{protocol, port}]
	if !ok {
		name = protocol + ":" + strconv.Itoa(int(port))
		s.names[service{protocol, port}] = name
	}
	return name
}
