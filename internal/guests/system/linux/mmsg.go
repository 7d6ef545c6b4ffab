//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/semantics"
)

// A batchEntry is a struct mmsghdr.
type batchEntry struct {
	header syscall.Msghdr
	size   uint32
}

// maxBatch is how many messages one call handles at most.
const maxBatch = 1024

// onBatch registers sendmmsg or recvmmsg. The tracer has its own, as it must copy each message.
func (s *system) onBatch(trap int, h func(socketCall) (int, errno)) {
	s.onSocket(trap, h)
	inner := s.calls[trap]
	s.calls[trap] = func(c *call) (int, errno) {
		if !s.rules.Has(semantics.BatchedMessages) {
			return s.refuse(callName(c.Trap), syscall.ENOSYS)
		}
		return inner(c)
	}
}

func (c socketCall) sendmmsg() (int, errno) { return c.eachMessage(socketCall.sendMessage, 0) }

func (c socketCall) recvmmsg() (int, errno) {
	timeout := (*syscall.Timespec)(c.pointer(4))
	if timeout == nil {
		return c.eachMessage(socketCall.receiveMessage, 0)
	}
	if timeout.Sec < 0 || timeout.Nsec < 0 || timeout.Nsec >= 1e9 {
		return 0, syscall.EINVAL
	}
	return c.eachMessage(socketCall.receiveMessage, hooks.Mono+min(timeout.Sec, 1<<31)*1e9+timeout.Nsec)
}

// eachMessage returns how many messages it has transferred. Like Linux, it looks at a deadline only after a message;
// 0 is none. An error after the first message is dropped.
func (c socketCall) eachMessage(transfer func(socketCall, *syscall.Msghdr, int) (int, errno), deadline int64) (int, errno) {
	msgvec := (*batchEntry)(c.pointer(1))
	vlen := min(uint32(c.int(2)), maxBatch)
	flags := c.int32(3)
	if msgvec == nil && vlen > 0 {
		return 0, syscall.EFAULT
	}
	entries := unsafe.Slice(msgvec, vlen)
	for i := range entries {
		size, e := transfer(c, &entries[i].header, flags)
		if e != 0 && i == 0 {
			return 0, e
		}
		if e != 0 {
			return i, 0
		}
		entries[i].size = uint32(size)
		if deadline != 0 && hooks.Mono >= deadline {
			return i + 1, 0
		}
		if flags&syscall.MSG_WAITFORONE != 0 {
			flags |= syscall.MSG_DONTWAIT
		}
	}
	return len(entries), 0
}
