//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"math"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"
)

type semaphoreSet struct {
	ipcEntry
	values []int16
	lastBy []int // the process of each one's last change
	undo   map[*process][]int16
	calls  []*semaphoreCall // under way, oldest first
}

type semaphoreCall struct {
	t    *thread
	ops  []semaphoreOp
	done bool
	err  errno
}

// A semaphoreOp is a struct sembuf.
type semaphoreOp struct {
	Index        uint16
	Delta, Flags int16
}

func (t *thread) semget(a args) int64 {
	const most = 32000
	key := int32(a[0])
	nsems := uint64(uint32(a[1]))
	semflg := a[2]
	return ipcGet(&t.k.semaphores, key, nsems, semflg, most, func(e ipcEntry) *semaphoreSet {
		return &semaphoreSet{e, make([]int16, e.length), make([]int, e.length), map[*process][]int16{}, nil}
	})
}

func (k *tracer) semaphoreSet(id int) *semaphoreSet {
	require(uint(id) < uint(len(k.semaphores)) && !k.semaphores[id].removed, syscall.EINVAL)
	return k.semaphores[id]
}

// try returns the values after some operations, or the operation that has to wait.
func (s *semaphoreSet) try(ops []semaphoreOp) (values []int16, waits *semaphoreOp) {
	values = slices.Clone(s.values)
	for i, op := range ops {
		v := &values[op.Index]
		*v += op.Delta
		if op.Delta < 0 && *v < 0 || op.Delta == 0 && *v != 0 {
			return nil, &ops[i]
		}
	}
	return values, nil
}

func (t *thread) semop(a args) int64 {
	semid := a[0]
	sops := a[1]
	nsops := a[2]
	return t.semtimedop(args{semid, sops, nsops})
}

func (t *thread) semtimedop(a args) int64 {
	const most = 500
	semid := a.int(0)
	sops := a[1]
	nsops := a.int(2)
	timeout := a[3]
	require(uint32(nsops) <= most, syscall.E2BIG)
	s := t.k.semaphoreSet(semid)
	ops := make([]semaphoreOp, nsops)
	t.read(sops, sliceBytes(ops))
	require(!slices.ContainsFunc(ops, func(op semaphoreOp) bool { return uint64(op.Index) >= s.length }), syscall.EFBIG)
	c := &semaphoreCall{t: t, ops: ops}
	deadline := t.timeout(timeout)
	s.calls = append(s.calls, c)
	s.serve()
	e := t.block(deadline, func() bool { return c.done || s.removed })
	s.calls = without(s.calls, c)
	require(c.done || !s.removed, syscall.EIDRM)
	require(c.done || e != syscall.EINTR, e)
	require(c.done, syscall.EAGAIN)
	return failure(c.err)
}

// serve completes the calls that need not wait any longer. As on Linux, it follows every change at once, and begins
// with the waits for zero, so that they miss no value.
func (s *semaphoreSet) serve() {
	forZero := func(c *semaphoreCall) bool {
		return !slices.ContainsFunc(c.ops, func(op semaphoreOp) bool { return op.Delta != 0 }) && s.complete(c)
	}
	for again := !s.removed; again; {
		again = slices.ContainsFunc(s.calls, forZero) || slices.ContainsFunc(s.calls, s.complete)
	}
}

// complete ends a call if it can, and reports whether it did.
func (s *semaphoreSet) complete(c *semaphoreCall) bool {
	if c.done || c.t.dead {
		return false
	}
	switch values, waits := s.try(c.ops); {
	case waits != nil && waits.Flags&unix.IPC_NOWAIT == 0:
		return false
	case waits != nil:
		c.err = syscall.EAGAIN
	case slices.Min(values) < 0: // a value has overflowed
		c.err = syscall.ERANGE
	default:
		s.values = values
		s.record(c.t.p, c.ops)
	}
	c.done = true
	return true
}

func (s *semaphoreSet) record(p *process, ops []semaphoreOp) {
	const undo = 0x1000
	if s.undo[p] == nil {
		s.undo[p] = make([]int16, s.length)
	}
	for _, op := range ops {
		s.lastBy[op.Index] = p.id
		if op.Flags&undo != 0 {
			s.undo[p][op.Index] -= op.Delta
		}
	}
}

// waiting counts the calls that wait for a semaphore to be zero, or else to grow.
func (s *semaphoreSet) waiting(index int, forZero bool) (n int64) {
	for _, c := range s.calls {
		if _, op := s.try(c.ops); !c.done && op != nil && int(op.Index) == index && (op.Delta == 0) == forZero {
			n++
		}
	}
	return n
}

func (k *tracer) undoSemaphores(p *process) {
	for _, s := range k.semaphores {
		for i, delta := range s.undo[p] {
			s.values[i] = max(s.values[i]+delta, 0)
		}
		delete(s.undo, p)
		s.serve()
	}
}

func (t *thread) semctl(a args) int64 {
	const getPID, getValue, getAll, getWaiting, getWaitingForZero, setValue, setAll = 11, 12, 13, 14, 15, 16, 17
	semid := a.int(0)
	semnum := a.int(1)
	command := a.int(2)
	arg := a[3]
	s := t.k.semaphoreSet(semid)
	require(uint64(semnum) < s.length || command < getPID || command > setValue || command == getAll, syscall.EINVAL)
	switch command {
	case getPID:
		return int64(s.lastBy[semnum])
	case getValue:
		return int64(s.values[semnum])
	case getWaiting, getWaitingForZero:
		return s.waiting(semnum, command == getWaitingForZero)
	case setValue:
		require(uint32(arg) <= math.MaxInt16, syscall.ERANGE)
		s.values[semnum], s.lastBy[semnum] = int16(arg), t.p.id
		for _, undo := range s.undo {
			undo[semnum] = 0
		}
	case getAll:
		t.write(arg, sliceBytes(s.values))
	case setAll:
		t.read(arg, sliceBytes(s.values))
		clear(s.undo)
	case unix.IPC_STAT:
		t.write(arg, slices.Concat(bytesOf(new(s.permissions(t.p))), bytesOf(&[7]uint64{4: s.length}))) // struct semid_ds
	case unix.IPC_RMID:
		s.removed = true
	case unix.IPC_SET: // no effect, as permissions are not enforced
	default:
		return t.unsupported(fmt.Sprint("semctl command ", command), syscall.EINVAL)
	}
	s.serve()
	return 0
}
