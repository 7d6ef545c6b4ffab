//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// network is the state that the sockets share. Traffic within the machine stays in the guest; the simulator
// carries the rest.
type network struct {
	ip       uint32 // of eth0
	hasIPv6  bool   // on loopback, for all programs; see allowsIPv6
	tcp, udp portTable
	unix     map[string]*stream // that are bound, by unixKey
	remote   map[int64]*stream  // connections with other nodes, by their number in the protocol
	closing  []*stream          // those whose close waits; see lingerOn
	lastID   int64
	random   uint64
}

const (
	anyIP      = 0
	loopbackIP = 127<<24 | 1
)

func isLoopback(ip uint32) bool { return ip>>24 == 127 }

// isGroup reports whether an address is for multicast or broadcast.
func isGroup(ip uint32) bool { return ip>>28 == 0xe || ip == 1<<32-1 || ip == 10<<24|(1<<24-1) }

// isClient reports whether the node is one: those have the addresses from 10.0.1.1 on.
func (n *network) isClient() bool { return n.ip>>8&0xff != 0 }

func (n *network) isLocal(ip uint32) bool { return ip == anyIP || ip == n.ip || isLoopback(ip) }

// route returns the two addresses that a packet from a bound address to a destination has.
func (n *network) route(bound, to wire.Addr) (source, destination wire.Addr) {
	if to.IP() == anyIP {
		to = withIP(to, loopbackIP)
	}
	switch {
	case bound.IP() != anyIP:
		return bound, to
	case isLoopback(to.IP()):
		return withPort(withIP(to, loopbackIP), bound.Port()), to
	}
	return wire.At(n.ip, bound.Port()), to
}

// draw returns a number below limit, from a stream that the program does not share (xorshift64*).
func (n *network) draw(limit int) int {
	n.random ^= n.random >> 12
	n.random ^= n.random << 25
	n.random ^= n.random >> 27
	return int(n.random * 0x2545f4914f6cdd1d >> 32 % uint64(limit))
}

func (s *system) initNetwork() {
	s.net = network{
		tcp: portTable{bound: map[uint16][]socket{}}, udp: portTable{bound: map[uint16][]socket{}},
		unix: map[string]*stream{}, remote: map[int64]*stream{}, lastID: -1,
	}
	hooks.Poller = &poller{s: s}
	s.calls[syscall.SYS_PIPE2] = s.pipe2
	s.initSockets()
}

// bootNetwork lets each incarnation begin at another ephemeral port.
func (s *system) bootNetwork(m *wire.Message) {
	s.net.ip, s.net.random = m.Local.IP(), hooks.Runtime.Random()|1
	s.net.hasIPv6 = m.Errno != 0
	s.net.tcp.last = int(m.N-1) * 1000
	s.net.udp.last = s.net.tcp.last
}

func (s *system) networkEvent(m *wire.Message) {
	local := wire.At(s.net.ip, m.Local.Port())
	if m.Peer.IsLoopback() { // it is diverted
		local = withPort(withIP(m.Peer, loopbackIP), m.Local.Port())
	}
	switch m.Kind {
	case wire.Datagram:
		if !s.deliverDatagram(ipHeader{m.Peer, local, byte(m.ID)}, m.Data) && m.N == 1 {
			s.emit(&wire.Message{Kind: wire.Unreachable, Local: local, Peer: m.Peer})
		}
	case wire.Unreachable:
		if u := s.udpSocketFor(m.Peer, local); u != nil {
			u.refused()
		}
	case wire.Accepted:
		s.acceptRemote(m.ID, m.Peer, local)
	case wire.Close:
		s.net.endLinger(m.ID)
	default:
		if t := s.net.remote[m.ID]; t != nil {
			t.onEvent(m)
		}
	}
}

// A portTable holds the sockets of one protocol that are bound.
type portTable struct {
	bound map[uint16][]socket
	last  int // counts the ephemeral ports that have been tried

	diverted []wire.Addr // see wire.Divert
}

// diverts reports whether the simulator can answer at a local address.
func (t *portTable) diverts(to wire.Addr) bool {
	return to.IsLoopback() && (slices.Contains(t.diverted, to) || slices.Contains(t.diverted, wire.At(anyIP, to.Port())))
}

// bind gives a socket an address; port 0 is any that is free.
func (t *portTable) bind(k socket, a wire.Addr) errno {
	const count = wire.LastEphemeral - wire.FirstEphemeral + 1
	for tries := 0; a.Port() == 0 && tries < count; tries++ {
		t.last++
		if port := uint16(wire.FirstEphemeral + t.last%count); len(t.bound[port]) == 0 {
			a = withPort(a, port)
		}
	}
	if a.Port() == 0 || t.conflicts(k, a) {
		return syscall.EADDRINUSE
	}
	k.base().local.inet = a
	t.bound[a.Port()] = append(t.bound[a.Port()], k)
	return 0
}

func (t *portTable) conflicts(k socket, a wire.Addr) bool {
	return slices.ContainsFunc(t.bound[a.Port()], func(other socket) bool {
		taken := other.base().local.inet
		if other == k || !k.base().covers(a, taken) && !other.base().covers(taken, a) {
			return false
		}
		both := func(o option) bool { return k.base().options[o] != 0 && other.base().options[o] != 0 }
		return !both(optReusePort) && (!both(optReuseAddr) || isListening(other))
	})
}

func (t *portTable) release(k socket) {
	port := k.base().local.inet.Port()
	t.bound[port] = slices.DeleteFunc(t.bound[port], func(other socket) bool { return other == k })
	if len(t.bound[port]) == 0 {
		delete(t.bound, port)
	}
}

// lookup returns the socket that gets a packet, or nil. A specific address goes before the wildcard, and that
// before a dual-stack socket. Sockets that share an address share its traffic by the sender's port.
func (t *portTable) lookup(from, to wire.Addr, eligible func(socket) bool) socket {
	for _, a := range [...]wire.Addr{to, withIP(to, anyIP), withPort(anyIPv6, to.Port())} {
		group := make([]socket, 0, 4)
		for _, k := range t.bound[to.Port()] {
			if p := k.base(); p.local.inet == a && p.covers(a, to) && eligible(k) {
				group = append(group, k)
			}
		}
		if len(group) > 0 {
			return group[int(from.Port())%len(group)]
		}
	}
	return nil
}

// bindInet is bind(2) for TCP and UDP.
func (s *system) bindInet(t *portTable, k socket, a wire.Addr) errno {
	switch {
	case k.base().local.inet.Port() != 0, k.base().options[optIPv6Only] != 0 && !isIPv6(a):
		return syscall.EINVAL
	case !s.net.isLocal(a.IP()):
		return syscall.EADDRNOTAVAIL
	}
	return t.bind(k, a)
}

// autobind gives a socket a port unless it has one.
func (t *portTable) autobind(k socket) errno {
	if wildcard := k.base().local.inet; wildcard.Port() == 0 && t.bind(k, wildcard) != 0 {
		return syscall.EADDRNOTAVAIL
	}
	return 0
}
