//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// locks knows which goroutines hold and await each sync.Mutex and sync.RWMutex. It implements hooks.Locks.
type locks struct {
	held  [lockBuckets]*lockUse // by lock; the latest first
	waits [lockBuckets]*lockUse // by goroutine
	spare *lockUse

	waiting    int       // goroutines
	suspect    bool      // there may be a cycle
	semaphores []uintptr // where a lock was taken that another goroutine has released

	searches uint64      // for a cycle, so far
	path     [8]lockEdge // scratch
}

const lockBuckets = 512

// A lockUse is a goroutine that holds a lock, or waits for it.
type lockUse struct {
	next      *lockUse
	lock      unsafe.Pointer
	goroutine uint64

	// Of a holder.
	shared bool
	pc     uintptr // where it has taken the lock

	// Of a waiter.
	why    hooks.LockWait
	stack  [8]uintptr // its top
	since  int64
	search uint64 // the latest that has visited it
}

func (l *locks) holders(lock unsafe.Pointer) **lockUse {
	return &l.held[uint64(uintptr(lock))*0x9e3779b97f4a7c15>>32%lockBuckets]
}

// add puts the running goroutine at the head of a list.
func (l *locks) add(list **lockUse, lock unsafe.Pointer, goroutine uint64) *lockUse {
	u := l.spare
	if u == nil {
		u = new(lockUse)
	}
	l.spare = u.next
	u.next = *list
	*list = u
	u.lock, u.goroutine = lock, goroutine
	return u
}

func (l *locks) remove(at **lockUse) {
	u := *at
	*at = u.next
	u.next = l.spare
	l.spare = u
	u.lock = nil
}

func (l *locks) Acquired(lock unsafe.Pointer, shared bool, goroutine uint64, pc uintptr) {
	u := l.add(l.holders(lock), lock, goroutine)
	u.shared, u.pc = shared, pc
}

func (l *locks) Released(lock unsafe.Pointer, shared bool, goroutine uint64) {
	for at := l.holders(lock); *at != nil; at = &(*at).next {
		if u := *at; u.lock == lock && u.shared == shared && u.goroutine == goroutine {
			l.remove(at)
			return
		}
	}
	l.releasedByAnother(lock, shared)
}

// releasedByAnother handles a lock that serves as a semaphore. Of several readers it is unknown which one is meant,
// so all are forgotten.
func (l *locks) releasedByAnother(lock unsafe.Pointer, shared bool) {
	for at := l.holders(lock); *at != nil; {
		u := *at
		if u.lock != lock || u.shared != shared {
			at = &u.next
			continue
		}
		if !slices.Contains(l.semaphores, u.pc) {
			l.semaphores = append(l.semaphores, u.pc)
		}
		l.remove(at)
	}
}

func (l *locks) Wait(lock unsafe.Pointer, why hooks.LockWait) {
	_, goroutine := hooks.Runtime.Current()
	u := l.add(&l.waits[goroutine%lockBuckets], lock, goroutine)
	u.why, u.since = why, hooks.Mono
	clear(u.stack[hooks.Runtime.Callers(u.stack[:]):])
	l.waiting++
	l.suspect = true
}

func (l *locks) Woken() {
	_, goroutine := hooks.Runtime.Current()
	l.remove(l.waitOf(goroutine))
	l.waiting--
}

// waitOf returns the link to what a goroutine waits for, which is nil if that is no lock.
func (l *locks) waitOf(goroutine uint64) **lockUse {
	at := &l.waits[goroutine%lockBuckets]
	for *at != nil && (*at).goroutine != goroutine {
		at = &(*at).next
	}
	return at
}
