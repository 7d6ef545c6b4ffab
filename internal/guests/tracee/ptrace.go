//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"fmt"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The tracer has one thread and nothing else to do, so it makes raw system calls, even where they block.

func (t *thread) ptrace(request int, address, data uintptr) {
	if _, _, e := syscall.RawSyscall6(unix.SYS_PTRACE, uintptr(request), uintptr(t.tid), address, data, 0, 0); e != 0 {
		t.m.must("ptrace", e)
	}
}

// transfer is ptrace with a buffer.
func transfer[T any](t *thread, request int, address uintptr, v *T) {
	_, _, e := syscall.RawSyscall6(unix.SYS_PTRACE, uintptr(request),
		uintptr(t.tid), address, uintptr(unsafe.Pointer(v)), 0, 0)
	if e != 0 {
		t.m.must("ptrace", e)
	}
}

func (t *thread) getRegs(r *Registers) { transfer(t, unix.PTRACE_GETREGS, 0, r) }
func (t *thread) setRegs(r *Registers) { transfer(t, unix.PTRACE_SETREGS, 0, r) }

// muteStops removes Go's handler of SIGCHLD, which would run at every system call of the program.
func (m *Machine) muteStops() {
	const noChildStop = 1
	action := sigaction{1: noChildStop}
	_, _, e := syscall.RawSyscall6(unix.SYS_RT_SIGACTION,
		uintptr(unix.SIGCHLD), uintptr(unsafe.Pointer(&action)), 0, 8, 0, 0)
	m.must("rt_sigaction", e)
}

// waitFor returns the next change of a real thread, or for -1 of any.
func waitFor(tid int) (status syscall.WaitStatus) {
	for e := syscall.EINTR; e == syscall.EINTR; {
		_, _, e = syscall.RawSyscall6(unix.SYS_WAIT4, uintptr(tid),
			uintptr(unsafe.Pointer(&status)), unix.WALL, 0, 0, 0)
	}
	return status
}

// wait returns at the thread's next stop.
func (t *thread) wait() syscall.WaitStatus { return t.m.stopOf(t.watched()) }

// watched is what to wait for while the thread runs.
// If a process is killed from outside, Linux reports its first thread last.
func (t *thread) watched() int {
	if t.tid == t.p.pid && len(t.p.threads) > 1 {
		return -1
	}
	return t.tid
}

func (m *Machine) stopOf(tid int) syscall.WaitStatus {
	status := waitFor(tid)
	if !status.Stopped() {
		m.Fail(ErrLost)
	}
	return status
}

// proceed lets the thread run until its next stop.
func (t *thread) proceed(how int, signal syscall.Signal) syscall.WaitStatus {
	t.ptrace(how, 0, uintptr(signal))
	return t.wait()
}

func atCall(status syscall.WaitStatus) bool { return status.TrapCause() == unix.PTRACE_EVENT_SECCOMP }

// NoCall in Orig_rax has the real system skip the call.
const NoCall = ^uint64(0)

// SyscallSize is that of the instruction, by which a thread goes back to repeat its call.
const SyscallSize = 2

type args = [6]uint64

func (t *thread) registersFor(call uint64, a args) Registers {
	r := t.regs
	r.Orig_rax = NoCall
	r.Rip = StubCode
	r.Rax = call
	r.Rdi = a[0]
	r.Rsi = a[1]
	r.Rdx = a[2]
	r.R10 = a[3]
	r.R8 = a[4]
	r.R9 = a[5]
	return r
}

// inject makes a real system call in the thread, and leaves t.regs as they are. No other thread runs meanwhile.
func (t *thread) inject(call uint64, a args) int64 {
	t.moved = true
	r, which := t.registersFor(call, a), t.watched()
	if call == unix.SYS_CLONE { // the child stops too
		which = t.tid
	}
	t.setRegs(&r)
	for {
		t.ptrace(unix.PTRACE_CONT, 0, 0)
		switch status := waitFor(which); {
		case status.Exited() && call == unix.SYS_EXIT:
			return 0
		case !status.Stopped():
			t.m.Fail(ErrLost)
		case atCall(status):
			t.getRegs(&r)
			return int64(r.Rdi)
		case status.StopSignal() == syscall.SIGSEGV:
			t.m.Fail(ErrProtected)
		}
	}
}

// mustInject is for a call that only the real machine can make fail.
func (t *thread) mustInject(call uint64, a args) { t.check(call, t.inject(call, a)) }

func (t *thread) check(call uint64, result int64) {
	if result < 0 {
		t.m.must(fmt.Sprint("system call ", call), syscall.Errno(-result))
	}
}

// copy moves bytes between the tracer and the program, up to the first page that the program could not use so.
func (t *thread) copy(call uintptr, name string, at uint64, b []byte) int {
	if len(b) == 0 {
		return 0
	}
	local, remote := syscall.Iovec{Base: &b[0], Len: uint64(len(b))}, Range{at, uint64(len(b))}
	n, _, e := syscall.RawSyscall6(call, uintptr(t.tid),
		uintptr(unsafe.Pointer(&local)), 1, uintptr(unsafe.Pointer(&remote)), 1, 0)
	if e != 0 && e != syscall.EFAULT {
		t.m.must(name, e)
	}
	return max(int(n), 0)
}

func (t *thread) read(at uint64, b []byte) int {
	return t.copy(unix.SYS_PROCESS_VM_READV, "process_vm_readv", at, b)
}

func (t *thread) write(at uint64, b []byte) int {
	return t.copy(unix.SYS_PROCESS_VM_WRITEV, "process_vm_writev", at, b)
}

// patch writes to memory that the program cannot write.
func (t *thread) patch(at uint64, text []byte) {
	for len(text) > 0 {
		var word uintptr
		transfer(t, unix.PTRACE_PEEKTEXT, uintptr(at&^7), &word)
		n := copy(BytesOf(&word)[at&7:], text)
		t.ptrace(unix.PTRACE_POKETEXT, uintptr(at&^7), word)
		at += uint64(n)
		text = text[n:]
	}
}
