//go:build linux && amd64 && !distsim_guest

package tracee

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// TickTime is how often a real timer interrupts a process that computes, in nanoseconds. The program never sees it.
const TickTime = 10e6

const tickSignal = syscall.SIGVTALRM

// Ticks is the argument of setitimer for that timer, ITIMER_VIRTUAL.
func Ticks() unix.Itimerval {
	return unix.Itimerval{Interval: unix.NsecToTimeval(TickTime), Value: unix.NsecToTimeval(TickTime)}
}

// run lets the program compute until a Stop. Whatever else stops it is a matter of chance, and must leave no trace.
func (t *thread) run(s *State) (fault *SignalInfo) {
	const busNoMemory = 2
	m := t.m
	t.regs, t.moved = s.Registers, false
	t.setRegs(&t.regs)
	*m.shared.first = s.Page
	defer func() { s.Registers, s.Page = t.regs, *m.shared.first }()
	t.pin()
	for ticks := 0; ; {
		status := t.proceed(unix.PTRACE_CONT, 0)
		t.getRegs(&t.regs)
		if atCall(status) {
			return nil
		}
		info := new(SignalInfo)
		transfer(t, unix.PTRACE_GETSIGINFO, 0, info)
		switch signal := status.StopSignal(); {
		case info.Code <= 0: // from another real process
		case signal == syscall.SIGSYS: // see refusedByContainers
			t.regs.Rax = ^uint64(syscall.ENOSYS) + 1 // as at any other call
			return nil
		case signal == syscall.SIGBUS && info.Code == busNoMemory:
			m.Fail(ErrLostPage)
		case isFault(signal):
			s.Stop = Fault
			return info
		case signal != tickSignal:
		case t.spins(s.Spins, ticks):
			s.Stop = Spinning
			return nil
		default:
			t.unpin()
			ticks++
			if !m.Tick() {
				s.Stop = Ticked
				return nil
			}
		}
	}
}

func isFault(signal syscall.Signal) bool {
	switch signal {
	case syscall.SIGSEGV, syscall.SIGBUS, syscall.SIGILL, syscall.SIGFPE, syscall.SIGTRAP:
		return true
	}
	return false
}

// enterHandler leaves the thread before the first instruction of a signal's handler, unless the stack has no room for the frame.
func (t *thread) enterHandler(d Delivery) bool {
	t.setRegs(&d.Registers)
	// Any signal will do to reach a stop at which one can be delivered. This one goes before a tick.
	t.m.must("tgkill", syscall.Tgkill(t.p.pid, t.tid, syscall.SIGTRAP))
	for t.proceed(unix.PTRACE_CONT, 0).StopSignal() != syscall.SIGTRAP {
	}
	transfer(t, unix.PTRACE_SETSIGINFO, 0, &d.Info)
	if t.proceed(unix.PTRACE_SINGLESTEP, syscall.Signal(d.Info.Signo)).StopSignal() != syscall.SIGTRAP {
		return false
	}
	t.getRegs(&t.regs)
	return true
}

// sigreturn makes the real call at which the thread has stopped. If it was saved or restored since, it enters that again.
func (t *thread) sigreturn(r Registers) {
	if t.moved {
		r.Rip -= SyscallSize
		r.Rax = unix.SYS_RT_SIGRETURN
		r.Orig_rax = NoCall
		t.setRegs(&r)
		for !atCall(t.proceed(unix.PTRACE_CONT, 0)) {
		}
	}
	t.proceed(unix.PTRACE_SYSCALL, 0) // up to its end
	t.getRegs(&t.regs)
}
