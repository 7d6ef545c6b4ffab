//go:build linux && amd64

package linux

import (
	"bytes"
	"maps"
	"slices"
	"syscall"
)

// Files is the state that each process has of its own.
type Files struct {
	descriptors
	closeOnExec map[int]bool
	cwd         *inode
	umask       uint32
	user, group uint32
	owner       openFile
}

func newFiles(process int) *Files {
	return &Files{closeOnExec: map[int]bool{}, owner: openFile{process: int32(process)}}
}

// Enter switches to a process, and returns the previous one.
func (k *Kernel) Enter(f *Files) (previous *Files) {
	s, old := k.s, k.files
	old.descriptors = s.descriptors
	old.cwd = s.cwd
	old.umask = s.umask
	old.user, old.group = s.user, s.group
	k.files = f
	s.descriptors = f.descriptors
	s.cwd = f.cwd
	s.umask = f.umask
	s.user, s.group = f.user, f.group
	return old
}

// Fork copies the state of the process for a child.
func (k *Kernel) Fork(child int) *Files {
	f := newFiles(child)
	f.table = slices.Clone(k.s.table)
	f.closeOnExec = maps.Clone(k.files.closeOnExec)
	f.cwd = k.s.cwd
	f.umask = k.s.umask
	f.user, f.group = k.s.user, k.s.group
	f.limit, f.sizeLimit = k.s.limit, k.s.sizeLimit
	for _, d := range f.table {
		if d != nil {
			d.refs++
		}
	}
	return f
}

// Exec closes the descriptors that have FD_CLOEXEC.
func (k *Kernel) Exec() {
	for fd := range k.s.table {
		if k.files.closeOnExec[fd] {
			k.close(fd)
		}
	}
}

// Exit closes all descriptors of a process.
func (k *Kernel) Exit(f *Files) {
	previous := k.Enter(f)
	defer k.Enter(previous)
	for fd := range k.s.table {
		k.close(fd)
	}
}

// FirstLimit is the RLIMIT_NOFILE of the first process, soft and hard.
func (k *Kernel) FirstLimit() uint64 { return k.s.limits.openFiles.Max }

// Limit gives a process a soft limit, if it is about files.
func (k *Kernel) Limit(f *Files, resource int, soft uint64) {
	previous := k.Enter(f)
	defer k.Enter(previous)
	k.s.enforce(resource, soft)
}

// SetOwner says who owns the files and sockets that a process makes from now on.
func (k *Kernel) SetOwner(f *Files, user, group uint32) {
	previous := k.Enter(f)
	defer k.Enter(previous)
	k.s.user, k.s.group = user, group
}

// Redirect has the standard output and error of the process go to a function.
func (k *Kernel) Redirect(take func([]byte)) {
	for fd := 1; fd <= 2; fd++ {
		k.close(fd)
		k.s.install(&redirected{device: device{k.s, devStdout}, take: take}, syscall.O_WRONLY)
	}
}

type redirected struct {
	device
	readiness
	take func([]byte)
}

func (*redirected) events() uint16 { return pollOut }

func (r *redirected) write(_ *description, b []byte) (int, errno) {
	r.take(b)
	return len(b), 0
}

// Log adds a line to the node's standard error.
func (k *Kernel) Log(line string) { device{k.s, devStderr}.write(nil, []byte(line+"\n")) }

// TableSize exceeds every descriptor of the process.
func (k *Kernel) TableSize() int { return len(k.s.table) }

// Links returns the working directory of a process, and by descriptor what /proc shows of it; "" if it is closed.
func (k *Kernel) Links(f *Files) (cwd string, descriptors []string) {
	previous := k.Enter(f)
	defer k.Enter(previous)
	descriptors = make([]string, len(k.s.table))
	for fd, d := range k.s.table {
		if d == nil {
			continue
		}
		switch r := d.resource.(type) {
		case *openFile:
			descriptors[fd] = r.path
		case socket:
			descriptors[fd] = "socket:[0]"
		default:
			descriptors[fd] = k.linkOfPipe(r)
		}
	}
	return k.s.pathOf(k.s.cwd), descriptors
}

// linkOfPipe leads to the device of a log, since the scripts of images open /proc/1/fd/1.
func (k *Kernel) linkOfPipe(r resource) string {
	var v device
	switch r := r.(type) {
	case *logPipe:
		v = r.device
	case device:
		v = r
	}
	if !k.s.hasImage || v.s == nil || v.kind > devStderr {
		return "pipe:[0]"
	}
	return [...]string{devNull: "/dev/null", devStdout: "/dev/stdout", devStderr: "/dev/stderr"}[v.kind]
}

const sysCloseRange = 436

func (k *Kernel) initDescriptors() {
	s := k.s
	for _, d := range s.table[1:] {
		d.resource = &logPipe{device: d.resource.(device), k: k}
	}
	// These return a descriptor, and have O_CLOEXEC in the argument with that index.
	for trap, flagsIndex := range map[int]int{
		syscall.SYS_OPENAT:        2,
		syscall.SYS_SOCKET:        1,
		syscall.SYS_ACCEPT4:       3,
		syscall.SYS_EVENTFD2:      1,
		syscall.SYS_EPOLL_CREATE1: 0,
		syscall.SYS_DUP3:          2,
		syscall.SYS_INOTIFY_INIT1: 0,
	} {
		k.extend(trap, func(c *call, inner handler) (int, errno) {
			fd, e := inner(c)
			if e == 0 {
				k.opened(fd, c.int32(flagsIndex))
			}
			return fd, e
		})
	}
	k.extendPair(syscall.SYS_PIPE2, 0)
	k.extendPair(syscall.SYS_SOCKETPAIR, 3)
	k.extend(syscall.SYS_DUP2, k.replace)
	k.extend(syscall.SYS_DUP3, k.replace)
	s.calls[syscall.SYS_CLOSE] = func(c *call) (int, errno) {
		d := s.description(c.fd(0))
		e := k.close(c.fd(0))
		s.lingerOn(d)
		return 0, e
	}
	s.calls[sysCloseRange] = k.closeRange
	s.onDescriptor(syscall.SYS_FCNTL, k.fcntl)
	s.onDescriptor(syscall.SYS_IOCTL, k.ioctl)
	s.onDescriptor(syscall.SYS_SENDFILE, k.sendfile)
}

// A logPipe is standard output or standard error. Event loops watch those, like any pipe.
type logPipe struct {
	device
	readiness
	k *Kernel
}

func (*logPipe) events() uint16 { return pollOut }

func (p *logPipe) write(d *description, b []byte) (int, errno) {
	const longLine = 1024
	p.k.printed += max(bytes.Count(b, []byte{'\n'}), len(b)/longLine)
	return p.device.write(d, b)
}

// Printed returns how many lines have been printed since its last call. Long ones count as several.
func (k *Kernel) Printed() (lines int) {
	lines, k.printed = k.printed, 0
	return lines
}

func (k *Kernel) opened(fd, flags int) { k.files.closeOnExec[fd] = flags&syscall.O_CLOEXEC != 0 }

// extendPair is for a call that has flags as its second argument, and stores two descriptors at another.
func (k *Kernel) extendPair(trap, pair int) {
	k.extend(trap, func(c *call, inner handler) (int, errno) {
		_, e := inner(c)
		if e == 0 {
			for _, fd := range (*[2]int32)(c.pointer(pair)) {
				k.opened(int(fd), c.int32(1))
			}
		}
		return 0, e
	})
}

// close frees the locks of the process on a file, although other descriptors may keep it open.
func (k *Kernel) close(fd int) errno {
	if f := k.openFile(fd); f != nil {
		f.node.locks.request(k.s, &f.node.locks.ranges, wholeFile(k.lockOwner(), syscall.F_UNLCK), false)
	}
	delete(k.files.closeOnExec, fd)
	return k.s.closeDescriptor(fd)
}

// openFile returns nil unless a descriptor is that of a file.
func (k *Kernel) openFile(fd int) (f *openFile) {
	if d := k.s.description(fd); d != nil {
		f, _ = d.resource.(*openFile)
	}
	return f
}

// Misaligned reports whether a descriptor has O_DIRECT, and refuses a buffer at an address. Only native programs are
// checked for that, as the addresses in a Go guest depend on its collector.
func (k *Kernel) Misaligned(fd int, at uint64) bool {
	f := k.openFile(fd)
	return f != nil && f.misaligned(k.s.description(fd), int(at))
}

// replace is dup2 and dup3.
func (k *Kernel) replace(c *call, inner handler) (int, errno) {
	oldfd, newfd := c.fd(0), c.fd(1)
	if k.s.description(oldfd) != nil && oldfd != newfd && newfd < k.s.limit {
		k.close(newfd)
	}
	return inner(c)
}

func (k *Kernel) closeRange(c *call) (int, errno) {
	const onExec = 4
	first, last := int(uint32(c.Args[0])), int(uint32(c.Args[1]))
	flags := c.int32(2)
	if first > last {
		return 0, syscall.EINVAL
	}
	for fd := first; fd <= min(last, len(k.s.table)-1); fd++ {
		if flags&onExec == 0 {
			k.close(fd)
		} else if k.s.table[fd] != nil {
			k.opened(fd, syscall.O_CLOEXEC)
		}
	}
	return 0, 0
}

func (k *Kernel) fcntl(d *description, c *call) (int, errno) {
	fd := c.fd(0)
	cmd := c.int(1)
	arg := c.int(2)
	switch cmd {
	case syscall.F_GETFD:
		return int(when(k.files.closeOnExec[fd], syscall.FD_CLOEXEC)), 0
	case syscall.F_SETFD:
		k.files.closeOnExec[fd] = arg&syscall.FD_CLOEXEC != 0
		return 0, 0
	case syscall.F_SETOWN: // no SIGIO follows
		return 0, 0
	case syscall.F_GETPIPE_SZ, syscall.F_SETPIPE_SZ:
		return pipeSize, 0
	}
	n, e := k.s.fcntl(d, c)
	if e == 0 && cmd == syscall.F_DUPFD_CLOEXEC {
		k.opened(n, syscall.O_CLOEXEC)
	}
	return n, e
}

// The requests of ioctl(2) that package syscall lacks.
const (
	SetNonblocking = 0x5421
	keepOnExec     = 0x5450
	closeOnExec    = 0x5451
	setAsync       = 0x5452
)

func (k *Kernel) ioctl(d *description, c *call) (int, errno) {
	fd, request := c.fd(0), c.int(1)
	switch request {
	case SetNonblocking:
		d.flags = d.flags&^syscall.O_NONBLOCK | int(when(*(*int32)(c.pointer(2)) != 0, syscall.O_NONBLOCK))
	case keepOnExec, closeOnExec:
		k.files.closeOnExec[fd] = request == closeOnExec
	case setAsync: // no SIGIO follows
	case syscall.TIOCINQ:
		*(*int32)(c.pointer(2)) = int32(unread(d))
	default:
		if _, ok := d.resource.(socket); ok && request>>8 == syscall.SIOCGIFNAME>>8 {
			return 0, k.describeInterface(c)
		}
		return 0, syscall.ENOTTY
	}
	return 0, 0
}

// unread promises how many bytes the next read can return.
func unread(d *description) int {
	switch r := d.resource.(type) {
	case *stream:
		r.seen = int32(r.in.len())
		return r.in.len()
	case *pipeEnd:
		return r.buffer.len()
	case *fifoEnd:
		return r.buffer.len()
	case *stdin:
		return r.buffer.len()
	case *inotifier:
		return r.unread()
	case *openFile:
		return r.node.size - r.offset
	case *udpSocket:
		if len(r.queue) > 0 {
			return len(r.queue[0].data)
		}
	case *unixDatagram:
		if len(r.queue) > 0 {
			return len(r.queue[0].data)
		}
	}
	return 0
}

// sendfile exists because C programs, unlike Go's library, do not fall back to read and write.
func (k *Kernel) sendfile(to *description, c *call) (int, errno) {
	const most = 1 << 20
	inFD := c.fd(1)
	off := (*int)(c.pointer(2))
	count := c.Args[3]
	from, f := k.s.description(inFD), k.openFile(inFD)
	switch {
	case from == nil:
		return 0, syscall.EBADF
	case f == nil || off != nil && *off < 0:
		return 0, syscall.EINVAL
	case off == nil:
		off = &f.offset
	}
	b := make([]byte, min(count, most, uintptr(f.node.size)))
	n, e := readAt(from, b, *off)
	if n > 0 {
		n, e = to.write(to, b[:n])
	}
	*off += n
	return n, e
}
