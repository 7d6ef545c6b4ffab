//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"cmp"
	"slices"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
)

func (t *thread) sigprocmask(a args) int64 {
	how := a.int(0)
	newSet := a[1]
	oldSet := a[2]
	old := t.mask
	if newSet != 0 {
		set := fetch[sigset](t, newSet)
		require(uint32(how) <= unix.SIG_SETMASK, syscall.EINVAL)
		t.setMask([...]sigset{unix.SIG_BLOCK: old | set, unix.SIG_UNBLOCK: old &^ set, unix.SIG_SETMASK: set}[how])
	}
	return offer(t, oldSet, old)
}

// signalNumber checks an argument, which may be 0.
func signalNumber(arg uint64) int32 {
	require(uint32(arg) <= maxSignal, syscall.EINVAL)
	return int32(arg)
}

func (t *thread) sigaction(a args) int64 {
	signum := a[0]
	act := a[1]
	oldAct := a[2]
	p, signal := t.p, signalNumber(signum)
	require(signal != 0 && (act == 0 || !unblockable.has(signal)), syscall.EINVAL)
	old := p.actions[signal]
	if act != 0 {
		p.actions[signal] = fetch[sigaction](t, act)
		if p.ignores(signal) { // POSIX discards it even if it is blocked
			p.pending = slices.DeleteFunc(p.pending, func(s *pendingSignal) bool { return s.Signo == signal })
		}
	}
	return offer(t, oldAct, old)
}

func (t *thread) signalFrom(signal uint64, code int32) siginfo {
	return siginfo{Signo: signalNumber(signal), Code: code, Pid: int32(t.p.id), UID: int32(t.p.uids.real)}
}

// queued reads the siginfo of sigqueue.
func (t *thread) queued(signal, at uint64) siginfo {
	info := fetch[siginfo](t, at)
	info.Signo = signalNumber(signal)
	return info
}

func (t *thread) kill(a args) int64 {
	pid, sig := a.int(0), a[1]
	return t.signalProcesses(pid, t.signalFrom(sig, fromKill))
}

func (t *thread) tkill(a args) int64 {
	tid, sig := a.int(0), a[1]
	return t.signalThread(0, tid, t.signalFrom(sig, fromTkill))
}

func (t *thread) tgkill(a args) int64 {
	tgid := a.int(0)
	tid := a.int(1)
	sig := a[2]
	return t.signalThread(tgid, tid, t.signalFrom(sig, fromTkill))
}

func (t *thread) sigqueueinfo(a args) int64 {
	tgid := a.int(0)
	sig := a[1]
	info := a[2]
	return t.signalProcesses(max(tgid, 1), t.queued(sig, info)) // unlike kill, it cannot name a group
}

func (t *thread) tgsigqueueinfo(a args) int64 {
	tgid := a.int(0)
	tid := a.int(1)
	sig := a[2]
	info := a[3]
	return t.signalThread(tgid, tid, t.queued(sig, info))
}

func (t *thread) signalProcesses(which int, info siginfo) int64 {
	result := failure(syscall.ESRCH)
	for _, p := range slices.Clone(t.k.processes) {
		if t.selects(p, which) && (which != -1 || p != t.p && p.id != initID) {
			p.post(nil, info)
			result = 0
		}
	}
	return result
}

// signalThread takes 0 for any process.
func (t *thread) signalThread(process, id int, info siginfo) int64 {
	to := t.k.thread(id)
	require(to != nil && (process == 0 || process == to.p.id), syscall.ESRCH)
	to.p.post(to, info)
	return 0
}

func (t *thread) pause(args) int64 { return t.sigsuspend(args{}) }

func (t *thread) sigsuspend(a args) int64 {
	mask := a[0]
	t.maskDuringCall(mask)
	return failure(t.block(0, nil))
}

func (t *thread) sigtimedwait(a args) int64 {
	setAt := a[0]
	infoAt := a[1]
	timeout := a[2]
	set := fetch[sigset](t, setAt) &^ unblockable
	deadline := t.timeout(timeout)
	t.awaited = set
	e := t.block(deadline, func() bool { return t.pendingIn(set) != nil })
	t.awaited = 0
	defer t.p.retarget() // the signals that it leaves
	require(e != syscall.ETIMEDOUT, syscall.EAGAIN)
	require(e == 0, e)
	info := t.take(t.pendingIn(set))
	offer(t, infoAt, *info)
	return int64(info.Signo)
}

func (t *thread) sigpending(a args) int64 {
	setAt := a[0]
	var set sigset
	for s := t.pendingIn(t.mask); s != nil; s = t.pendingIn(t.mask &^ set) {
		set |= bit(s.Signo)
	}
	return store(t, setAt, set)
}

// A signalReader is a signalfd. It has the signals of whichever thread reads it.
type signalReader struct {
	k    *tracer
	set  sigset
	wake func()
}

func (t *thread) signalfd(a args) int64 {
	fd, mask := a[0], a[1]
	return t.signalfd4(args{fd, mask})
}

func (t *thread) signalfd4(a args) int64 {
	fd := a.int(0)
	mask := a[1]
	flags := a.int(3)
	k, set := t.k, fetch[sigset](t, mask)
	if fd != -1 { // it changes the mask of an existing one
		r := readerAt[*signalReader](t, fd)
		r.set = set
		r.wake()
		return int64(fd)
	}
	r := &signalReader{k: k, set: set}
	opened, wake, e := k.kernel.Open(r, flags)
	require(e == 0, e)
	r.wake, k.signalReaders = wake, append(k.signalReaders, r)
	return int64(opened)
}

func readerAt[R linux.Reader](t *thread, fd int) R {
	reader, e := t.k.kernel.Reader(fd)
	r, ok := reader.(R)
	require(ok, cmp.Or(e, syscall.EINVAL))
	return r
}

func (r *signalReader) Ready() bool { return r.k.running.pendingIn(r.set) != nil }
func (r *signalReader) Close()      { r.k.signalReaders = without(r.k.signalReaders, r) }

func (r *signalReader) Read(b []byte) (n int, e errno) {
	const size = int(unsafe.Sizeof(unix.SignalfdSiginfo{}))
	switch {
	case len(b) < size:
		return 0, syscall.EINVAL
	case !r.Ready():
		return 0, syscall.EAGAIN
	}
	for t := r.k.running; n+size <= len(b) && r.Ready(); n += size {
		s := t.take(t.pendingIn(r.set))
		copy(b[n:], bytesOf(&unix.SignalfdSiginfo{
			Signo: uint32(s.Signo), Code: s.Code, Pid: uint32(s.Pid), Uid: uint32(s.UID),
			Status: int32(s.Value), Int: int32(s.Value), Ptr: s.Value,
		}))
	}
	return n, 0
}
