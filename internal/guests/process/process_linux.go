//go:build linux && (amd64 || arm64)

package process

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/wire"
)

// Process is one incarnation. Its first Step starts it, and Kill must follow.
type Process struct {
	command Command
	native  *Native // nil: it is a Go guest, and no tracer
	mailbox *mailbox
	pid     int           // 0: not started, or reaped
	began   time.Duration // its CPU time when the step was first seen to take long; 0: not yet
	waits   uint32        // of the mailbox, at that time
	answers int
	last    Reply // once it has ended; without effects
}

// New prepares a process.
func New(c Command) *Process { return &Process{command: c} }

// SetLimit replaces Command.Limit, and counts anew.
func (p *Process) SetLimit(d time.Duration) {
	if p.native != nil {
		p.native.Limit = d
	} else {
		p.command.Limit, p.began = d, 0
	}
}

// Step sends a batch of events, and waits for the first batch of effects. A process that has ended repeats
// how, so that the next step learns of an end during a question.
func (p *Process) Step(events []byte) Reply {
	if p.last.End != nil {
		return p.last
	}
	if attach := p.command.Attach; attach != nil {
		p.command.Attach = nil
		if reply := p.Step(nil); reply.End != nil {
			return reply
		}
		attach(p.pid)
	}
	first := p.mailbox == nil
	if first {
		var err error
		if p.mailbox, err = takeMailbox(); err != nil {
			return failed(err)
		}
		p.mailbox.PrintedLen = 0
	}
	box := p.mailbox.Mailbox
	box.EventsLen, box.Errno, p.began = uint32(copy(box.Events[:], events)), 0, 0
	p.handOver(!first)
	if first {
		start := p.command.start
		if p.native != nil {
			start = p.native.start
		}
		var err error
		if p.pid, err = start(p.mailbox.fd); err != nil {
			return failed(err)
		}
	}
	return p.await()
}

func failed(err error) Reply {
	remedy := "run fewer seeds at once"
	switch {
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		remedy = "raise the limit on file descriptors (ulimit -n), or " + remedy
	case errors.Is(err, syscall.EAGAIN):
		remedy = "raise the limit on processes (ulimit -u), or " + remedy
	case errors.Is(err, syscall.ENOMEM), errors.Is(err, syscall.ENOSPC):
		remedy = "free some memory, or " + remedy
	case errors.Is(err, syscall.E2BIG):
		remedy = "give it shorter arguments and variables"
	default:
		remedy = "check that this machine lets the test start programs from the cache folder"
	}
	return Reply{End: &End{Trouble: fmt.Sprintf("cannot start (%v); %s", err, remedy)}}
}

// ended describes a process that is gone. A guest announces its exit, and its runtime reports a crash, so any other
// end comes from outside.
func ended(status string) *End {
	return &End{Status: status, Trouble: fmt.Sprintf("was ended from outside the simulation (%s); "+
		"unless you killed it, the machine is probably short of memory: free some, or run fewer seeds at once", status)}
}

// Answer lets a guest go on whose batch has ended with wire.Ask.
func (p *Process) Answer(errno int64) Reply {
	if p.answers++; p.answers%16 == 0 && p.overdue() { // a loop that prints is never silent for long
		return p.quit()
	}
	p.mailbox.Errno = uint32(errno)
	p.handOver(true)
	return p.await()
}

// The operations of futex(2).
const futexWait, futexWake = 0, 1

func (p *Process) handOver(wake bool) {
	box := p.mailbox.Mailbox
	box.EffectsLen = 0
	atomic.StoreUint32(&box.Turn, wire.GuestsTurn)
	if wake {
		syscall.RawSyscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&box.Turn)), futexWake, 1)
	}
}

// patience is how long await sleeps before it looks at the process.
var patience = syscall.NsecToTimespec(int64(10 * time.Millisecond))

// await waits in a raw system call: most steps are over before Go's scheduler could use the processor
// otherwise. The signal with which the scheduler preempts a goroutine ends the wait early.
func (p *Process) await() Reply {
	turn := &p.mailbox.Turn
	for atomic.LoadUint32(turn) == wire.GuestsTurn {
		_, _, e := syscall.RawSyscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(turn)), futexWait, wire.GuestsTurn, uintptr(unsafe.Pointer(&patience)), 0, 0)
		if e != syscall.ETIMEDOUT && e != syscall.EINTR {
			continue
		}
		if status, gone := p.reap(syscall.WNOHANG); gone {
			return p.reply(ended(status))
		}
		if p.overdue() {
			return p.quit()
		}
	}
	return p.reply(nil)
}

// reply takes what the runtime has printed. A signal from outside makes it print between two steps, and the next reply has that.
func (p *Process) reply(end *End) Reply {
	box := p.mailbox.Mailbox
	printed := box.Printed[:min(int(box.PrintedLen), len(box.Printed))]
	box.PrintedLen = 0
	if end != nil {
		p.last = Reply{Printed: slices.Clone(printed), End: end}
	}
	return Reply{box.Effects[:min(int(box.EffectsLen), len(box.Effects))], printed, end}
}

// overdue counts CPU time, so that a loaded machine or a debugger does not make a guest hang.
func (p *Process) overdue() bool {
	const cpuClock = 2 // CPUCLOCK_SCHED, as clock_getcpuclockid(3) encodes it
	var t unix.Timespec
	if p.command.Limit < 0 || unix.ClockGettime(int32(^p.pid<<3|cpuClock), &t) != nil {
		return false
	}
	if waits := atomic.LoadUint32(&p.mailbox.Waits); p.began == 0 || waits != p.waits {
		p.began, p.waits = time.Duration(t.Nano()), waits
	}
	return time.Duration(t.Nano())-p.began > p.command.Limit
}

// quit has the guest's runtime print its stacks and exit.
func (p *Process) quit() Reply {
	p.mailbox.PrintedLen = 0
	_ = syscall.Kill(p.pid, syscall.SIGQUIT) // it is our child, and not reaped
	for range 1000 {
		if _, gone := p.reap(syscall.WNOHANG); gone {
			break
		}
		time.Sleep(5 * time.Millisecond)
	}
	return p.reply(&End{Hung: true})
}

// reap reports whether the process has ended, and how.
func (p *Process) reap(options int) (status string, gone bool) {
	var s syscall.WaitStatus
	var usage syscall.Rusage
	pid, err := syscall.Wait4(p.pid, &s, options, &usage)
	for err == syscall.EINTR {
		pid, err = syscall.Wait4(p.pid, &s, options, &usage)
	}
	if err == nil && pid == 0 {
		return "", false
	}
	p.pid = 0
	if p.command.CPUTime != nil {
		*p.command.CPUTime = time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	switch {
	case err != nil:
		return err.Error(), true
	case s.Signaled():
		return "signal: " + s.Signal().String(), true
	}
	return fmt.Sprint("exit status ", s.ExitStatus()), true
}

// Kill ends the process, and waits until it is gone.
func (p *Process) Kill() {
	if p.native != nil {
		p.dismiss()
	}
	if p.pid != 0 {
		_ = syscall.Kill(p.pid, syscall.SIGKILL) // likewise
		p.reap(0)
	}
	if p.mailbox != nil {
		p.mailbox.release()
		p.mailbox = nil
	}
}
