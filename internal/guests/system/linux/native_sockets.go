//go:build linux && amd64

package linux

import (
	"bytes"
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

func (k *Kernel) initSockets() {
	k.extend(syscall.SYS_SOCKET, k.socket)
	k.extend(syscall.SYS_SOCKETPAIR, k.socketpair)
	k.s.onSocket(syscall.SYS_GETSOCKOPT, k.getsockopt)
	k.s.onSocket(syscall.SYS_SENDMSG, k.sendmsg)
	k.s.onSocket(syscall.SYS_RECVMSG, k.recvmsg)
}

func (k *Kernel) socket(c *call, inner handler) (fd int, e errno) {
	domain, typ := c.int(0), c.int(1)
	if domain == syscall.AF_UNIX && typ&socketKindMask == syscall.SOCK_DGRAM {
		return k.s.install(k.newDatagram(syscall.SOCK_DGRAM), socketFlags(typ))
	}
	if fd, e = inner(c); e == 0 {
		k.own(fd)
	}
	return fd, e
}

func (k *Kernel) own(fd int) {
	k.s.description(fd).resource.(socket).base().process = syscall.Ucred{Pid: k.files.owner.process, Uid: k.s.user, Gid: k.s.group}
}

func (k *Kernel) socketpair(c *call, inner handler) (_ int, e errno) {
	domain := c.int(0)
	typ := c.int(1)
	fds := (*[2]int32)(c.pointer(3))
	kind, flags := typ&socketKindMask, socketFlags(typ)
	if domain == syscall.AF_UNIX && (kind == syscall.SOCK_DGRAM || kind == syscall.SOCK_SEQPACKET) {
		a, b := k.newDatagram(kind), k.newDatagram(kind)
		a.other, a.connected = b, true
		b.other, b.connected = a, true
		return 0, k.s.installPair(fds, [2]resource{a, b}, [2]int{flags, flags})
	}
	if _, e = inner(c); e == 0 {
		k.own(int(fds[0]))
		k.own(int(fds[1]))
	}
	return 0, e
}

func (k *Kernel) getsockopt(c socketCall) (int, errno) {
	level, optname := c.int(1), c.int(2)
	if level != syscall.SOL_SOCKET || optname != syscall.SO_PEERCRED {
		return c.getsockopt()
	}
	peer, size := syscall.Ucred{Uid: ^uint32(0), Gid: ^uint32(0)}, (*uint32)(c.pointer(4))
	if t, ok := c.socket.(*stream); ok && !t.isTCP() && t.twin != nil {
		peer = t.twin.process
	}
	*size = uint32(copy(unsafe.Slice((*byte)(c.pointer(3)), *size), bytesOf(&peer)))
	return 0, 0
}

// A carrier is a socket that can pass descriptors.
type carrier interface {
	sendRights(b []byte, to *sockaddr, passed []*description) (int, errno)
	receiveRights(b []byte, peek bool) (n int, from sockaddr, r rights, e errno)
}

func hold(passed []*description) rights {
	for _, d := range passed {
		d.refs++
	}
	return rights{descriptions: passed}
}

func (t *stream) sendRights(b []byte, _ *sockaddr, passed []*description) (int, errno) {
	n, e := t.send(b, nil)
	if n > 0 && len(passed) > 0 {
		r := hold(passed)
		r.to = t.twin.taken + int64(t.twin.in.len())
		r.from = r.to - int64(n)
		t.twin.rights = append(t.twin.rights, r)
	}
	return n, e
}

// receiveRights stops after the bytes that came with descriptors. It drops those that a plain read has passed.
func (t *stream) receiveRights(b []byte, peek bool) (n int, from sockaddr, r rights, e errno) {
	for len(t.rights) > 0 && t.rights[0].from < t.taken {
		t.rights[0].drop()
		t.rights = t.rights[1:]
	}
	if len(t.rights) > 0 {
		b = b[:min(len(b), int(t.rights[0].to-t.taken))]
	}
	n, from, e = t.receive(b, peek)
	if len(t.rights) > 0 && t.rights[0].from < t.taken {
		r, t.rights = t.rights[0], t.rights[1:]
	}
	return n, from, r, e
}

// sendmsg and recvmsg get a single buffer from the tracer.
func (k *Kernel) sendmsg(c socketCall) (int, errno) {
	h, flags := (*syscall.Msghdr)(c.pointer(1)), c.int(2)
	if h.Controllen == 0 || c.family != syscall.AF_UNIX {
		return c.sendmsg()
	}
	passed, e := k.parseRights(unsafe.Slice(h.Control, h.Controllen))
	var to *sockaddr
	if e == 0 && h.Namelen > 0 {
		to = new(sockaddr)
		*to, e = parseSockaddr(c.family, unsafe.Slice(h.Name, h.Namelen))
	}
	if e != 0 {
		return 0, e
	}
	defer hold(passed).drop()
	b := unsafe.Slice(h.Iov.Base, h.Iov.Len)
	return c.blocker(c.d, flags, optSendTimeout).all(&c.writable, b, func(rest []byte) (int, errno) {
		n, e := c.socket.(carrier).sendRights(rest, to, passed)
		if n > 0 {
			passed = nil // they travel with the first part
		}
		return n, e
	})
}

func (k *Kernel) parseRights(control []byte) (passed []*description, e errno) {
	messages, e := parseControl(control)
	if e != 0 {
		return nil, e
	}
	for _, m := range messages {
		if m.level != syscall.SOL_SOCKET || m.kind != syscall.SCM_RIGHTS {
			_, e = k.s.refuse("a control message other than SCM_RIGHTS", syscall.EINVAL)
			return nil, e
		}
		for b := range slices.Chunk(m.data[:len(m.data)&^3], 4) {
			fd, _ := load[int32](b)
			passed = append(passed, k.s.description(int(fd)))
		}
	}
	if slices.Contains(passed, nil) {
		return nil, syscall.EBADF
	}
	return passed, 0
}

func (k *Kernel) recvmsg(c socketCall) (int, errno) {
	h, flags := (*syscall.Msghdr)(c.pointer(1)), c.int(2)
	if c.family != syscall.AF_UNIX || h.Controllen == 0 && flags&syscall.MSG_WAITALL != 0 {
		return c.recvmsg()
	}
	b := unsafe.Slice(h.Iov.Base, h.Iov.Len)
	return c.blocker(c.d, flags, optReceiveTimeout).retry(&c.readable, func() (int, errno) {
		size, from, r, e := c.socket.(carrier).receiveRights(b, flags&syscall.MSG_PEEK != 0)
		if e != 0 {
			return 0, e
		}
		c.storeSender(from, unsafe.Pointer(h.Name), &h.Namelen)
		h.Flags = int32(when(size > len(b), syscall.MSG_TRUNC))
		k.installRights(h, r, flags&syscall.MSG_CMSG_CLOEXEC != 0)
		return received(size, len(b), flags), 0
	})
}

// installRights gives the process as many descriptors as fit into the control buffer.
func (k *Kernel) installRights(h *syscall.Msghdr, r rights, closeOnExec bool) {
	defer r.drop()
	control, size := unsafe.Slice(h.Control, h.Controllen), syscall.SizeofCmsghdr
	h.Controllen = 0
	for _, d := range r.descriptions {
		fd, e := 0, syscall.EMSGSIZE
		if size+4 <= len(control) {
			fd, e = k.s.duplicate(d, 0)
		}
		if e != 0 {
			h.Flags |= syscall.MSG_CTRUNC
			return
		}
		k.files.closeOnExec[fd] = closeOnExec
		size += copy(control[size:], bytesOf(&fd)[:4])
		copy(control, bytesOf(&syscall.Cmsghdr{Len: uint64(size), Level: syscall.SOL_SOCKET, Type: syscall.SCM_RIGHTS}))
		h.Controllen = uint64(min((size+7)&^7, len(control)))
	}
}

// InterfaceRequest is the size of struct ifreq.
const InterfaceRequest = 40

// describeInterface answers the requests of netdevice(7) that read. The tracer builds SIOCGIFCONF from them.
func (k *Kernel) describeInterface(c *call) errno {
	request, ifreq := c.int(1), (*[InterfaceRequest]byte)(c.pointer(2))
	name, value := ifreq[:syscall.IFNAMSIZ], ifreq[syscall.IFNAMSIZ:]
	faces := k.s.net.interfaces()
	i := slices.IndexFunc(faces, func(f netInterface) bool { return bytes.HasPrefix(name, []byte(f.name+"\x00")) })
	if index, _ := load[int32](value); request == syscall.SIOCGIFNAME {
		i = int(index) - 1
	}
	if i < 0 || i >= len(faces) {
		return syscall.ENODEV
	}
	address := func(ip uint32) {
		sockaddr{inet: wire.At(ip, 0)}.store(syscall.AF_INET, unsafe.Pointer(&value[0]), new(uint32(len(value))))
	}
	switch f := &faces[i]; request {
	case syscall.SIOCGIFNAME:
		copy(name, f.name+"\x00")
	case syscall.SIOCGIFINDEX:
		copy(value, bytesOf(new(int32(i+1))))
	case syscall.SIOCGIFFLAGS:
		copy(value, bytesOf(&f.flags)[:2])
	case syscall.SIOCGIFMTU:
		copy(value, bytesOf(&f.mtu))
	case syscall.SIOCGIFHWADDR:
		copy(value, slices.Concat(bytesOf(&f.hardware), f.mac))
	case syscall.SIOCGIFADDR:
		address(f.ip)
	case syscall.SIOCGIFNETMASK:
		address(0xff << 24)
	case syscall.SIOCGIFBRDADDR:
		address(f.ip | (1<<24 - 1))
	default:
		_, e := k.s.refuse("ioctl request "+itoa(request)+" on a socket", syscall.EOPNOTSUPP)
		return e
	}
	return 0
}
