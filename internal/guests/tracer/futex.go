//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracee"
)

// A futexKey is an address in a space, or an offset in the shared memory.
type futexKey struct {
	space *space
	at    uint64
}

type futexWaiter struct {
	t     *thread
	key   futexKey
	bits  uint32
	mutex uint64 // its address, if the wait looks like one for a pthread mutex
}

// The operations of futex(2).
const (
	futexWait = iota
	futexWake
	_
	futexRequeue
	futexCompareRequeue
	futexWakeOp
	futexLockPI
	futexUnlockPI
	futexTryLockPI
	futexWaitBits
	futexWakeBits

	futexOperation, futexRealtime = 0x7f, 0x100
	anyBits                       = math.MaxUint32
)

// The parts of a futex word that holds its owner.
const futexOwner, futexOwnerDied, futexWaiters = 1<<30 - 1, 1 << 30, 1 << 31

func (t *thread) futexKey(at uint64) futexKey {
	if r := t.p.space.at(at); r != nil && r.shared {
		return futexKey{nil, r.object.off + r.off + at - r.from}
	}
	return futexKey{t.p.space, at}
}

func (k *tracer) wake(key futexKey, most int, bits uint32) (n int64) {
	k.futexes = slices.DeleteFunc(k.futexes, func(w *futexWaiter) bool {
		if w.key != key || w.bits&bits == 0 || n >= int64(most) {
			return false
		}
		w.t.futex = nil
		n++
		return true
	})
	return n
}

func (t *thread) cancelFutex() {
	if t.futex != nil {
		t.k.futexes, t.futex = without(t.k.futexes, t.futex), nil
	}
}

// futexArgs are named as in futex(2).
type futexArgs struct {
	uaddr, uaddr2 uint64
	op            uint64 // without its flags
	realtime      bool
	val           int    // the expected value, or how many to wake
	timeout       uint64 // a pointer
	val2          int    // the same argument, as a second count
	val3          uint32
}

func (t *thread) futexCall(a args) int64 {
	f := futexArgs{
		uaddr:    a[0],
		op:       a[1] & futexOperation,
		realtime: a[1]&futexRealtime != 0,
		val:      a.int(2),
		timeout:  a[3],
		val2:     a.int(3),
		uaddr2:   a[4],
		val3:     uint32(a[5]),
	}
	require(f.uaddr%4 == 0, syscall.EINVAL)
	key := t.futexKey(f.uaddr)
	switch f.op {
	case futexWait: // its timeout is a duration, and that of the others an instant
		return t.awaitFutex(f.uaddr, uint32(f.val), anyBits, t.timeout(f.timeout))
	case futexWaitBits:
		return t.awaitFutex(f.uaddr, uint32(f.val), f.val3, t.instant(f.timeout, f.realtime))
	case futexWake: // Linux wakes one thread even for a count of 0
		return t.k.wake(key, max(f.val, 1), anyBits)
	case futexWakeBits:
		return t.k.wake(key, max(f.val, 1), f.val3)
	case futexRequeue, futexCompareRequeue:
		require(f.op == futexRequeue || fetch[uint32](t, f.uaddr) == f.val3, syscall.EAGAIN)
		woken := t.k.wake(key, f.val, anyBits)
		return woken + t.k.requeue(key, t.futexKey(f.uaddr2), f.val2)
	case futexWakeOp:
		return t.wakeOp(key, f)
	case futexLockPI, futexTryLockPI:
		return t.lockPI(f)
	case futexUnlockPI:
		require(int(fetch[uint32](t, f.uaddr)&futexOwner) == t.id, syscall.EPERM)
		t.k.wake(key, 1, anyBits)
		return store(t, f.uaddr, uint32(0))
	default:
		return t.unsupported(fmt.Sprint("futex operation ", f.op), syscall.ENOSYS)
	}
}

func (t *thread) awaitFutex(at uint64, expected, bits uint32, deadline int64) int64 {
	const contended, patience = 2, 3e9
	require(fetch[uint32](t, at) == expected, syscall.EAGAIN)
	t.futex = &futexWaiter{t: t, key: t.futexKey(at), bits: bits}
	t.k.futexes = append(t.k.futexes, t.futex)
	defer t.cancelFutex()
	woken := func() bool { return t.futex == nil }
	if deadline == 0 && expected == contended && t.regs.Rsi&futexOperation == futexWait { // as glibc waits for a mutex
		t.futex.mutex = at
		if t.lockCycle() != nil && t.block(hooks.Mono+patience, woken) == syscall.ETIMEDOUT {
			t.reportCycle() // it has lasted, although any thread could have unlocked one of the mutexes
		}
	}
	e := t.block(deadline, woken)
	if e == syscall.EINTR && deadline == 0 { // SA_RESTART does not restart a wait with a timeout
		return restartable
	}
	return failure(e)
}

// holder returns the owner of the glibc mutex for which a thread waits, or nil.
func (t *thread) holder() *thread {
	var m struct{ Lock, Count, Owner, Users int32 }
	if t.futex == nil || t.futex.mutex == 0 {
		return nil
	}
	t.peek(t.futex.mutex, bytesOf(&m))
	if m.Users < 1 {
		return nil
	}
	return t.k.thread(int(m.Owner))
}

// lockCycle returns threads from t on, of which each waits for a mutex of the next; nil if t is in no such cycle.
func (t *thread) lockCycle() (cycle []*thread) {
	for x := t; x != nil && !slices.Contains(cycle, x); {
		cycle = append(cycle, x)
		x = x.holder()
		if x == t {
			return cycle
		}
	}
	return nil
}

func (t *thread) reportCycle() {
	var waits []string
	cycle := t.lockCycle()
	for _, x := range cycle {
		waits = append(waits, fmt.Sprintf("thread %d waits for a mutex that thread %d holds", x.id, x.holder().id))
	}
	if cycle != nil {
		t.k.deadlock(wire.LockCycle, strings.Join(waits, "; "), cycle)
	}
}

func (k *tracer) requeue(from, to futexKey, most int) (n int64) {
	for _, w := range k.futexes {
		if w.key == from && n < int64(most) {
			w.key, w.mutex = to, 0
			n++
		}
	}
	return n
}

// wakeOp is FUTEX_WAKE_OP. val3 has 4 bits each for an operation and a comparison, and 12 for each one's argument.
func (t *thread) wakeOp(key futexKey, f futexArgs) int64 {
	code := int32(f.val3)
	op, cmp := code>>28&7, code>>24&15
	oparg, cmparg := code<<8>>20, code<<20>>20 // with their signs
	if code < 0 {                              // FUTEX_OP_OPARG_SHIFT
		oparg = 1 << (oparg & 31)
	}
	require(op <= 4 && cmp <= 5, syscall.ENOSYS)
	old := fetch[int32](t, f.uaddr2)
	store(t, f.uaddr2, [...]int32{oparg, old + oparg, old | oparg, old &^ oparg, old ^ oparg}[op])
	n := t.k.wake(key, max(f.val, 1), anyBits)
	if [...]bool{old == cmparg, old != cmparg, old < cmparg, old <= cmparg, old > cmparg, old >= cmparg}[cmp] {
		n += t.k.wake(t.futexKey(f.uaddr2), max(f.val2, 1), anyBits)
	}
	return n
}

// lockPI is an ordinary lock, as threads have no priorities.
func (t *thread) lockPI(f futexArgs) int64 {
	for {
		word := fetch[uint32](t, f.uaddr)
		if word&futexOwner == 0 {
			return store(t, f.uaddr, word|futexWaiters|uint32(t.id))
		}
		require(int(word&futexOwner) != t.id, syscall.EDEADLK)
		require(f.op == futexLockPI, syscall.EAGAIN)
		store(t, f.uaddr, word|futexWaiters)
		switch result := t.awaitFutex(f.uaddr, word|futexWaiters, anyBits, t.instant(f.timeout, true)); result {
		case 0:
		case failure(syscall.ETIMEDOUT):
			return result
		default: // this call restarts after any signal
			t.regs.Rax, t.regs.Rip = unix.SYS_FUTEX, t.regs.Rip-tracee.SyscallSize
			return keepRegisters
		}
	}
}

func (t *thread) setRobustList(a args) int64 {
	t.robustList = a[0]
	return 0
}

// abandonMutexes marks the robust mutexes of a thread that ends; see set_robust_list(2).
func (t *thread) abandonMutexes() {
	const most = 2048
	attempt(func() {
		head := fetch[struct{ First, Offset, Pending uint64 }](t, t.robustList)
		entry := head.First &^ 1 // the lowest bit marks a mutex with priority inheritance
		for n := 0; entry != t.robustList && n < most; n++ {
			t.abandon(entry + head.Offset)
			entry = fetch[uint64](t, entry) &^ 1
		}
		if head.Pending != 0 {
			t.abandon(head.Pending&^1 + head.Offset)
		}
	})
}

func (t *thread) abandon(at uint64) {
	if word := fetch[uint32](t, at); int(word&futexOwner) == t.id {
		store(t, at, word&futexWaiters|futexOwnerDied)
	}
	t.k.wake(t.futexKey(at), 1, anyBits)
}
