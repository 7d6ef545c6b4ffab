//go:build linux && (amd64 || arm64)

package linux

import (
	"sync/atomic"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// The operations of futex(2).
const futexWait, futexWake = 0, 1

// mailbox is the guest's end of the connection to the simulator.
type mailbox struct {
	box        *wire.Mailbox
	sendStores func() // to mappings
	sendShared func() // nil unless a native program has started
}

// connect maps the mailbox, which holds the first batch of events.
func (b *mailbox) connect() {
	const size, prot = unsafe.Sizeof(wire.Mailbox{}), syscall.PROT_READ | syscall.PROT_WRITE
	at, _, e := hooks.Runtime.Syscall(syscall.SYS_MMAP, 0, size, prot, syscall.MAP_SHARED, wire.MailboxFD, 0)
	if e != 0 {
		println("this program was built as a guest of distsim, and runs only in a simulation")
		syscall.Exit(2)
	}
	b.box = (*wire.Mailbox)(toPointer(at))
	hooks.Printed, hooks.PrintedLen = b.box.Printed[:], &b.box.PrintedLen
	if b.box.EventsLen == 0 {
		// A debugger is about to attach; Yama admits it only as a descendant of the process named here.
		const setPtracer = 0x59616d61
		simulator, _, _ := hooks.Runtime.Syscall(syscall.SYS_GETPPID, 0, 0, 0, 0, 0, 0)
		hooks.Runtime.Syscall(syscall.SYS_PRCTL, setPtracer, simulator, 0, 0, 0, 0)
	}
}

func (b *mailbox) events() []byte { return b.box.Events[:b.box.EventsLen] }

// emit adds an effect to the batch.
func (b *mailbox) emit(m *wire.Message) {
	const room = 2 // for Ask
	if aboutVolatile(m) {
		return
	}
	if !wire.Fits(b.box.Effects[:b.box.EffectsLen:len(b.box.Effects)-room], m) {
		b.ask()
	}
	b.append(m)
}

func (b *mailbox) append(m *wire.Message) {
	b.box.EffectsLen = uint32(len(wire.Append(b.box.Effects[:b.box.EffectsLen], m)))
}

// ask has the simulator apply the effects so far, and returns the outcome of the last one. No time passes,
// and no other goroutine runs. It leaves the batch of events as it is.
func (b *mailbox) ask() errno {
	b.append(&wire.Message{Kind: wire.Ask})
	b.yield()
	return errno(b.box.Errno)
}

// send ends the batch with m, and returns when the next step begins.
func (b *mailbox) send(m *wire.Message) {
	b.emit(m)
	b.yield()
}

func (b *mailbox) yield() {
	turn := uintptr(unsafe.Pointer(&b.box.Turn))
	atomic.StoreUint32(&b.box.Turn, wire.HostsTurn)
	hooks.Runtime.Syscall(syscall.SYS_FUTEX, turn, futexWake, 1, 0, 0, 0)
	for atomic.LoadUint32(&b.box.Turn) == wire.HostsTurn {
		hooks.Runtime.Syscall(syscall.SYS_FUTEX, turn, futexWait, wire.HostsTurn, 0, 0, 0)
	}
	if b.box.Errno == wire.Quit {
		hooks.Exit(0)
	}
	request := b.box.Errno
	if request == wire.CollectStores || request == wire.CollectShared { // the simulator kills the process next
		if request == wire.CollectShared && b.sendShared != nil {
			b.sendShared()
		}
		b.sendStores()
		b.send(&wire.Message{Kind: wire.Idle})
	}
}
