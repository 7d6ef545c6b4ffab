//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/sim/guest/internal/system/hooks"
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
		w.t.futex, n = nil, n+1
		return true
	})
	return n
}

func (t *thread) cancelFutex() {
	if t.futex != nil {
		t.k.futexes, t.futex = without(t.k.futexes, t.futex), nil
	}
}

func (t *thread) futexCall(a args) int64 {
	require(a[0]%4 == 0, syscall.EINVAL)
	switch op, key := a[1]&futexOperation, t.futexKey(a[0]); op {
	case futexWait:
		return t.awaitFutex(a[0], uint32(a[2]), anyBits, t.timeout(a[3]))
	case futexWaitBits:
		return t.awaitFutex(a[0], uint32(a[2]), uint32(a[5]), t.instant(a[3], a[1]&futexRealtime != 0))
	case futexWake:
		return t.k.wake(key, max(a.int(2), 1), anyBits)
	case futexWakeBits:
		return t.k.wake(key, max(a.int(2), 1), uint32(a[5]))
	case futexRequeue, futexCompareRequeue:
		require(op == futexRequeue || fetch[uint32](t, a[0]) == uint32(a[5]), syscall.EAGAIN)
		return t.k.wake(key, a.int(2), anyBits) + t.k.requeue(key, t.futexKey(a[4]), a.int(3))
	case futexWakeOp:
		return t.wakeOp(key, a)
	case futexLockPI, futexTryLockPI:
		return t.lockPI(a, op == futexLockPI)
	case futexUnlockPI:
		require(int(fetch[uint32](t, a[0])&futexOwner) == t.id, syscall.EPERM)
		t.k.wake(key, 1, anyBits)
		return store(t, a[0], uint32(0))
	default:
		return t.unsupported(fmt.Sprint("futex operation ", op), syscall.ENOSYS)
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
		if t.futex.mutex = at; t.lockCycle() != nil && t.block(hooks.Mono+patience, woken) == syscall.ETIMEDOUT {
			t.reportCycle() // it has lasted, although any thread could have unlocked one of the mutexes
		}
	}
	e := t.block(deadline, woken)
	if e == syscall.EINTR && deadline == 0 {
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
	if t.peek(t.futex.mutex, bytesOf(&m)); m.Users < 1 {
		return nil
	}
	return t.k.thread(int(m.Owner))
}

// lockCycle returns threads from t on, of which each waits for a mutex of the next; nil if t is in no such cycle.
func (t *thread) lockCycle() (cycle []*thread) {
	for x := t; x != nil && !slices.Contains(cycle, x); {
		if cycle, x = append(cycle, x), x.holder(); x == t {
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
		t.k.deadlock(strings.Join(waits, "; "), cycle)
	}
}

func (k *tracer) requeue(from, to futexKey, most int) (n int64) {
	for _, w := range k.futexes {
		if w.key == from && n < int64(most) {
			w.key, w.mutex, n = to, 0, n+1
		}
	}
	return n
}

func (t *thread) wakeOp(key futexKey, a args) int64 {
	code := int32(a[5])
	op, comparison, x, y := code>>28&7, code>>24&15, code<<8>>20, code<<20>>20
	if code < 0 {
		x = 1 << (x & 31)
	}
	require(op <= 4 && comparison <= 5, syscall.ENOSYS)
	old := fetch[int32](t, a[4])
	store(t, a[4], [...]int32{x, old + x, old | x, old &^ x, old ^ x}[op])
	n := t.k.wake(key, max(a.int(2), 1), anyBits)
	if [...]bool{old == y, old != y, old < y, old <= y, old > y, old >= y}[comparison] {
		n += t.k.wake(t.futexKey(a[4]), max(a.int(3), 1), anyBits)
	}
	return n
}

// lockPI is an ordinary lock, as threads have no priorities.
func (t *thread) lockPI(a args, wait bool) int64 {
	for {
		word := fetch[uint32](t, a[0])
		if word&futexOwner == 0 {
			return store(t, a[0], word|futexWaiters|uint32(t.id))
		}
		require(int(word&futexOwner) != t.id, syscall.EDEADLK)
		require(wait, syscall.EAGAIN)
		store(t, a[0], word|futexWaiters)
		switch result := t.awaitFutex(a[0], word|futexWaiters, anyBits, t.instant(a[3], true)); result {
		case 0:
		case failure(syscall.ETIMEDOUT):
			return result
		default: // this call restarts after any signal
			t.regs.Rax, t.regs.Rip = unix.SYS_FUTEX, t.regs.Rip-2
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
		for entry, n := head.First&^1, 0; entry != t.robustList && n < most; entry, n = fetch[uint64](t, entry)&^1, n+1 {
			t.abandon(entry + head.Offset)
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
