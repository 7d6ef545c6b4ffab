//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"golang.org/x/sys/unix"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/wire"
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
	const loopback = 127
	switch number {
	case unix.SYS_ACCEPT, unix.SYS_ACCEPT4:
		return result >= 0
	case unix.SYS_CONNECT:
		var to unix.RawSockaddrInet4
		t.peek(a[1], bytesOf(&to))
		return to.Family == unix.AF_INET && to.Addr[0] != loopback
	}
	return number == unix.SYS_FSYNC || number == unix.SYS_FDATASYNC || number == unix.SYS_MSYNC
}
