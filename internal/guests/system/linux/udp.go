//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// datagramOverhead is about what Linux charges a receive buffer for a datagram, beside its payload.
const datagramOverhead = 768

// maxSegments is into how many datagrams one buffer can be cut.
const maxSegments = 64

// An ipHeader is what a datagram has beside its payload.
type ipHeader struct {
	from, to wire.Addr
	tos      byte // or the traffic class of IPv6
}

type datagram struct {
	ipHeader
	data []byte
}

type udpSocket struct {
	endpoint
	queue               []datagram
	queued              int64    // bytes, with overhead
	latest              ipHeader // of what the last call of receive has returned; zero if that was no datagram
	readShut, writeShut bool
}

func (u *udpSocket) bind(a sockaddr) errno { return u.s.bindInet(&u.s.net.udp, u, a.inet) }

// route binds the socket if need be, and returns the addresses of a datagram.
func (u *udpSocket) route(to wire.Addr) (source, destination wire.Addr, e errno) {
	n := &u.s.net
	switch e = u.checkVersion(to); {
	case isGroup(to.IP()):
		_, e = u.s.refuse("multicast or broadcast", syscall.ENETUNREACH)
	case e != 0:
	case isLoopback(u.local.inet.IP()) && !n.isLocal(to.IP()):
		e = syscall.EINVAL
	default:
		e = n.udp.autobind(u)
	}
	source, destination = n.route(u.local.inet, to)
	return source, destination, e
}

func (u *udpSocket) connect(to sockaddr) errno {
	source, destination, e := u.route(to.inet)
	if e == 0 {
		u.local.inet = source
		u.peer.inet = destination
		u.connected = true
	}
	return e
}

func (u *udpSocket) send(b []byte, to *sockaddr) (int, errno) { return u.sendWith(b, to, nil) }

// sendWith is send with control messages.
func (u *udpSocket) sendWith(b []byte, to *sockaddr, control []byte) (int, errno) {
	switch {
	case to == nil && !u.connected:
		return 0, syscall.EDESTADDRREQ
	case to == nil:
		to = &u.peer
	case to.inet.Port() == 0:
		return 0, syscall.EINVAL
	}
	t, e := u.prepare(to.inet, control)
	switch {
	case e != 0:
		return 0, e
	case len(b) > maxPayload(t.to):
		return 0, syscall.EMSGSIZE
	case u.pending != 0:
		return 0, u.takeError()
	case u.writeShut:
		return 0, syscall.EPIPE
	case t.segment == 0 || len(b) == 0:
		u.transmit(t.ipHeader, b)
	case len(b) > maxSegments*t.segment:
		return 0, syscall.EINVAL
	default:
		for at := 0; at < len(b); at += t.segment {
			u.transmit(t.ipHeader, b[at:min(at+t.segment, len(b))])
		}
	}
	return len(b), 0
}

// maxPayload is larger for IPv6, whose limit does not count its own header.
func maxPayload(to wire.Addr) int {
	if isIPv6(to) {
		return wire.MaxDatagram + 20
	}
	return wire.MaxDatagram
}

// prepare combines the route, the socket's options and the control messages.
func (u *udpSocket) prepare(to wire.Addr, control []byte) (t transmission, e errno) {
	if t.from, t.to, e = u.route(to); e != 0 {
		return t, e
	}
	t.segment = int(u.options[optSegment])
	if isIPv6(to) {
		t.tos = byte(u.options[optClass])
	} else if u.s.rules.Has(semantics.SocketOptions) {
		t.tos = byte(u.options[optTOS])
	}
	messages, e := parseControl(control)
	for i := 0; i < len(messages) && e == 0; i++ {
		e = u.apply(messages[i], &t)
	}
	return t, e
}

func (u *udpSocket) transmit(h ipHeader, b []byte) {
	switch {
	case u.s.sendsOutside(h.from, h.to, b):
	case !u.s.net.isLocal(h.to.IP()), u.s.divertsDatagram(h):
		m := wire.Message{Kind: wire.Datagram, ID: int64(h.tos), Local: h.from, Peer: h.to, Data: b}
		if u.connected {
			m.N = 1
		}
		u.s.emit(&m)
	case !u.s.deliverDatagram(h, b) && h.to == u.peer.inet:
		u.refused()
	}
}

// divertsDatagram lets no socket take what is sent to a diverted address. So a DNS server on 0.0.0.0:53 does not get
// the queries for Docker's. A port that is diverted on all addresses yields to a socket.
func (s *system) divertsDatagram(h ipHeader) bool {
	ports := &s.net.udp
	return ports.diverts(h.to) && (slices.Contains(ports.diverted, h.to) || s.udpSocketFor(h.from, h.to) == nil)
}

// refused handles the notice that the peer's port is closed.
func (u *udpSocket) refused() {
	if u.connected {
		u.pending = syscall.ECONNREFUSED
		u.signal()
	}
}

// udpSocketFor returns the socket that gets a datagram, or nil. One that is connected to the sender goes first.
func (s *system) udpSocketFor(from, to wire.Addr) *udpSocket {
	k := s.net.udp.lookup(from, to, func(k socket) bool { return k.base().connected && k.base().peer.inet == from })
	if k == nil {
		k = s.net.udp.lookup(from, to, func(k socket) bool { return !k.base().connected })
	}
	u, _ := k.(*udpSocket)
	return u
}

// deliverDatagram reports whether there is a socket for it. That drops it if its queue is full.
func (s *system) deliverDatagram(h ipHeader, data []byte) bool {
	u := s.udpSocketFor(h.from, h.to)
	if u != nil && u.queued < u.options[optReceiveBuffer] {
		u.queue = append(u.queue, datagram{h, slices.Clone(data)})
		u.queued += int64(len(data)) + datagramOverhead
		u.readable.signal()
	}
	return u != nil
}

func (u *udpSocket) receive(b []byte, peek bool) (int, sockaddr, errno) {
	u.latest = ipHeader{}
	switch {
	case u.pending != 0:
		return 0, sockaddr{}, u.takeError()
	case len(u.queue) == 0 && u.readShut:
		return 0, sockaddr{}, 0
	case len(u.queue) == 0:
		return 0, sockaddr{}, syscall.EAGAIN
	}
	g := u.queue[0]
	u.latest = g.ipHeader
	if !peek {
		u.queue[0], u.queue = datagram{}, u.queue[1:]
		u.queued -= int64(len(g.data)) + datagramOverhead
	}
	copy(b, g.data)
	return len(g.data), sockaddr{inet: g.from}, 0
}

// shutdown takes effect even where it fails, as on Linux.
func (u *udpSocket) shutdown(read, write bool) errno {
	u.readShut, u.writeShut = u.readShut || read, u.writeShut || write
	u.signal()
	if !u.connected {
		return syscall.ENOTCONN
	}
	return 0
}

func (u *udpSocket) close(*description) { u.s.net.udp.release(u) }
