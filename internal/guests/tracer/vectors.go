//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
)

// A vector is a range of the program's memory, as in struct iovec.
type vector struct{ at, size uint64 }

const maxVectors = 1024

// joined makes a call with one buffer in place of the program's list of them.
func (t *thread) joined(list, count uint64, fills bool, call func([]byte) int64) int64 {
	require(count <= maxVectors, syscall.EINVAL)
	vectors, total := make([]vector, count), uint64(0)
	t.read(list, sliceBytes(vectors))
	for _, v := range vectors {
		require(int64(v.size) >= 0, syscall.EINVAL)
		total += min(v.size, maxTransfer)
	}
	each := func(b []byte, move func(uint64, []byte)) {
		for _, v := range vectors {
			n := min(v.size, uint64(len(b)))
			move(v.at, b[:n])
			b = b[n:]
		}
	}
	all := t.buffer(total)
	if !fills {
		each(all, t.read)
	}
	result := call(all)
	if fills && result > 0 {
		each(all[:min(int(result), len(all))], t.write)
	}
	return result
}

// vectored turns a call such as read into one such as readv.
func vectored(plain uintptr) handler {
	fills := plain == unix.SYS_READ || plain == unix.SYS_PREAD64
	return func(t *thread, a args) int64 {
		fd := a[0]
		iov := a[1]
		iovcnt := uint64(uint32(a[2]))
		offset := a[3]
		return t.joined(iov, iovcnt, fills, func(b []byte) int64 {
			return t.dispatch(&hooks.Call{
				Trap:  plain,
				Args:  [6]uintptr{uintptr(fd), 0, uintptr(len(b)), uintptr(offset)},
				Stack: [6]unsafe.Pointer{1: unsafe.Pointer(unsafe.SliceData(b))},
			})
		})
	}
}

// flagged is preadv2 or pwritev2, made of the calls with and without an offset.
func flagged(positioned, plain uintptr) handler {
	atOffset, atPosition := vectored(positioned), vectored(plain)
	return func(t *thread, a args) int64 {
		offset, flags := int64(a[3]), a.int(5)
		switch {
		case flags != 0:
			return t.unsupported("preadv2 or pwritev2 with flags", syscall.EOPNOTSUPP)
		case offset == -1:
			return atPosition(t, a)
		}
		return atOffset(t, a)
	}
}

// A messageHeader is a struct msghdr of the program.
type messageHeader struct {
	name          uint64
	nameSize, _   uint32
	list, control vector
	flags, _      int32
}

// message is sendmsg or recvmsg.
func message(number uintptr) handler {
	receives := number == unix.SYS_RECVMSG
	return func(t *thread, a args) int64 {
		sockfd := a[0]
		msg := a[1]
		flags := a.int(2)
		h := fetch[messageHeader](t, msg)
		var name []byte
		if h.name != 0 {
			name = make([]byte, min(h.nameSize, maxAddress))
		}
		control := make([]byte, min(h.control.size, 16*page))
		if !receives {
			t.read(h.name, name)
			t.read(h.control.at, control)
		}
		own := &syscall.Msghdr{
			Name: unsafe.SliceData(name), Namelen: uint32(len(name)), Iovlen: 1,
			Control: unsafe.SliceData(control), Controllen: uint64(len(control)),
		}
		result := t.joined(h.list.at, h.list.size, receives, func(b []byte) int64 {
			own.Iov = &syscall.Iovec{Base: unsafe.SliceData(b), Len: uint64(len(b))}
			return t.dispatch(&hooks.Call{
				Trap:  number,
				Args:  [6]uintptr{uintptr(sockfd), 0, uintptr(flags)},
				Stack: [6]unsafe.Pointer{1: unsafe.Pointer(own)},
			})
		})
		if receives && result >= 0 {
			t.write(h.name, name[:min(len(name), int(own.Namelen))])
			t.write(h.control.at, control[:own.Controllen])
			h.nameSize = own.Namelen
			h.control.size = own.Controllen
			h.flags = own.Flags
			store(t, msg, h)
		}
		return result
	}
}

// messages is sendmmsg or recvmmsg. Like Linux, it looks at the timeout only after a message.
func messages(number uintptr) handler {
	const headerSize = uint64(unsafe.Sizeof(messageHeader{}))
	const entrySize = headerSize + 8 // a struct mmsghdr ends with the length of its message
	one := message(number)
	return func(t *thread, a args) (n int64) {
		sockfd := a[0]
		msgvec := a[1]
		vlen := int64(min(uint32(a[2]), maxVectors))
		flags := a[3]
		timeout := a[4]
		var deadline int64
		if number == unix.SYS_RECVMSG {
			deadline = t.timeout(timeout)
		}
		for ; n < vlen && (n == 0 || !due(deadline)); n++ {
			entry := msgvec + uint64(n)*entrySize
			result := one(t, args{sockfd, entry, flags})
			if result < 0 {
				return cmp.Or(n, result) // an error after the first message is dropped
			}
			store(t, entry+headerSize, int32(result))
			if flags&unix.MSG_WAITFORONE != 0 {
				flags |= unix.MSG_DONTWAIT
			}
		}
		return n
	}
}
