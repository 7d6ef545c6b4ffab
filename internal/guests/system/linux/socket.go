//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/semantics"
)

// A socket is a stream, a udpSocket, a unixSender or a netlinkSocket. Its methods never wait: they fail with EAGAIN.
type socket interface {
	resource
	base() *endpoint
	bind(a sockaddr) errno
	connect(to sockaddr) errno
	shutdown(read, write bool) errno

	// send takes a nil address for the socket's peer.
	send(b []byte, to *sockaddr) (int, errno)

	// receive returns the size of a datagram even if the buffer is smaller.
	receive(b []byte, peek bool) (size int, from sockaddr, e errno)
}

// An endpoint is what all sockets have.
type endpoint struct {
	readiness
	s            *system
	family, kind int
	local, peer  sockaddr
	connected    bool
	pending      errno // for SO_ERROR, or the next operation
	options      optionValues
	process      syscall.Ucred // the native one that has made it, or its listener
}

func (p *endpoint) base() *endpoint { return p }

func (p *endpoint) takeError() errno {
	e := p.pending
	p.pending = 0
	return e
}

func (p *endpoint) stat(st *syscall.Stat_t) {
	*st = syscall.Stat_t{Mode: syscall.S_IFSOCK | 0o777, Nlink: 1}
}

func (p *endpoint) read(d *description, b []byte) (int, errno) {
	if len(b) == 0 {
		return 0, 0
	}
	size, _, e := p.receiveFrom(d, b, 0)
	return min(size, len(b)), e
}

func (p *endpoint) write(d *description, b []byte) (int, errno) { return p.sendTo(d, b, nil, nil, 0) }

func (p *endpoint) blocker(d *description, flags int, timeout option) blocker {
	b := p.s.blocker(d)
	b.never, b.timeout = b.never || flags&syscall.MSG_DONTWAIT != 0, p.options[timeout]
	return b
}

func (p *endpoint) receiveFrom(d *description, b []byte, flags int) (size int, from sockaddr, e errno) {
	if flags&(syscall.MSG_OOB|syscall.MSG_ERRQUEUE) != 0 {
		_, e = p.s.refuse("MSG_OOB or MSG_ERRQUEUE", syscall.EOPNOTSUPP)
		return 0, from, e
	}
	k, wait := d.resource.(socket), p.blocker(d, flags, optReceiveTimeout)
	receive := func(b []byte) (n int, e errno) {
		n, from, e = k.receive(b, flags&syscall.MSG_PEEK != 0)
		return n, e
	}
	if p.kind == syscall.SOCK_STREAM && flags&(syscall.MSG_WAITALL|syscall.MSG_PEEK) == syscall.MSG_WAITALL {
		size, e = wait.all(&p.readable, b, receive)
	} else {
		size, e = wait.retry(&p.readable, func() (int, errno) { return receive(b) })
	}
	return size, from, e
}

// sendTo takes control messages only for UDP.
func (p *endpoint) sendTo(d *description, b, address, control []byte, flags int) (int, errno) {
	if flags&(syscall.MSG_OOB|syscall.MSG_FASTOPEN) != 0 {
		return p.s.refuse("MSG_OOB or MSG_FASTOPEN", syscall.EOPNOTSUPP)
	}
	var to *sockaddr
	if len(address) > 0 {
		a, e := p.parseDestination(address)
		if e != 0 {
			return 0, e
		}
		to = &a
	}
	if len(control) > 0 {
		return d.resource.(*udpSocket).sendWith(b, to, control)
	}
	k, wait := d.resource.(socket), p.blocker(d, flags, optSendTimeout)
	return wait.all(&p.writable, b, func(rest []byte) (int, errno) { return k.send(rest, to) })
}

// A socketCall is a system call whose first argument is a socket.
type socketCall struct {
	*call
	*endpoint
	socket socket
	d      *description
}

func (s *system) initSockets() {
	s.calls[syscall.SYS_SOCKET] = s.socket
	s.calls[syscall.SYS_SOCKETPAIR] = s.socketpair
	s.onSocket(syscall.SYS_BIND, socketCall.bind)
	s.onSocket(syscall.SYS_CONNECT, socketCall.connect)
	s.onSocket(syscall.SYS_LISTEN, socketCall.listen)
	s.onSocket(syscall.SYS_ACCEPT, socketCall.accept)
	s.onSocket(syscall.SYS_ACCEPT4, socketCall.accept)
	s.onSocket(syscall.SYS_SHUTDOWN, socketCall.shutdown)
	s.onSocket(syscall.SYS_GETSOCKNAME, socketCall.getsockname)
	s.onSocket(syscall.SYS_GETPEERNAME, socketCall.getpeername)
	s.onSocket(syscall.SYS_GETSOCKOPT, socketCall.getsockopt)
	s.onSocket(syscall.SYS_SETSOCKOPT, socketCall.setsockopt)
	s.onSocket(syscall.SYS_SENDTO, socketCall.sendto)
	s.onSocket(syscall.SYS_RECVFROM, socketCall.recvfrom)
	s.onSocket(syscall.SYS_SENDMSG, socketCall.sendmsg)
	s.onSocket(syscall.SYS_RECVMSG, socketCall.recvmsg)
	s.onBatch(sysSendmmsg, socketCall.sendmmsg)
	s.onBatch(syscall.SYS_RECVMMSG, socketCall.recvmmsg)
	s.keepDatagramsWhole(syscall.SYS_WRITEV, socketCall.writev)
	s.keepDatagramsWhole(syscall.SYS_READV, socketCall.readv)
}

func (s *system) onSocket(trap int, h func(socketCall) (int, errno)) {
	s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
		k, ok := d.resource.(socket)
		if !ok {
			return 0, syscall.ENOTSOCK
		}
		return h(socketCall{c, k.base(), k, d})
	})
}

// keepDatagramsWhole replaces a vectored call for UDP, where all its buffers are one datagram.
func (s *system) keepDatagramsWhole(trap int, h func(socketCall) (int, errno)) {
	otherwise := s.calls[trap]
	s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
		if u, ok := d.resource.(*udpSocket); ok {
			return h(socketCall{c, &u.endpoint, u, d})
		}
		return otherwise(c)
	})
}

// socketFlags are those of a new socket's description. SOCK_NONBLOCK equals O_NONBLOCK.
func socketFlags(flags int) int { return syscall.O_RDWR | flags&syscall.SOCK_NONBLOCK }

const socketKindMask = 0xf

func (s *system) socket(c *call) (int, errno) {
	family := c.int(0)
	typ := c.int(1)
	protocol := c.int(2)
	kind, flags := typ&socketKindMask, socketFlags(typ)
	p := endpoint{s: s, family: family, kind: kind, options: defaultOptions}
	if family == syscall.AF_INET6 {
		p.local.inet = anyIPv6
	}
	switch {
	case family == syscall.AF_INET6 && !s.allowsIPv6():
		return 0, syscall.EAFNOSUPPORT
	case family == syscall.AF_NETLINK && protocol == syscall.NETLINK_ROUTE:
		return s.install(&netlinkSocket{endpoint: p}, flags)
	case !p.isIP() && family != syscall.AF_UNIX:
		return s.refuse("a socket of family "+itoa(int(uint16(family))), syscall.EAFNOSUPPORT)
	case kind == syscall.SOCK_STREAM && (protocol == 0 || protocol == syscall.IPPROTO_TCP):
		return s.install(&stream{endpoint: p}, flags)
	case family == syscall.AF_UNIX && kind == syscall.SOCK_DGRAM:
		return s.install(&unixSender{p}, flags)
	case family == syscall.AF_UNIX:
		return s.refuse("a Unix socket for sequenced packets", syscall.ESOCKTNOSUPPORT)
	case kind == syscall.SOCK_DGRAM && (protocol == 0 || protocol == syscall.IPPROTO_UDP):
		return s.install(&udpSocket{endpoint: p}, flags)
	case kind == syscall.SOCK_STREAM: // package net tries Multipath TCP first
		return 0, syscall.EPROTONOSUPPORT
	}
	return s.refuse("an IP socket that is neither TCP nor UDP", syscall.EPROTONOSUPPORT)
}

func (c socketCall) bind() (int, errno) {
	a, e := parseSockaddr(c.family, c.bytes(1))
	if e != 0 {
		return 0, e
	}
	return 0, c.socket.bind(a)
}

func (c socketCall) connect() (int, errno) {
	to, e := c.parseDestination(c.bytes(1))
	if e != 0 {
		return 0, e
	}
	wait := c.blocker(c.d, 0, optSendTimeout)
	if wait.never {
		return 0, c.socket.connect(to)
	}
	_, e = wait.retry(&c.writable, func() (int, errno) {
		e := c.socket.connect(to)
		if e == syscall.EINPROGRESS {
			e = c.socket.connect(to) // within the machine it is over already
		}
		if e == syscall.EALREADY {
			e = syscall.EAGAIN
		}
		return 0, e
	})
	if e == syscall.EAGAIN && c.isIP() { // SO_SNDTIMEO has expired; see socket(7)
		e = syscall.EINPROGRESS
	}
	return 0, e
}

func (c socketCall) listen() (int, errno) {
	backlog := c.int(1)
	if t, ok := c.socket.(*stream); ok {
		return 0, t.listen(backlog)
	}
	return 0, syscall.EOPNOTSUPP
}

func (c socketCall) accept() (int, errno) {
	t, ok := c.socket.(*stream)
	if !ok {
		return 0, syscall.EOPNOTSUPP
	}
	flags := 0
	if c.Trap == syscall.SYS_ACCEPT4 {
		flags = c.int(3)
	}
	return c.blocker(c.d, 0, optReceiveTimeout).retry(&c.readable, func() (int, errno) {
		if c.s.outOfDescriptors() {
			return 0, syscall.EMFILE
		}
		conn, e := t.accept()
		if e != 0 {
			return 0, e
		}
		c.storeAddress(conn.peer, 1)
		return c.s.install(conn, socketFlags(flags))
	})
}

func (c socketCall) shutdown() (int, errno) {
	how := c.int(1)
	if how < syscall.SHUT_RD || how > syscall.SHUT_RDWR {
		return 0, syscall.EINVAL
	}
	return 0, c.socket.shutdown(how != syscall.SHUT_WR, how != syscall.SHUT_RD)
}

// storeAddress fills in argument i and the length that follows it.
func (c socketCall) storeAddress(a sockaddr, i int) {
	a.store(c.family, c.pointer(i), (*uint32)(c.pointer(i+1)))
}

func (c socketCall) getsockname() (int, errno) {
	c.storeAddress(c.local, 1)
	return 0, 0
}

func (c socketCall) getpeername() (int, errno) {
	if !c.connected {
		return 0, syscall.ENOTCONN
	}
	c.storeAddress(c.peer, 1)
	return 0, 0
}

func (c socketCall) sendto() (int, errno) {
	buf := c.bytes(1)
	flags := c.int(3)
	destAddr := c.bytes(4)
	return c.sendTo(c.d, buf, destAddr, nil, flags)
}

func (c socketCall) recvfrom() (int, errno) {
	b, flags := c.bytes(1), c.int(3)
	size, from, e := c.receiveFrom(c.d, b, flags)
	if e != 0 {
		return 0, e
	}
	c.storeSender(from, c.pointer(4), (*uint32)(c.pointer(5)))
	return received(size, len(b), flags), 0
}

// storeSender leaves the address empty for a stream.
func (c socketCall) storeSender(from sockaddr, to unsafe.Pointer, size *uint32) {
	if c.kind != syscall.SOCK_STREAM {
		from.store(c.family, to, size)
	} else if to != nil {
		*size = 0
	}
}

// received is the result of a call that has read a message into a buffer.
func received(size, room, flags int) int {
	if flags&syscall.MSG_TRUNC != 0 {
		return size
	}
	return min(size, room)
}

func (c socketCall) sendmsg() (int, errno) {
	msg, flags := (*syscall.Msghdr)(c.pointer(1)), c.int(2)
	return c.sendMessage(msg, flags)
}

func (c socketCall) sendMessage(h *syscall.Msghdr, flags int) (int, errno) {
	if _, isUDP := c.socket.(*udpSocket); h.Controllen > 0 && (!isUDP || !c.s.rules.Has(semantics.SocketOptions)) {
		return c.s.refuse("a control message on a socket", syscall.EINVAL)
	}
	if h.Control == nil && h.Controllen > 0 {
		return 0, syscall.EFAULT
	}
	var address []byte
	if h.Name != nil {
		address = unsafe.Slice(h.Name, h.Namelen)
	}
	control := unsafe.Slice(h.Control, h.Controllen)
	return c.sendTo(c.d, gather(unsafe.Slice(h.Iov, h.Iovlen)), address, control, flags)
}

func (c socketCall) recvmsg() (int, errno) {
	msg, flags := (*syscall.Msghdr)(c.pointer(1)), c.int(2)
	return c.receiveMessage(msg, flags)
}

func (c socketCall) receiveMessage(h *syscall.Msghdr, flags int) (int, errno) {
	size, room, from, e := c.scatter(unsafe.Slice(h.Iov, h.Iovlen), flags)
	if e != 0 {
		return 0, e
	}
	c.storeSender(from, unsafe.Pointer(h.Name), &h.Namelen)
	h.Flags = 0
	if size > room {
		h.Flags = syscall.MSG_TRUNC
	}
	if u, ok := c.socket.(*udpSocket); ok && u.latest != (ipHeader{}) && c.s.rules.Has(semantics.SocketOptions) {
		storeControl(h, u.describe(u.latest))
	} else {
		h.Controllen = 0
	}
	return received(size, room, flags), 0
}

func (c socketCall) vectors() []syscall.Iovec {
	return unsafe.Slice((*syscall.Iovec)(c.pointer(1)), c.int(2))
}

func (c socketCall) writev() (int, errno) { return c.sendTo(c.d, gather(c.vectors()), nil, nil, 0) }

func (c socketCall) readv() (int, errno) {
	size, room, _, e := c.scatter(c.vectors(), 0)
	return min(size, room), e
}

func gather(vectors []syscall.Iovec) (b []byte) {
	for _, v := range vectors {
		b = append(b, unsafe.Slice(v.Base, v.Len)...)
	}
	return b
}

// scatter receives into several buffers, which hold room bytes together.
func (c socketCall) scatter(vectors []syscall.Iovec, flags int) (size, room int, from sockaddr, e errno) {
	if len(vectors) == 1 {
		size, from, e = c.receiveFrom(c.d, unsafe.Slice(vectors[0].Base, vectors[0].Len), flags)
		return size, int(vectors[0].Len), from, e
	}
	for _, v := range vectors {
		room += int(v.Len)
	}
	b := make([]byte, room)
	size, from, e = c.receiveFrom(c.d, b, flags)
	b = b[:min(size, room)]
	for _, v := range vectors {
		b = b[copy(unsafe.Slice(v.Base, v.Len), b):]
	}
	return size, room, from, e
}
