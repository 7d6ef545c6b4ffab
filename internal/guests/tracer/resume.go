//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/linux"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// args are those of a system call.
type args [6]uint64

// int reads an argument of 32 bits; C leaves anything in the upper half of its register.
func (a args) int(i int) int { return int(int32(a[i])) }

// A handler answers a system call as Linux does: with a negative errno if it fails.
type handler func(*thread, args) int64

// Results of a handler that are not for the program.
const (
	restartable   = -1000 - iota // EINTR, unless the signal's action has SA_RESTART
	keepRegisters                // the handler has set them
)

func failure(e errno) int64 { return -int64(e) }

// unsupported fails a call that is not simulated, and reports that.
func (t *thread) unsupported(what string, e errno) int64 {
	t.k.kernel.Refuse(what)
	return failure(e)
}

// serve answers the system call at which a thread has stopped.
func (t *thread) serve() (result int64) {
	k, r := t.k, &t.regs
	number := r.Orig_rax
	a := args{r.Rdi, r.Rsi, r.Rdx, r.R10, r.R8, r.R9}
	call := k.entryOf(number)
	k.calls++
	if number != unix.SYS_SCHED_YIELD {
		t.yields = 0
	}
	t.countIDCall(number)
	t.charge(1)
	if !t.dead && k.kernel.Stalling() && call.stalls {
		t.stall(number)
	}
	if t.dead {
		return 0
	}
	t.followPrelude(number, a, notYet)
	t.reading = number == unix.SYS_READ || number == unix.SYS_PREAD64
	if call.handler == nil {
		result = t.unsupported("the system call "+linux.CallName(number), syscall.ENOSYS)
	} else if e := attempt(func() { result = call.handler(t, a) }); e != 0 {
		result = failure(e)
	}
	t.reading = false
	// The stack pointer and the results of mmap make a difference of addresses visible in the trace hash.
	digest(uint64(t.id)<<48 ^ r.Rsp)
	digest(number<<48 ^ uint64(result))
	if t.p.id == k.firstID {
		t.noteResult(number, a, result)
	}
	t.followPrelude(number, a, result)
	if k.log != nil {
		t.logCall(number, a, result)
	}
	if result != restartable && result != failure(syscall.EINTR) { // or another thread could take the signal
		t.restoreMask()
		t.chargeOutput()
	}
	return result
}

// stall lasts for as long as the system layer has asked, even if a signal wakes the thread.
func (t *thread) stall(number uint64) {
	t.deadline = 0
	t.k.kernel.Stall(t.p.name, linux.CallName(number))
	if t.deadline > hooks.Mono {
		t.rest(t.deadline - hooks.Mono)
	}
}

// digest adds to the trace hash.
func digest(v uint64) { hooks.Schedule = linux.Hash(hooks.Schedule, v) }

// logCall writes a line for SIM_STRACE.
func (t *thread) logCall(number uint64, a args, result int64) {
	name, outcome := linux.CallName(number), strconv.FormatInt(result, 10)
	words := strings.Fields(strings.Trim(fmt.Sprintf("%#x", a[:4]), "[]"))
	if spec := t.k.entryOf(number).shapes; spec != "" {
		shapes := strings.Fields(spec)
		words = words[:min(len(shapes), len(words))]
		for i := range words {
			if shapes[i] == "s" {
				attempt(func() { words[i] = strconv.Quote(t.text(a[i])) })
			}
		}
	}
	if result < 0 {
		outcome = cmp.Or(unix.ErrnoName(errno(-result)), "?")
	}
	fmt.Fprintf(t.k.log, "%d.%06d %d/%d %s(%s) = %s\n",
		hooks.Mono/1e9, hooks.Mono%1e9/1e3, t.p.id, t.id, name, strings.Join(words, ", "), outcome)
}

// resume ends a system call with a result, and runs the thread until its next one.
func (t *thread) resume(result int64) {
	r := &t.regs
	if result == restartable {
		result = failure(syscall.EINTR)
		if info := t.nextSignal(); info == nil || t.p.actions[info.Signo].Flags&saRestart != 0 {
			result, r.Rip = int64(r.Orig_rax), r.Rip-tracee.SyscallSize
		}
	}
	r.Orig_rax = tracee.NoCall
	if result != keepRegisters {
		r.Rax = uint64(result)
	}
	for spun := int64(0); t.deliverPending(); {
		switch info, why := t.run(); {
		case why == spinning:
			spun += t.pauseSpin(spun)
		case why == measured:
			t.pauseMeasured()
		case info == nil:
			return
		case syscall.Signal(info.Signo) != syscall.SIGSEGV || !t.emulateCPUID() && !t.emulate():
			t.fault(info)
		}
	}
}

// A pauseReason is why a thread that computes has to let the others run.
type pauseReason int

const (
	noPause  pauseReason = iota
	spinning             // see tracee.Spinning
	measured             // see meter
)

// firstPage is the start of the memory that all processes share with the tracer.
type firstPage struct {
	clock clockPage
	ids   idPage
}

// run lets the program compute until a system call, a fault or a pause.
func (t *thread) run() (fault *siginfo, why pauseReason) {
	k := t.k
	state := tracee.State{Registers: t.regs, Spins: t.suspicion()}
	first := (*firstPage)(unsafe.Pointer(&state.Page))
	first.clock.lend(k.readingCost())
	first.ids.lend(t)
	out := perform(t, tracee.Run, state)
	state = tracee.As[tracee.State](out)
	t.regs = state.Registers
	t.burst += first.clock.collect() + first.ids.collect()
	k.calls += int64(first.ids.collect())
	switch {
	case state.Stop == tracee.AtCall:
	case state.Stop == tracee.Fault:
		return new(tracee.As[siginfo](out[unsafe.Sizeof(state):])), noPause
	case state.Stop == tracee.Spinning:
		t.spun = true
		return nil, spinning
	case k.meter.pauses(t.ticks):
		return nil, measured
	case k.terminated && len(k.threads) > 1:
		t.freeze()
	default:
		t.hang(wire.OverTime)
	}
	return nil, noPause
}

func (t *thread) suspicion() tracee.Suspicion {
	switch {
	case len(t.k.threads) == 1 && len(t.k.timers) == 0:
		return tracee.Never
	case t.spun:
		return tracee.Eagerly
	}
	return tracee.Seldom
}

// tick reports whether the running thread may go on computing.
func (k *tracer) tick() bool {
	if k.cache.CatchesUp() {
		return k.cache.Tick()
	}
	t := k.running
	t.ticks++
	if k.meter.pauses(t.ticks) || k.Hang > 0 && t.ticks*tick > int64(k.Hang) {
		k.cache.Abandon() // it stops at a place that no other run would
		return false
	}
	return true
}

// freeze follows a busy loop in a shutdown. That may be a wait for another thread, as in MongoDB, so it is no finding.
// Where the loop was stopped is a matter of chance, so no thread may run again: the node is killed after its
// grace period.
func (t *thread) freeze() {
	t.k.frozen = true
	t.k.kernel.Emit(wire.Message{Kind: wire.Hung, N: wire.Frozen})
	for !t.dead {
		t.park(0)
	}
}

func (t *thread) hang(kind int64) {
	t.k.kernel.End(wire.Message{Kind: wire.Hung, N: kind, Data: []byte(t.stack())})
}

// pauseSpin lets other threads run, and returns for how long. Each try costs a tick, so the pauses grow.
func (t *thread) pauseSpin(spun int64) int64 {
	const longest, forever = 1e9, 60e9
	if spun > forever && t.k.Hang > 0 {
		t.hang(wire.Spins)
	}
	pause := min(max(spun/2, burstTime), longest)
	t.reportLoop(spun)
	t.rest(pause)
	t.addCPU(pause)
	return pause
}
