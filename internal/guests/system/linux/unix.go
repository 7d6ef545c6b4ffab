//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

func (s *system) socketpair(c *call) (int, errno) {
	domain := c.int(0)
	typ := c.int(1)
	fds := (*[2]int32)(c.pointer(3))
	switch {
	case domain != syscall.AF_UNIX:
		return 0, syscall.EOPNOTSUPP
	case typ&socketKindMask != syscall.SOCK_STREAM:
		return s.refuse("a pair of Unix datagram sockets", syscall.ESOCKTNOSUPPORT)
	}
	p := endpoint{s: s, family: syscall.AF_UNIX, kind: syscall.SOCK_STREAM, options: defaultOptions}
	a, b := &stream{endpoint: p}, &stream{endpoint: p}
	flags := socketFlags(typ)
	a.join(b)
	return 0, s.installPair(fds, [2]resource{a, b}, [2]int{flags, flags})
}

// bindUnix puts an empty file at the path, which stays until the program removes it.
func (t *stream) bindUnix(path string) errno {
	switch {
	case t.unixKey != "":
		return syscall.EINVAL
	case path == "":
		_, e := t.s.refuse("binding a Unix socket without a name", syscall.EINVAL)
		return e
	case path[0] != 0:
		if e := t.s.makeSocketFile(path); e != 0 {
			return e
		}
	case t.s.net.unix[path] != nil:
		return syscall.EADDRINUSE
	case t.s.alone.deadline != 0:
		t.s.alone.ownSockets = append(t.s.alone.ownSockets, path)
	}
	key, e := t.s.unixKey(path)
	if e == 0 {
		t.local.path = path
		t.unixKey = key
		t.s.net.unix[key] = t
	}
	return e
}

// beforeLookup counts the use of a socket's path as a call about files: in a Go guest it takes time, and may stall.
func (s *system) beforeLookup() {
	if cwd := atCwd; s.native == nil {
		s.alone.chargeCall()
		s.beforeCall(&call{Trap: sysFstatat, Args: [6]uintptr{uintptr(cwd)}})
	}
}

// makeSocketFile makes a regular file in a Go guest, whose saved runs depend on that.
func (s *system) makeSocketFile(path string) errno {
	mode := uint32(syscall.S_IFREG | 0o755)
	if s.native != nil {
		mode = syscall.S_IFSOCK | 0o777
	}
	s.beforeLookup()
	l, e := s.vacant(atCwd, path, false)
	if e == 0 {
		_, e = s.create(&l, mode&^s.umask, "")
	}
	if e == syscall.EEXIST {
		return syscall.EADDRINUSE
	}
	return e
}

// unixKey identifies an address: by its name if it is abstract, and otherwise by its file.
func (s *system) unixKey(path string) (string, errno) {
	if path != "" && path[0] == 0 {
		return path, 0
	}
	s.beforeLookup()
	n, e := s.existing(atCwd, path, 0)
	if e != 0 {
		return "", e
	}
	return "inode " + string(bytesOf(&n.number)), 0
}

func (t *stream) connectUnix(path string) errno {
	key, e := t.s.unixKey(path)
	switch l := t.s.net.unix[key]; {
	case e != 0:
		t.s.missedUnix(path)
		return e
	case l == nil && key[0] == 0 && !slices.Contains(t.s.alone.ownSockets, key):
		t.s.missedUnix("@" + key[1:])
		return syscall.ECONNREFUSED
	case l == nil || l.state != streamListening:
		return syscall.ECONNREFUSED
	case l.full():
		if !slices.Contains(l.knocks, t) {
			l.knocks = append(l.knocks, t)
		}
		return syscall.EAGAIN
	default:
		t.peer = l.local
		t.join(l.admit(l.local, t.local))
		return 0
	}
}

// A unixSender is a Unix datagram socket. None can have a name, so it finds no receiver, as on a machine without
// syslog and systemd. Logging libraries look for those.
type unixSender struct{ endpoint }

func (u *unixSender) bind(a sockaddr) errno {
	if a.path == "" {
		return 0
	}
	_, e := u.s.refuse("binding a Unix datagram socket to a name", syscall.EOPNOTSUPP)
	return e
}

func (u *unixSender) connect(to sockaddr) errno {
	if _, e := u.s.unixKey(to.path); e != 0 {
		return e
	}
	return syscall.ECONNREFUSED
}

func (u *unixSender) send(_ []byte, to *sockaddr) (int, errno) {
	if to == nil {
		return 0, syscall.ENOTCONN
	}
	return 0, u.connect(*to)
}

func (*unixSender) receive([]byte, bool) (int, sockaddr, errno) { return 0, sockaddr{}, syscall.EAGAIN }
func (*unixSender) shutdown(_, _ bool) errno                    { return 0 }
func (*unixSender) close(*description)                          {}
