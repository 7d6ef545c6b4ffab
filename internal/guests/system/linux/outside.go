//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// A forward leads a TCP port of a guest that is alone to a server on another node.
type forward struct {
	port   uint16
	server wire.Addr
}

func (a *alone) forwardEvent(m *wire.Message) {
	a.forwards = append(a.forwards, forward{m.Local.Port(), m.Peer})
}

// leads reports whether it takes a connection to an address. The server's own host has the port too.
func (f forward) leads(to wire.Addr, local bool) bool {
	return to == f.server || to.Port() == f.port && (local || to.IP() == f.server.IP())
}

func (a *alone) hasServers() bool { return len(a.forwards) > 0 }

// forwarded returns where a connection to an address leads. The guest's own listener goes before a server.
func (t *stream) forwarded(to wire.Addr) wire.Addr {
	s := t.s
	local := s.net.isLocal(to.IP())
	if s.alone.deadline == 0 || local && s.net.tcp.lookup(t.local.inet, t.peer.inet, isListening) != nil {
		return to
	}
	for _, f := range s.alone.forwards {
		if f.leads(to, local) {
			return f.server
		}
	}
	s.missed(wire.MissedTCP, t.peer.inet)
	return to
}

// missed reports a local address or one of IPv4. The Data of the effect is the IP, if that is of IPv6.
func (s *system) missed(protocol int64, to wire.Addr) {
	m := wire.Message{Kind: wire.Missed, N: protocol, Peer: to}
	if ip := encodeIPv6(to); isIPv6(to) {
		m.Data = ip[:]
	}
	s.emit(&m)
}

// missedIPv6 precedes an attempt to reach another machine over IPv6.
func (p *endpoint) missedIPv6(ip [16]byte, port uint16) {
	m := wire.Message{Kind: wire.Missed, N: wire.MissedUDP, Peer: wire.Addr(port), Data: ip[:]}
	if p.isTCP() {
		m.N = wire.MissedTCP
	}
	if p.s.alone.deadline != 0 {
		p.s.emit(&m)
	}
}

// missedUnix follows an attempt to connect to a path or an abstract name that does not exist.
func (s *system) missedUnix(path string) {
	if s.alone.deadline != 0 {
		s.emit(&wire.Message{Kind: wire.Missed, N: wire.MissedUnix, Name: path})
	}
}

// The header of a DNS message (RFC 1035, 4.1.1): its size, and the bits of its third and fourth byte.
const (
	dnsHeader             = 12
	dnsResponse           = 0x80
	dnsRecursionAvailable = 0x80
	dnsNameError          = 3
)

// sendsOutside precedes each datagram, and reports whether it has taken it. It stands in for a name server that knows no name.
func (s *system) sendsOutside(from, to wire.Addr, data []byte) (taken bool) {
	local := s.net.isLocal(to.IP())
	switch {
	case s.alone.deadline == 0, local && s.udpSocketFor(from, to) != nil:
	case local && wire.IsEphemeral(to.Port()) && int(to.Port()) <= wire.FirstEphemeral+s.net.udp.last: // it was the guest's own
	case to == wire.NameServer && len(data) > dnsHeader:
		s.emit(&wire.Message{Kind: wire.Missed, N: wire.MissedName, Data: data[dnsHeader:]})
		answer := slices.Clone(data)
		answer[2] |= dnsResponse
		answer[3] = dnsRecursionAvailable | dnsNameError
		s.deliverDatagram(ipHeader{from: to, to: from}, answer)
		return true
	default:
		s.missed(wire.MissedUDP, to)
	}
	return false
}

// stamped adds the guest's time to an effect for a server, as it can be ahead of the simulator's. If steps are
// recorded, Data also gets its goroutine as N, and its line as Name.
func (s *system) stamped(m *wire.Message) *wire.Message {
	if !s.alone.hasServers() {
		return m
	}
	m.Time = hooks.Mono
	if s.alone.records && m.Kind == wire.Data {
		_, goroutine := hooks.Runtime.Current()
		m.N = int64(goroutine)
		m.Name = s.lineAboveDriver()
	}
	return m
}

// lineAboveDriver is the innermost line of the running goroutine in the tested module, or else in a dependency, or "".
func (s *system) lineAboveDriver() string {
	pcs := s.stalls.pcs[:hooks.Runtime.Callers(s.stalls.pcs[:])]
	if l := s.source.search(pcs, inModule); l != nil {
		return l.name
	}
	if l := s.source.first(pcs); l != nil {
		return l.name
	}
	return ""
}

// awaitsServer reports whether a goroutine waits on a connection to a server. An idle connection wakes none.
func (s *system) awaitsServer() bool {
	return slices.ContainsFunc(s.alone.connections, func(t *stream) bool {
		return t.id != 0 && (isAwaited(&t.readable) || isAwaited(&t.writable))
	})
}

func isAwaited(c *condition) bool {
	return len(c.waiters) > 0 || slices.ContainsFunc(c.epolls, func(e *epoll) bool { return len(e.readable.waiters) > 0 })
}

// track enters a connection to another node. Ranging over network.remote would change the order of the program's maps.
func (a *alone) track(t *stream) {
	if a.deadline != 0 {
		a.connections = slices.DeleteFunc(a.connections, func(old *stream) bool { return old.id == 0 })
		a.connections = append(a.connections, t)
	}
}
