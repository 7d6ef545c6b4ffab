//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/linux"
)

// shapesOf describes the arguments of a call that the system layer answers; "" for any other.
//
//	i, l    a number of 32 or 64 bits
//	s       a string
//	b, B    a buffer that is read or filled; the next argument is its length
//	a       an address of a socket; the next argument is its length
//	A       an address or an option that is filled; the next argument, L, points to its length
//	rN, wN  a structure of N bytes that is read or written; xN: both
//	P, E    the array of poll or of epoll_wait; the next argument is its length
//	F       a set of select
//	?       follows a pointer that may be null
func shapesOf(number uint64) string {
	if number < uint64(len(shapes)) {
		return shapes[number]
	}
	return ""
}

var shapes = [...]string{
	unix.SYS_READ: "i B l", unix.SYS_WRITE: "i b l", unix.SYS_PREAD64: "i B l l", unix.SYS_PWRITE64: "i b l l", unix.SYS_LSEEK: "i l i",
	unix.SYS_OPEN: "s i i", unix.SYS_CREAT: "s i", unix.SYS_OPENAT: "i s i i", unix.SYS_MEMFD_CREATE: "s i", unix.SYS_SENDFILE: "i i x8? l",
	unix.SYS_CLOSE: "i", unix.SYS_CLOSE_RANGE: "i i i", unix.SYS_DUP: "i", unix.SYS_DUP2: "i i", unix.SYS_DUP3: "i i i",
	unix.SYS_FCNTL: "i i i", unix.SYS_IOCTL: "i i", unix.SYS_FLOCK: "i i", unix.SYS_PIPE: "w8", unix.SYS_PIPE2: "w8 i",

	unix.SYS_STAT: "s w144", unix.SYS_LSTAT: "s w144", unix.SYS_FSTAT: "i w144", unix.SYS_NEWFSTATAT: "i s w144 i",
	unix.SYS_STATFS: "s w120", unix.SYS_FSTATFS: "i w120", unix.SYS_ACCESS: "s i", unix.SYS_FACCESSAT: "i s i", unix.SYS_FACCESSAT2: "i s i i",
	unix.SYS_CHMOD: "s i", unix.SYS_FCHMOD: "i i", unix.SYS_FCHMODAT: "i s i", unix.SYS_FCHMODAT2: "i s i i", unix.SYS_UMASK: "i",
	unix.SYS_CHOWN: "s i i", unix.SYS_LCHOWN: "s i i", unix.SYS_FCHOWN: "i i i", unix.SYS_FCHOWNAT: "i s i i i",
	unix.SYS_UTIME: "s r16?", unix.SYS_UTIMES: "s r32?", unix.SYS_FUTIMESAT: "i s? r32?", unix.SYS_UTIMENSAT: "i s? r32? i",

	unix.SYS_GETDENTS: "i B i", unix.SYS_GETDENTS64: "i B i", unix.SYS_GETCWD: "B l", unix.SYS_CHDIR: "s", unix.SYS_FCHDIR: "i",
	unix.SYS_MKDIR: "s i", unix.SYS_MKDIRAT: "i s i", unix.SYS_MKNOD: "s i i", unix.SYS_MKNODAT: "i s i i", unix.SYS_RMDIR: "s",
	unix.SYS_SYMLINK: "s s", unix.SYS_SYMLINKAT: "s i s", unix.SYS_READLINK: "s B i", unix.SYS_READLINKAT: "i s B i",
	unix.SYS_LINK: "s s", unix.SYS_LINKAT: "i s i s i", unix.SYS_UNLINK: "s", unix.SYS_UNLINKAT: "i s i",
	unix.SYS_RENAME: "s s", unix.SYS_RENAMEAT: "i s i s", unix.SYS_RENAMEAT2: "i s i s i",

	unix.SYS_TRUNCATE: "s l", unix.SYS_FTRUNCATE: "i l", unix.SYS_FALLOCATE: "i i l l", unix.SYS_FADVISE64: "i", unix.SYS_READAHEAD: "i",
	unix.SYS_FSYNC: "i", unix.SYS_FDATASYNC: "i", unix.SYS_SYNC: " ", unix.SYS_SYNCFS: "i", unix.SYS_SYNC_FILE_RANGE: "i l l i",

	unix.SYS_SOCKET: "i i i", unix.SYS_SOCKETPAIR: "i i i w8", unix.SYS_BIND: "i a i", unix.SYS_CONNECT: "i a i", unix.SYS_LISTEN: "i i",
	unix.SYS_ACCEPT: "i A? L", unix.SYS_ACCEPT4: "i A? L i", unix.SYS_SHUTDOWN: "i i", unix.SYS_GETSOCKNAME: "i A L", unix.SYS_GETPEERNAME: "i A L",
	unix.SYS_GETSOCKOPT: "i i i A L", unix.SYS_SETSOCKOPT: "i i i b i", unix.SYS_SENDTO: "i b l i a? i", unix.SYS_RECVFROM: "i B l i A? L",

	unix.SYS_POLL: "P i i", unix.SYS_PPOLL: "P i x16?", unix.SYS_SELECT: "i F? F? F? x16?", unix.SYS_PSELECT6: "i F? F? F? x16?",
	unix.SYS_EPOLL_CREATE: "i", unix.SYS_EPOLL_CREATE1: "i", unix.SYS_EPOLL_CTL: "i i i r12?",
	unix.SYS_EPOLL_WAIT: "i E i i", unix.SYS_EPOLL_PWAIT: "i E i i", unix.SYS_EVENTFD: "i", unix.SYS_EVENTFD2: "i i",

	unix.SYS_GETRANDOM: "B l", unix.SYS_UNAME: "w390", unix.SYS_SYSINFO: "w112", unix.SYS_GETRUSAGE: "i w144", unix.SYS_SCHED_GETAFFINITY: "i i w8",
}

// A shape is one word of such a description.
type shape struct {
	kind     byte
	size     int
	optional bool
}

const (
	maxTransfer         = 1 << 28 // a larger one is short
	maxAddress          = 128
	pollSize, eventSize = 8, 12
)

// buffer returns the thread's scratch memory.
func (t *thread) buffer(size uint64) []byte {
	if size = min(size, maxTransfer); size > uint64(len(t.scratch)) {
		t.scratch = make([]byte, size)
	}
	return t.scratch[:size]
}

// forward returns a handler that copies the arguments of a call in, and its results out.
func forward(number int, spec string) handler {
	var list []shape
	for word := range strings.FieldsSeq(spec) {
		word, optional := strings.CutSuffix(word, "?")
		size, _ := strconv.Atoi(cmp.Or(word[1:], "0"))
		list = append(list, shape{word[0], size, optional})
	}
	return func(t *thread, a args) int64 {
		c := &hooks.Call{Trap: uintptr(number)}
		var buffers [len(a)][]byte
		for i, s := range list {
			if s.kind == 'i' {
				a[i] = uint64(a.int(i))
			}
		}
		for i, s := range list {
			if s.kind == 'i' || s.kind == 'l' {
				c.Args[i] = uintptr(a[i])
			} else {
				buffers[i] = t.copyIn(s, &a, i)
				c.Stack[i] = unsafe.Pointer(unsafe.SliceData(buffers[i]))
			}
		}
		result := t.dispatch(c)
		for i, s := range list {
			if buffers[i] != nil && (result >= 0 || result == restartable && (s.kind == 'x' || s.kind == 'P')) {
				if s.kind == 'P' {
					t.keepRequests(a[i], buffers[i])
				}
				t.write(a[i], s.filled(buffers[i:], int(result)))
			}
		}
		return result
	}
}

// copyIn returns the tracer's memory for the pointer a[i]. It may lower the length that follows.
func (t *thread) copyIn(s shape, a *args, i int) (b []byte) {
	if s.optional && a[i] == 0 || s.kind == 'L' && a[i-1] == 0 {
		if s.kind == 'a' {
			a[i+1] = 0
		}
		return nil
	}
	count := func(most uint64) uint64 {
		require(int64(a[i+1]) >= 0, syscall.EINVAL)
		a[i+1] = min(a[i+1], most)
		return a[i+1]
	}
	switch s.kind {
	case 's':
		return t.cString(a[i])
	case 'w':
		return make([]byte, s.size)
	case 'B':
		require(a[i] != 0 || a[i+1] == 0, syscall.EFAULT)
		return t.buffer(count(maxTransfer))
	case 'E':
		return t.buffer(count(linux.MaxDescriptors) * eventSize)
	case 'A':
		require(a[i] != 0, syscall.EFAULT)
		return make([]byte, min(fetch[uint32](t, a[i+1]), page))
	case 'L':
		return bytesOf(new(min(fetch[uint32](t, a[i]), page)))
	case 'b':
		b = t.buffer(count(maxTransfer))
	case 'a':
		b = make([]byte, count(maxAddress))
	case 'P':
		require(a[i+1] <= linux.MaxDescriptors, syscall.EINVAL)
		b = make([]byte, a[i+1]*pollSize)
	case 'F':
		b = make([]byte, (max(a.int(0), 0)+63)/64*8)
	default:
		b = make([]byte, s.size)
	}
	t.read(a[i], b)
	return b
}

// keepRequests reads all of poll's array again but its results, as another thread may have changed it during the wait.
func (t *thread) keepRequests(at uint64, array []byte) {
	const request = int(unsafe.Offsetof(unix.PollFd{}.Revents))
	current := make([]byte, len(array))
	t.read(at, current)
	for i := 0; i < len(array); i += pollSize {
		copy(array[i:i+request], current[i:])
	}
}

// filled returns the part of the first buffer that the call has written.
func (s shape) filled(buffers [][]byte, result int) []byte {
	switch b := buffers[0]; s.kind {
	case 'B':
		return b[:min(result, len(b))]
	case 'E':
		return b[:result*eventSize]
	case 'A':
		return b[:min(int(binary.LittleEndian.Uint32(buffers[1])), len(b))]
	case 's', 'b', 'a', 'r':
		return nil
	default:
		return b
	}
}

// dispatch calls the system layer, and adds what concerns signals.
func (t *thread) dispatch(c *hooks.Call) int64 {
	n, e := t.k.kernel.Call(c)
	switch {
	case e == 0:
		if c.Trap == unix.SYS_WRITE { // the simulator does not hash logs and pipes
			digest(uint64(crc32.ChecksumIEEE(unsafe.Slice((*byte)(c.Stack[1]), n))))
		}
		return int64(n)
	case e == syscall.EINTR:
		return restartable
	case e == linux.NoRestart:
		e = syscall.EINTR
	case e == syscall.EFBIG && t.p.limits[unix.RLIMIT_FSIZE].Cur != unix.RLIM_INFINITY && !t.k.legacy:
		t.p.post(t, t.signalFrom(uint64(syscall.SIGXFSZ), fromKill))
	case e == syscall.EPIPE && raisesSigpipe(c):
		t.p.post(t, t.signalFrom(uint64(syscall.SIGPIPE), fromKill))
	}
	return failure(e)
}

func raisesSigpipe(c *hooks.Call) bool {
	switch c.Trap {
	case unix.SYS_SENDTO:
		return c.Args[3]&unix.MSG_NOSIGNAL == 0
	case unix.SYS_SENDMSG:
		return c.Args[2]&unix.MSG_NOSIGNAL == 0
	}
	return c.Trap == unix.SYS_WRITE || c.Trap == unix.SYS_SENDFILE
}

// polling is for a call that is never restarted. mask, unless nil, returns the address of its signal mask.
func polling(h handler, mask func(*thread, args) uint64) handler {
	return func(t *thread, a args) int64 {
		if mask != nil {
			t.maskDuringCall(mask(t, a))
		}
		result := h(t, a)
		require(result != restartable, syscall.EINTR)
		return result
	}
}

// aligned checks the address of a transfer, which the system layer does not see.
func aligned(h handler) handler {
	return func(t *thread, a args) int64 {
		require(a[2] == 0 || !t.k.kernel.Misaligned(a.int(0), a[1]), syscall.EINVAL)
		return h(t, a)
	}
}

// selecting cuts the sets of select to the table of descriptors. Programs pass their limit as the size of an fd_set.
func selecting(h handler) handler {
	return func(t *thread, a args) int64 {
		a[0] = uint64(min(a.int(0), max(t.k.kernel.TableSize(), unix.FD_SETSIZE)))
		return h(t, a)
	}
}

func (t *thread) selectMask(a args) uint64 {
	if a[5] == 0 {
		return 0
	}
	return fetch[uint64](t, a[5])
}

func fcntl(plain handler) handler {
	lock, query := forward(unix.SYS_FCNTL, "i i r32"), forward(unix.SYS_FCNTL, "i i x32")
	return func(t *thread, a args) int64 {
		switch a.int(1) {
		case unix.F_SETLK, unix.F_SETLKW, unix.F_OFD_SETLK, unix.F_OFD_SETLKW:
			return lock(t, a)
		case unix.F_GETLK, unix.F_OFD_GETLK:
			return query(t, a)
		}
		return plain(t, a)
	}
}

func ioctl(plain handler) handler {
	in, out := forward(unix.SYS_IOCTL, "i i r4"), forward(unix.SYS_IOCTL, "i i w4")
	ofInterface := forward(unix.SYS_IOCTL, fmt.Sprint("i i x", linux.InterfaceRequest))
	return func(t *thread, a args) int64 {
		switch request := a.int(1); {
		case request == linux.SetNonblocking:
			return in(t, a)
		case request == unix.TIOCINQ:
			return out(t, a)
		case request == unix.SIOCGIFCONF:
			return t.listInterfaces(a)
		case request>>8 == unix.SIOCGIFNAME>>8:
			return ofInterface(t, a)
		}
		return plain(t, a)
	}
}

// listInterfaces is SIOCGIFCONF; see netdevice(7).
func (t *thread) listInterfaces(a args) int64 {
	var all []byte
	for index := byte(1); ; index++ {
		entry := [linux.InterfaceRequest]byte{unix.IFNAMSIZ: index}
		c := hooks.Call{Trap: unix.SYS_IOCTL, Args: [6]uintptr{uintptr(a[0]), unix.SIOCGIFNAME}, Stack: [6]unsafe.Pointer{2: unsafe.Pointer(&entry)}}
		if _, e := t.k.kernel.Call(&c); e != 0 {
			require(e == syscall.ENODEV, e)
			break
		}
		c.Args[1] = unix.SIOCGIFADDR
		t.dispatch(&c)
		all = append(all, entry[:]...)
	}
	if room, at := int(fetch[uint32](t, a[2])), fetch[uint64](t, a[2]+8); at != 0 {
		all = all[:min(len(all), room-room%linux.InterfaceRequest)]
		t.write(at, all)
	}
	return store(t, a[2], int32(len(all)))
}
