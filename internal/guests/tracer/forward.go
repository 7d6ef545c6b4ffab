//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"encoding/binary"
	"hash/crc32"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/semantics"
)

// A shape describes an argument of a call that the system layer answers. The table has one word for each:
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
	size = min(size, maxTransfer)
	if size > uint64(len(t.scratch)) {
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
		c := &t.call
		*c = hooks.Call{Trap: uintptr(number)}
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
		// An interrupted wait still returns what is left of its timeout, and the events of poll.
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
		nfds := max(a.int(0), 0)
		b = make([]byte, (nfds+63)/64*8)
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
	case e == syscall.EFBIG && t.p.limits[unix.RLIMIT_FSIZE].Cur != unix.RLIM_INFINITY && t.k.rules.Has(semantics.ResourceLimits):
		t.p.post(t, t.signalFrom(uint64(syscall.SIGXFSZ), fromKill))
	case e == syscall.EPIPE && raisesSigpipe(c):
		t.p.post(t, t.signalFrom(uint64(syscall.SIGPIPE), fromKill))
	}
	return failure(e)
}

func raisesSigpipe(c *hooks.Call) bool {
	switch c.Trap {
	case unix.SYS_SENDTO:
		flags := c.Args[3]
		return flags&unix.MSG_NOSIGNAL == 0
	case unix.SYS_SENDMSG:
		flags := c.Args[2]
		return flags&unix.MSG_NOSIGNAL == 0
	}
	return c.Trap == unix.SYS_WRITE || c.Trap == unix.SYS_SENDFILE
}
