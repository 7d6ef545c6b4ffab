//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/wire"
)

// An addr is an IPv4 address<<16 | port.
type addr int64

func (a addr) port() int { return int(a & 0xffff) }

type datagram struct {
	from addr
	data []byte
}

type side struct {
	slot     waiter
	ready    bool
	deadline int64
}

// A sock is the guest's end of a socket. Numbers, acknowledgements and retransmission are the
// simulator's business, and wake no guest.
type sock struct {
	udp, netlink, listens bool
	open, eof, shut, gone bool
	local, peer           addr
	id                    int64
	twin                  *sock // the other end, if that is in this process
	err                   errno
	in, out               []byte
	backlog               []*sock
	grams                 []datagram
	r, w                  side
	closing               bool
}

type network struct {
	ip       uint32
	nextConn int64
	nextPort int
	conns    map[int64]*sock
	ports    [2]map[int]*sock // TCP, UDP
	written  []*sock
}

func (n *network) init() {
	n.conns, n.ports = map[int64]*sock{}, [2]map[int]*sock{{}, {}}
}

func (s *side) wake() {
	s.ready = true
	s.slot.wake()
}

type poller struct{ o *system }

func (p poller) side(ctx uintptr, mode int) (*sock, *side) {
	s := p.o.description(int(ctx) - 1).resource.(*sock)
	if mode == 'w' {
		return s, &s.w
	}
	return s, &s.r
}

func (p poller) Open(fd uintptr) (uintptr, int) {
	if d := p.o.description(int(fd)); d != nil {
		if _, ok := d.resource.(*sock); ok {
			return fd + 1, 0
		}
	}
	return 0, int(syscall.EPERM)
}
func (p poller) Close(uintptr) {}
func (p poller) check(s *sock, d *side) int {
	switch {
	case s.closing:
		return 1
	case d.deadline != 0 && d.deadline <= hooks.Mono:
		return 2
	}
	return 0
}
func (p poller) Reset(ctx uintptr, mode int) int {
	s, d := p.side(ctx, mode)
	d.ready = false
	return p.check(s, d)
}
func (p poller) Wait(ctx uintptr, mode int) int {
	s, d := p.side(ctx, mode)
	for p.check(s, d) == 0 && !d.ready {
		p.o.wait(&d.slot, d.deadline)
	}
	d.ready = false
	return p.check(s, d)
}
func (p poller) SetDeadline(ctx uintptr, when int64, mode int) {
	s, _ := p.side(ctx, mode)
	if when != 0 {
		when = max(1, hooks.Mono+min(when, 1<<61))
	}
	for i, d := range [...]*side{&s.r, &s.w} {
		if mode != int("wr"[i]) {
			d.deadline = when
			d.slot.wake()
		}
	}
}
func (p poller) Unblock(ctx uintptr) {
	s, _ := p.side(ctx, 0)
	s.closing = true
	s.r.slot.wake()
	s.w.slot.wake()
}

var sys *system

func (s *sock) read(_ *description, b []byte) (int, errno) {
	c := &call{Trap: syscall.SYS_READ}
	c.Stack[1], c.Args[2] = unsafe.Pointer(unsafe.SliceData(b)), uintptr(len(b))
	r, e, _ := sys.sockCall(s, c)
	return r, e
}
func (s *sock) write(_ *description, b []byte) (int, errno) {
	return sys.sendSock(s, b[:min(len(b), 64<<10)])
}
func (s *sock) stat(st *syscall.Stat_t) { *st = syscall.Stat_t{Mode: syscall.S_IFSOCK | 0o777} }
func (s *sock) close(*description)      { sys.close(s) }

func (o *system) initNetwork() {
	sys = o
	o.network.init()
	hooks.Poller = poller{o}
	o.calls[syscall.SYS_SOCKET] = func(c *call) (int, errno) { return o.socket(c.int(0), c.int(1)&15, c.int(2)) }
	for _, trap := range []int{syscall.SYS_SETSOCKOPT, syscall.SYS_GETSOCKOPT, syscall.SYS_BIND, syscall.SYS_LISTEN, syscall.SYS_GETSOCKNAME, syscall.SYS_GETPEERNAME,
		syscall.SYS_ACCEPT4, syscall.SYS_CONNECT, syscall.SYS_SHUTDOWN, syscall.SYS_SENDTO, syscall.SYS_RECVFROM} {
		o.onDescriptor(trap, func(d *description, c *call) (int, errno) {
			s, ok := d.resource.(*sock)
			if !ok {
				return 0, syscall.ENOTSOCK
			}
			r, e, _ := o.sockCall(s, c)
			return r, e
		})
	}
}

func (o *system) bootNetwork(m *wire.Message) {
	ip := int64(m.Local >> 16)
	o.ip, o.nextConn, o.nextPort = uint32(ip), ip&0xffff<<40|m.N<<24, 32768+int(m.N*1009%20000)
}

func (o *system) socket(family, kind, protocol int) (int, errno) {
	switch {
	case family == syscall.AF_NETLINK:
		return o.install(&sock{netlink: true}, syscall.O_RDWR|syscall.O_NONBLOCK)
	case family != syscall.AF_INET:
		return 0, syscall.EAFNOSUPPORT
	case protocol > syscall.IPPROTO_UDP:
		return 0, syscall.EPROTONOSUPPORT
	}
	return o.install(&sock{udp: kind == syscall.SOCK_DGRAM}, syscall.O_RDWR|syscall.O_NONBLOCK)
}

func addrAt(p unsafe.Pointer) addr {
	b := (*[8]byte)(p)
	return addr(b[4])<<40 | addr(b[5])<<32 | addr(b[6])<<24 | addr(b[7])<<16 | addr(b[2])<<8 | addr(b[3])
}

func (a addr) put(c *call, i int) {
	if c.pointer(i) != nil {
		*(*[16]byte)(c.pointer(i)) = [16]byte{syscall.AF_INET, 0, byte(a >> 8), byte(a), byte(a >> 40), byte(a >> 32), byte(a >> 24), byte(a >> 16)}
		*(*uint32)(c.pointer(i + 1)) = 16
	}
}

func (o *system) own(a addr) bool  { return a>>16 == 0 || a>>40 == 127 || uint32(a>>16) == o.ip }
func (o *system) at(port int) addr { return addr(o.ip)<<16 | addr(port) }

func (s *sock) table(o *system) map[int]*sock {
	if s.udp {
		return o.ports[1]
	}
	return o.ports[0]
}

func (o *system) bind(s *sock, a addr) errno {
	if a.port() == 0 {
		o.nextPort = 32768 + (o.nextPort-32767)%28000
		a |= addr(o.nextPort)
	}
	if !o.own(a) {
		return syscall.EADDRNOTAVAIL
	} else if s.table(o)[a.port()] != nil {
		return syscall.EADDRINUSE
	}
	s.local, s.table(o)[a.port()] = a, s
	return 0
}

func (o *system) sockCall(s *sock, c *call) (r int, e errno, known bool) {
	if s.netlink { // a machine without interfaces
		switch c.Trap {
		case syscall.SYS_GETSOCKNAME:
			*(*[12]byte)(c.pointer(1)) = [12]byte{syscall.AF_NETLINK}
		case syscall.SYS_RECVFROM:
			*(*[12]byte)(c.pointer(4)) = [12]byte{syscall.AF_NETLINK}
			return copy(c.bytes(1), []byte{20, 0, 0, 0, syscall.NLMSG_DONE, 0, 0, 0, 1, 19: 0}), 0, true
		}
		return 0, 0, true
	}
	switch c.Trap {
	case syscall.SYS_SETSOCKOPT:
	case syscall.SYS_GETSOCKOPT:
		if *(*int32)(c.pointer(3)) = 0; c.int(1) == syscall.SOL_SOCKET && c.int(2) == syscall.SO_ERROR {
			*(*int32)(c.pointer(3)) = int32(s.err)
		}
	case syscall.SYS_BIND:
		e = o.bind(s, addrAt(c.pointer(1)))
	case syscall.SYS_LISTEN:
		s.listens = true
		o.emit(&wire.Message{Kind: wire.Listen, N: 1, Local: wire.Addr(s.local.port())})
	case syscall.SYS_GETSOCKNAME:
		s.local.put(c, 1)
	case syscall.SYS_GETPEERNAME:
		if !s.open {
			return 0, syscall.ENOTCONN, true
		}
		s.peer.put(c, 1)
	case syscall.SYS_ACCEPT4:
		if len(s.backlog) == 0 {
			return 0, syscall.EAGAIN, true
		}
		n := s.backlog[0]
		s.backlog = s.backlog[1:]
		n.peer.put(c, 1)
		r, e = o.install(n, syscall.O_RDWR|syscall.O_NONBLOCK)
	case syscall.SYS_CONNECT:
		e = o.connectSock(s, addrAt(c.pointer(1)))
	case syscall.SYS_SHUTDOWN:
		if c.int(1) != syscall.SHUT_RD {
			o.shut(s)
		}
	case syscall.SYS_SENDTO:
		if !s.udp || c.pointer(4) == nil {
			r, e = o.sendSock(s, c.bytes(1))
		} else {
			r, e = o.sendTo(s, addrAt(c.pointer(4)), c.bytes(1))
		}
	case syscall.SYS_READ, syscall.SYS_RECVFROM:
		switch {
		case len(s.grams) > 0:
			if r = copy(c.bytes(1), s.grams[0].data); c.Trap == syscall.SYS_RECVFROM {
				s.grams[0].from.put(c, 4)
			}
			s.grams = s.grams[1:]
		case len(s.in) > 0:
			r = copy(c.bytes(1), s.in)
			s.in = s.in[:copy(s.in, s.in[r:])]
		case s.eof:
		case s.err != 0:
			e = s.err
		default:
			e = syscall.EAGAIN
		}
	default:
		return 0, 0, false
	}
	return r, e, true
}

func (o *system) connectSock(s *sock, to addr) errno {
	if s.local == 0 {
		o.bind(s, o.at(0))
	}
	s.peer = to
	switch l := o.ports[0][to.port()]; {
	case s.udp:
	case !o.own(to):
		o.nextConn++
		s.id, o.conns[o.nextConn] = o.nextConn, s
		o.emit(&wire.Message{Kind: wire.Connect, ID: s.id, Peer: wire.Addr(to), Local: wire.Addr(s.local.port())})
		return syscall.EINPROGRESS
	case l == nil || !l.listens:
		return syscall.ECONNREFUSED
	default:
		s.twin = &sock{open: true, local: to, peer: s.local, twin: s}
		l.backlog = append(l.backlog, s.twin)
		l.r.wake()
	}
	s.open = true
	return 0
}

func (o *system) sendTo(s *sock, to addr, b []byte) (int, errno) {
	if s.local == 0 {
		o.bind(s, o.at(0))
	}
	if o.own(to) {
		o.networkEvent(&wire.Message{Kind: wire.Datagram, Peer: wire.Addr(o.at(s.local.port())), Local: wire.Addr(to.port()), Data: b})
	} else {
		o.emit(&wire.Message{Kind: wire.Datagram, Peer: wire.Addr(to), Local: wire.Addr(s.local.port()), Data: b})
	}
	return len(b), 0
}

// send never blocks: this trial has no windows.
func (o *system) sendSock(s *sock, b []byte) (int, errno) {
	switch {
	case s.udp:
		return o.sendTo(s, s.peer, b)
	case s.err != 0 || s.shut || s.twin != nil && s.twin.gone:
		return 0, syscall.EPIPE
	case s.twin != nil:
		s.twin.in = append(s.twin.in, b...)
		s.twin.r.wake()
	default:
		if len(s.out) > 128<<10 {
			o.flushNetwork()
		}
		if len(s.out) == 0 {
			o.written = append(o.written, s)
		}
		s.out = append(s.out, b...)
	}
	return len(b), 0
}

// flush sends what has been written, a segment for each connection.
func (o *system) flushNetwork() {
	for _, s := range o.written {
		if len(s.out) > 0 {
			o.emit(&wire.Message{Kind: wire.Data, ID: s.id, Data: s.out})
			s.out = s.out[:0]
		}
	}
	o.written = o.written[:0]
}

func (o *system) shut(s *sock) {
	switch {
	case s.shut:
	case s.twin != nil:
		s.twin.eof = true
		s.twin.r.wake()
	case s.id != 0:
		o.flushNetwork()
		o.emit(&wire.Message{Kind: wire.Fin, ID: s.id})
	}
	s.shut = true
}

func (o *system) close(s *sock) {
	if s.table(o)[s.local.port()] == s {
		delete(s.table(o), s.local.port())
	}
	if s.listens {
		o.emit(&wire.Message{Kind: wire.Listen, Local: wire.Addr(s.local.port())})
		for _, n := range s.backlog {
			o.close(n)
		}
	}
	o.shut(s)
	if s.gone = true; s.id != 0 {
		o.emit(&wire.Message{Kind: wire.Close, ID: s.id})
		delete(o.conns, s.id)
	}
}

func (o *system) networkEvent(m *wire.Message) {
	s := o.conns[m.ID]
	switch {
	case m.Kind == wire.Datagram:
		if s = o.ports[1][int(m.Local)]; s != nil {
			s.grams = append(s.grams, datagram{addr(m.Peer), slices.Clone(m.Data)})
			s.r.wake()
		}
	case m.Kind == wire.Accepted:
		s = &sock{open: true, id: m.ID, local: o.at(int(m.Local)), peer: addr(m.Peer)}
		l := o.ports[0][int(m.Local)]
		o.conns[m.ID], l.backlog = s, append(l.backlog, s)
		l.r.wake()
	case s == nil:
	case m.Kind == wire.Connected:
		s.open = true
		s.w.wake()
	case m.Kind == wire.Data:
		s.in = append(s.in, m.Data...)
		s.r.wake()
	case m.Kind == wire.Fin:
		s.eof = true
		s.r.wake()
	case m.Kind == wire.Reset:
		s.err = errno(m.Errno)
		s.r.wake()
		s.w.wake()
	}
}
