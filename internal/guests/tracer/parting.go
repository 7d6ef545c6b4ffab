//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// part ends what the incarnation has in common with those of other runs.
func (k *tracer) part(seed uint64) {
	k.reseed(seed)
	k.cache.Mark()
	if k.Records == RecordShared {
		k.cache.StopRecording()
	}
}

// followPrelude ends the prelude if a system call reaches beyond the program. It comes before the call with a result of
// notYet, and after it.
func (t *thread) followPrelude(number uint64, a args, result int64) {
	k := t.k
	if p := k.Prelude; p != nil && t.reachesOut(number, a, result) {
		k.Prelude = nil
		hooks.WallOffset += p.Lag
		k.kernel.Emit(wire.Message{Kind: wire.PreludeEnded})
		k.part(p.Seed)
	}
}

const notYet = -1

func (t *thread) reachesOut(number uint64, a args, result int64) bool {
	switch number {
	case unix.SYS_ACCEPT, unix.SYS_ACCEPT4:
		return result >= 0
	case unix.SYS_CONNECT:
		return t.isOtherNode(a[1])
	case unix.SYS_SENDTO:
		return t.isOtherNode(a[4])
	case unix.SYS_SENDMSG, unix.SYS_SENDMMSG:
		var name uint64 // the first field of the header
		t.peek(a[1], bytesOf(&name))
		return t.isOtherNode(name)
	}
	return number == unix.SYS_FSYNC || number == unix.SYS_FDATASYNC || number == unix.SYS_MSYNC
}

// isOtherNode reads a socket address, which may be missing. With net/netip, every tracer would run more initializers.
func (t *thread) isOtherNode(at uint64) bool {
	const loopbackNet = 127
	var raw [unix.SizeofSockaddrInet6]byte
	if at != 0 {
		t.peek(at, raw[:])
	}
	switch tracee.As[uint16](raw[:]) {
	case unix.AF_INET:
		return tracee.As[unix.RawSockaddrInet4](raw[:]).Addr[0] != loopbackNet
	case unix.AF_INET6:
		addr := tracee.As[unix.RawSockaddrInet6](raw[:]).Addr
		mapped := [13]byte(addr[:13]) == [13]byte{10: 0xff, 11: 0xff, 12: loopbackNet}
		return !mapped && addr != [16]byte{15: 1}
	}
	return false
}
