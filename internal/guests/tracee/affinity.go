//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The tracer and a thread take turns, but Linux would wake each on an idle processor, which costs more than most calls.
// So both are pinned to the processor on which a step begins. Between steps, and while a thread computes for long,
// Linux is free to balance the load. None of this is visible to the program, and errors only cost time.

type affinity struct {
	allowed unix.CPUSet // when the tracer started
	pinned  pin
}

// A pin is the number of a real processor, plus one; 0 is none, or unknown.
type pin uint32

func (a *affinity) initAffinity() { _ = unix.SchedGetaffinity(0, &a.allowed) }

// move pins a real thread, or for 0 the tracer's.
func (a *affinity) move(tid int, to pin) {
	set := a.allowed
	if to != 0 {
		set.Zero()
		set.Set(int(to - 1))
	}
	_ = unix.SchedSetaffinity(tid, &set)
}

// pin precedes the run of a thread.
func (t *thread) pin() {
	m := t.m
	if m.pinned == 0 {
		var cpu uint32
		syscall.RawSyscall(unix.SYS_GETCPU, uintptr(unsafe.Pointer(&cpu)), 0, 0)
		m.pinned = pin(cpu + 1)
		m.move(0, m.pinned)
	}
	if t.pinned != m.pinned {
		t.pinned = m.pinned
		m.move(t.tid, t.pinned)
	}
}

// unpin frees a thread that computes, and the tracer.
func (t *thread) unpin() {
	if t.pinned != 0 {
		t.pinned = 0
		t.m.move(t.tid, 0)
	}
	t.m.Unpin()
}

// Unpin ends a step.
func (a *affinity) Unpin() {
	if a.pinned != 0 {
		a.pinned = 0
		a.move(0, 0)
	}
}
