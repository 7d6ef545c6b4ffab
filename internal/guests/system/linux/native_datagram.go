//go:build linux && amd64

package linux

import (
	"slices"
	"syscall"
)

// A unixDatagram is a Unix datagram socket, or one of a pair for sequenced packets.
type unixDatagram struct {
	endpoint
	k                           *Kernel
	key                         string        // its unixKey, if it is bound
	other                       *unixDatagram // to which it is connected
	queue                       []unixMessage
	queued                      int             // bytes, with overhead
	blocked                     []*unixDatagram // have found the queue full
	readShut, writeShut, closed bool
}

type unixMessage struct {
	from sockaddr
	data []byte
	rights
}

func (k *Kernel) newDatagram(kind int) *unixDatagram {
	end := endpoint{
		readiness: readiness{private: true}, s: k.s, family: syscall.AF_UNIX, kind: kind, options: defaultOptions,
	}
	return &unixDatagram{k: k, endpoint: end}
}

func (u *unixDatagram) bind(a sockaddr) (e errno) {
	switch {
	case u.key != "":
		return syscall.EINVAL
	case a.path == "":
		return 0
	case a.path[0] != 0:
		e = u.s.makeSocketFile(a.path)
	case u.k.datagrams[a.path] != nil:
		e = syscall.EADDRINUSE
	}
	if e == 0 {
		u.key, _ = u.s.unixKey(a.path) // it has just been made
		u.local, u.k.datagrams[u.key] = a, u
	}
	return e
}

func (u *unixDatagram) connect(to sockaddr) errno {
	other, e := u.receiver(&to)
	if e == 0 {
		u.other = other
		u.peer = to
		u.connected = true
	}
	return e
}

// receiver returns the socket at an address, or for nil the peer.
func (u *unixDatagram) receiver(to *sockaddr) (*unixDatagram, errno) {
	other := u.other
	if to != nil {
		key, e := u.s.unixKey(to.path)
		if e != 0 {
			return nil, e
		}
		other = u.k.datagrams[key]
	}
	switch {
	case to == nil && other == nil:
		return nil, syscall.ENOTCONN
	case other == nil || other.closed && u.kind == syscall.SOCK_DGRAM:
		return nil, syscall.ECONNREFUSED
	}
	return other, 0
}

func (u *unixDatagram) full() bool { return u.queued >= defaultBuffer }

func (u *unixDatagram) send(b []byte, to *sockaddr) (int, errno) { return u.sendRights(b, to, nil) }

func (u *unixDatagram) sendRights(b []byte, to *sockaddr, passed []*description) (int, errno) {
	other, e := u.receiver(to)
	switch {
	case e != 0:
		return 0, e
	case u.writeShut || other.readShut:
		return 0, syscall.EPIPE
	case int64(len(b)) > u.options[optSendBuffer]:
		return 0, syscall.EMSGSIZE
	case other.full():
		u.awaitRoom(other)
		return 0, syscall.EAGAIN
	}
	other.queue = append(other.queue, unixMessage{u.local, slices.Clone(b), hold(passed)})
	other.queued += len(b) + datagramOverhead
	if other.full() {
		u.awaitRoom(other)
	}
	other.readable.signal()
	return len(b), 0
}

func (u *unixDatagram) awaitRoom(other *unixDatagram) {
	if !slices.Contains(other.blocked, u) {
		other.blocked = append(other.blocked, u)
	}
}

func (u *unixDatagram) receive(b []byte, peek bool) (int, sockaddr, errno) {
	n, from, r, e := u.receiveRights(b, peek)
	r.drop()
	return n, from, e
}

func (u *unixDatagram) receiveRights(b []byte, peek bool) (n int, from sockaddr, r rights, e errno) {
	switch {
	case len(u.queue) == 0 && u.readShut:
		return 0, from, r, 0
	case len(u.queue) == 0:
		return 0, from, r, syscall.EAGAIN
	}
	m := u.queue[0]
	copy(b, m.data)
	if peek {
		return len(m.data), m.from, r, 0
	}
	u.queue, u.queued = slices.Delete(u.queue, 0, 1), u.queued-len(m.data)-datagramOverhead
	if !u.full() {
		for _, sender := range u.blocked {
			sender.writable.signal()
		}
		u.blocked = nil
	}
	return len(m.data), m.from, m.rights, 0
}

func (u *unixDatagram) shutdown(read, write bool) errno {
	u.readShut, u.writeShut = u.readShut || read, u.writeShut || write
	u.signal()
	if u.kind == syscall.SOCK_SEQPACKET {
		u.other.readShut, u.other.writeShut = u.writeShut, u.readShut
		u.other.signal()
	}
	return 0
}

func (u *unixDatagram) events() uint16 {
	hasRoom := u.other == nil || !u.other.full()
	return when(len(u.queue) > 0, pollIn) | when(hasRoom, pollOut) | shutEvents(u.readShut, u.writeShut)
}

func (u *unixDatagram) close(*description) {
	u.closed = true
	u.shutdown(true, true)
	for len(u.queue) > 0 { // this drops the descriptors that are under way
		u.receive(nil, false)
	}
	delete(u.k.datagrams, u.key)
}
