//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// Masks, actions and pending signals exist only in the tracer. A signal becomes real when a thread is about to
// run its handler, so that Linux builds the frame. The real mask is always empty: Linux would reset the handler
// of a blocked SIGSEGV at each rdtsc.

type sigset uint64

func bit[S int32 | syscall.Signal](signal S) sigset { return 1 << (signal - 1) }
func (s sigset) has(signal int32) bool              { return s&bit(signal) != 0 }

const (
	maxSignal, firstRealtime = 64, 32

	unblockable   sigset = (1<<unix.SIGKILL | 1<<unix.SIGSTOP) >> 1
	harmless      sigset = (1<<unix.SIGCHLD | 1<<unix.SIGURG | 1<<unix.SIGWINCH | 1<<unix.SIGCONT) >> 1
	stopSignals   sigset = (1<<unix.SIGSTOP | 1<<unix.SIGTSTP | 1<<unix.SIGTTIN | 1<<unix.SIGTTOU) >> 1
	memorySignals sigset = (1<<unix.SIGSEGV | 1<<unix.SIGBUS) >> 1
	faultSignals         = memorySignals | (1<<unix.SIGILL|1<<unix.SIGFPE|1<<unix.SIGTRAP)>>1
	crashSignals         = faultSignals | (1<<unix.SIGABRT|1<<unix.SIGSYS)>>1
)

type sigaction struct {
	Handler, Flags, Restorer uint64
	Mask                     sigset
}

const (
	sigDefault, sigIgnore = 0, 1

	saNoChildStop = 1
	saNoChildWait = 2
	saRestart     = 0x1000_0000
	saNoDefer     = 0x4000_0000
	saResetHand   = 0x8000_0000
)

// A siginfo has its fields as kill, sigqueue and SIGCHLD use them. A timer has its id and overrun in Pid and UID.
type siginfo struct {
	Signo, Errno, Code, _ int32
	Pid, UID              int32
	Value                 uint64 // or the status of a child
	_                     [96]byte
}

// Values of siginfo.Code.
const fromKill, fromTimer, fromTkill, fromKernel = 0, -2, -6, 0x80

// A pendingSignal waits for a thread of its process.
type pendingSignal struct {
	siginfo
	to      *thread // nil: any that does not block it
	private bool    // no other may take it, even if that one blocks it
}

type threadSignals struct {
	mask    sigset
	oldMask *sigset // to restore after a call such as ppoll
	awaited sigset  // by sigtimedwait
}

func (p *process) ignores(signal int32) bool {
	h := p.actions[signal].Handler
	spared := p.id == initID && !crashSignals.has(signal) // an abort would end in a fault anyway
	return h == sigIgnore || h == sigDefault && (harmless.has(signal) || spared)
}

func (t *thread) accepts(signal int32) bool { return !t.dead && !(t.mask | t.awaited).has(signal) }

// wants is accepts, but also holds for a signal that the thread awaits.
func (t *thread) wants(signal int32) bool { return !t.dead && !(t.mask &^ t.awaited).has(signal) }

// post sends a signal to a thread, or for nil to the process. Like Linux, it prefers the first thread.
func (p *process) post(to *thread, info siginfo) {
	if info.Signo == 0 || p.ended() {
		return
	}
	if syscall.Signal(info.Signo) == syscall.SIGCONT {
		p.setStopped(false, info.Signo)
	}
	first := find(p.threads, func(t *thread) bool { return t.wants(info.Signo) })
	s := &pendingSignal{siginfo: info, to: cmp.Or(to, first), private: to != nil}
	switch accepted := s.to != nil && s.to.accepts(s.Signo); {
	case accepted && p.actions[s.Signo].Handler <= sigIgnore:
		s.to.withoutHandler(s.Signo)
	case s.Signo >= firstRealtime || s.Code == fromTimer || !slices.ContainsFunc(p.pending, s.repeats):
		// A standard signal is pending at most once, but the others queue.
		p.pending = append(p.pending, s)
		if accepted {
			s.to.parked = false
		}
		for _, r := range p.k.signalReaders {
			r.wake()
		}
	}
}

func (s *pendingSignal) repeats(old *pendingSignal) bool {
	return old.Signo == s.Signo && old.private == s.private && (!s.private || old.to == s.to)
}

// withoutHandler does what a signal does by default, unless it is ignored.
func (t *thread) withoutHandler(signal int32) {
	switch {
	case t.p.ignores(signal):
	case stopSignals.has(signal):
		t.p.setStopped(true, signal)
	case crashSignals.has(signal):
		t.crash(signal)
	default:
		t.p.end(int(signal))
	}
}

func (t *thread) crash(signal int32) {
	p := t.p
	what := p.name + "\x00" + unix.SignalName(syscall.Signal(signal)) + "\x00" + p.space.describe(t.regs.Rip)
	m := wire.Message{Kind: wire.Crashed, ID: int64(p.id), Name: what, Data: []byte(t.stack())}
	if p.id == p.k.firstID {
		m.N = 1
		t.k.kernel.End(m)
	}
	if p.check == nil {
		t.k.kernel.Emit(m)
	}
	p.end(int(signal))
}

// pendingIn returns the lowest signal of a set that the thread may take, or nil.
func (t *thread) pendingIn(set sigset) (lowest *pendingSignal) {
	for _, s := range t.p.pending {
		mine := s.to == t || s.to == nil || !s.private && !s.to.wants(s.Signo)
		if mine && set.has(s.Signo) && (lowest == nil || s.Signo < lowest.Signo) {
			lowest = s
		}
	}
	return lowest
}

func (t *thread) take(s *pendingSignal) *siginfo {
	t.p.pending = without(t.p.pending, s)
	return &s.siginfo
}

// nextSignal returns the one that the thread has to act on, or nil.
func (t *thread) nextSignal() *pendingSignal {
	s := t.pendingIn(^t.mask)
	for ; s != nil && t.p.ignores(s.Signo); s = t.pendingIn(^t.mask) {
		t.take(s)
	}
	return s
}

func (t *thread) interrupted() bool { return t.dead || t.nextSignal() != nil }

// expectsSignal reports whether the node may be waiting for one from outside.
func (k *tracer) expectsSignal() bool {
	handlesSigterm := k.processes[0].actions[syscall.SIGTERM].Handler > sigIgnore
	return handlesSigterm || slices.ContainsFunc(k.threads, (*thread).awaitsSignal)
}

// awaitsSignal reports whether a thread is blocked in a call whose purpose that is.
func (t *thread) awaitsSignal() bool {
	switch t.regs.Orig_rax {
	case unix.SYS_PAUSE, unix.SYS_RT_SIGSUSPEND, unix.SYS_RT_SIGTIMEDWAIT:
		return true
	}
	return false
}

// deliverPending sets up the handlers that are due, and reports whether the thread is still alive.
func (t *thread) deliverPending() bool {
	for !t.dead {
		switch s := t.nextSignal(); {
		case t.p.stopped:
			t.yield(struct{}{})
		case s == nil && t.oldMask == nil:
			return true
		case s == nil:
			t.restoreMask()
		case t.p.actions[s.Signo].Handler == sigDefault:
			t.withoutHandler(t.take(s).Signo)
		default:
			t.enterHandler(t.take(s))
		}
	}
	return false
}

// fault handles a signal that an instruction has raised.
func (t *thread) fault(info *siginfo) {
	if t.p.actions[info.Signo].Handler <= sigIgnore || t.mask.has(info.Signo) {
		t.crash(info.Signo)
	} else {
		t.enterHandler(info)
	}
}

// Offsets in a ucontext_t: of the four words about the last trap, of the address of the last page fault
// among them, and of the mask.
const contextTrap, contextAddress, contextMask = 192, 216, 296

// enterHandler leaves the thread before the first instruction of a signal's handler.
func (t *thread) enterHandler(info *siginfo) {
	action, saved := &t.p.actions[info.Signo], *cmp.Or(t.oldMask, &t.mask)
	t.install(info.Signo)
	out := perform(t, tracee.Signal, tracee.Delivery{Registers: t.regs, Info: tracee.As[tracee.SignalInfo](bytesOf(info))})
	if len(out) == 0 { // the stack has no room for the frame
		t.crash(int32(syscall.SIGSEGV))
		return
	}
	interrupted := t.regs.Rsp
	t.regs = tracee.As[tracee.Registers](out)
	t.clearEarlierTrap(info)
	if t.k.Processor.Fixed {
		attempt(func() { t.placeFrame(interrupted) }) // at the end of the stack it stays
	}
	context := t.regs.Rdx
	store(t, context+contextMask, saved)
	t.oldMask = nil
	if action.Flags&saNoDefer == 0 {
		t.mask |= bit(info.Signo)
	}
	t.setMask(t.mask | action.Mask)
	if action.Flags&saResetHand != 0 {
		action.Handler = sigDefault
	}
}

// clearEarlierTrap removes from a new frame what Linux remembers of traps that did not cause its signal. That would tell
// whether the tracer has single-stepped, and a snapshot lacks it. So it must be gone before anything reads the frame.
func (t *thread) clearEarlierTrap(info *siginfo) {
	context := t.regs.Rdx
	byInstruction := faultSignals.has(info.Signo) && info.Code > fromKill
	byPageFault := memorySignals.has(info.Signo) && info.Code != fromKernel
	switch {
	case !byInstruction:
		store(t, context+contextTrap, [4]uint64{})
	case !byPageFault:
		store(t, context+contextAddress, uint64(0))
	}
}

// placeFrame moves the frame of a signal to where it would be on any processor. Linux puts it below the registers,
// whose size differs; those stay where they are. interrupted is the stack pointer before the signal.
func (t *thread) placeFrame(interrupted uint64) {
	const (
		redZone, stackAt = 128, 16 // the latter in a ucontext_t
		room             = 3328    // for the registers up to AVX-512, and the frame
	)
	r := &t.regs
	alternate := fetch[struct{ At, _, Size uint64 }](t, r.Rdx+stackAt)
	onAlternate := func(at uint64) bool { return at-alternate.At < alternate.Size }
	top := interrupted - redZone
	if onAlternate(r.Rsp) && !onAlternate(top-1) {
		top = alternate.At + alternate.Size
	}
	to := (top-room)&^15 - 8 // as after a call
	if to >= r.Rsp || onAlternate(to) != onAlternate(r.Rsp) {
		return
	}
	store(t, to, fetch[[frameSize]byte](t, r.Rsp))
	shift := r.Rsp - to
	r.Rsp = to
	r.Rsi = r.Rsi - shift
	r.Rdx = r.Rdx - shift
}

// frameSize is that of struct rt_sigframe: a return address, a ucontext and a siginfo.
const frameSize = 440

// install gives the real process the handler of a signal.
func (t *thread) install(signal int32) {
	real := t.p.actions[signal]
	real.Mask, real.Flags = 0, real.Flags&^saResetHand|saNoDefer
	if t.p.installed[signal] != real {
		t.p.installed[signal] = real
		store(t, stubData, real)
		t.mustInject(unix.SYS_RT_SIGACTION, args{uint64(signal), stubData, 0, 8})
	}
}

func (t *thread) sigreturn(args) int64 {
	at := t.regs.Rsp + contextMask
	t.setMask(fetch[sigset](t, at))
	store(t, at, sigset(0))
	t.regs = tracee.As[tracee.Registers](perform(t, tracee.Sigreturn, t.regs))
	return keepRegisters
}

func (t *thread) setMask(mask sigset) {
	t.mask = mask &^ unblockable
	t.p.retarget()
}

// retarget wakes the threads that can take a signal in place of one that has blocked it or ended.
func (p *process) retarget() {
	if len(p.pending) > 0 {
		for _, t := range p.threads {
			t.parked = t.parked && t.pendingIn(^t.mask) == nil
		}
	}
}

// maskDuringCall sets the mask at an address until the call returns, or its handler does.
func (t *thread) maskDuringCall(at uint64) {
	if old := t.mask; at != 0 {
		t.setMask(fetch[sigset](t, at))
		t.oldMask = &old
	}
}

func (t *thread) restoreMask() {
	if t.oldMask != nil {
		t.setMask(*t.oldMask)
		t.oldMask = nil
	}
}
