//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"math"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/sim/guest/internal/system/linux"
)

// An ipcEntry is what the shared memory and the semaphores of System V have in common. Its id is its index.
type ipcEntry struct {
	key     int32
	mode    uint32
	length  uint64 // in bytes or semaphores
	removed bool
}

func (e *ipcEntry) entry() *ipcEntry { return e }

func (e *ipcEntry) permissions() unix.SysvIpcPerm {
	return unix.SysvIpcPerm{Key: e.key, Uid: UserID, Gid: UserID, Cuid: UserID, Cgid: UserID, Mode: e.mode}
}

// ipcGet is shmget and semget.
func ipcGet[E interface{ entry() *ipcEntry }](list *[]E, a args, most uint64, create func(ipcEntry) E) int64 {
	const exclusive = unix.IPC_CREAT | unix.IPC_EXCL
	key, length, flags := int32(a[0]), a[1], a[2]
	for id, x := range *list {
		if e := x.entry(); key != unix.IPC_PRIVATE && e.key == key && !e.removed {
			require(flags&exclusive != exclusive, syscall.EEXIST)
			require(length <= e.length, syscall.EINVAL)
			return int64(id)
		}
	}
	require(key == unix.IPC_PRIVATE || flags&unix.IPC_CREAT != 0, syscall.ENOENT)
	require(0 < length && length <= most, syscall.EINVAL)
	*list = append(*list, create(ipcEntry{key: key, mode: uint32(flags & 0o777), length: length}))
	return int64(len(*list) - 1)
}

type segment struct {
	ipcEntry
	*object
}

func (t *thread) shmget(a args) int64 {
	return ipcGet(&t.k.segments, a, linux.Memory, func(e ipcEntry) *segment {
		s := &segment{e, t.k.newObject(roundUp(e.length))}
		s.pinned = true
		return s
	})
}

func (k *tracer) segment(id int) *segment {
	require(uint(id) < uint(len(k.segments)) && slices.Contains(k.shared.objects, k.segments[id].object), syscall.EINVAL)
	return k.segments[id]
}

func (t *thread) shmat(a args) int64 {
	s := t.k.segment(a.int(0))
	r := region{from: t.p.space.choose(a[1], s.size, 0), prot: readWrite, object: s.object, shared: true}
	require(a[1] == 0 || r.from == roundDown(a[1]), syscall.EINVAL)
	if r.to = r.from + s.size; a[2]&unix.SHM_RDONLY != 0 {
		r.prot, r.readOnly = unix.PROT_READ, true
	}
	t.place(r)
	return int64(r.from)
}

func (t *thread) shmdt(a args) int64 {
	r := t.p.space.at(a[0])
	require(r != nil && r.from == a[0] && slices.ContainsFunc(t.k.segments, func(s *segment) bool { return s.object == r.object }), syscall.EINVAL)
	return t.munmap(args{r.from, r.to - r.from})
}

func (t *thread) shmctl(a args) int64 {
	switch s := t.k.segment(a.int(0)); a.int(1) {
	case unix.IPC_STAT:
		store(t, a[2], unix.SysvShmDesc{Perm: s.permissions(), Segsz: s.length, Nattch: t.k.users(s.object)})
	case unix.IPC_RMID:
		s.removed, s.pinned = true, false
		t.k.freeUnused()
	case unix.IPC_SET:
	default:
		return t.unsupported(fmt.Sprint("shmctl command ", a.int(1)), syscall.EINVAL)
	}
	return 0
}

type semaphoreSet struct {
	ipcEntry
	values []int16
	lastBy []int // the process of each one's last change
	undo   map[*process][]int16
}

// A semaphoreOp is a struct sembuf.
type semaphoreOp struct {
	Index        uint16
	Delta, Flags int16
}

func (t *thread) semget(a args) int64 {
	const most = 32000
	a[1] = uint64(uint32(a[1]))
	return ipcGet(&t.k.semaphores, a, most, func(e ipcEntry) *semaphoreSet {
		return &semaphoreSet{e, make([]int16, e.length), make([]int, e.length), map[*process][]int16{}}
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
		if *v += op.Delta; op.Delta < 0 && *v < 0 || op.Delta == 0 && *v != 0 {
			return nil, &ops[i]
		}
	}
	return values, nil
}

// semop is semtimedop.
func (t *thread) semop(a args) int64 {
	const most, undo = 500, 0x1000
	require(uint32(a[2]) <= most, syscall.E2BIG)
	s, ops := t.k.semaphoreSet(a.int(0)), make([]semaphoreOp, a.int(2))
	t.read(a[1], sliceBytes(ops))
	require(!slices.ContainsFunc(ops, func(op semaphoreOp) bool { return uint64(op.Index) >= s.length }), syscall.EFBIG)
	e := t.block(t.timeout(a[3]), func() bool {
		_, waits := s.try(ops)
		return s.removed || waits == nil || waits.Flags&unix.IPC_NOWAIT != 0
	})
	values, waits := s.try(ops)
	require(e != syscall.EINTR, e)
	require(!s.removed, syscall.EIDRM)
	require(waits == nil, syscall.EAGAIN)
	require(slices.Min(values) >= 0, syscall.ERANGE)
	if s.values = values; s.undo[t.p] == nil {
		s.undo[t.p] = make([]int16, s.length)
	}
	for _, op := range ops {
		if s.lastBy[op.Index] = t.p.id; op.Flags&undo != 0 {
			s.undo[t.p][op.Index] -= op.Delta
		}
	}
	return 0
}

func (k *tracer) undoSemaphores(p *process) {
	for _, s := range k.semaphores {
		for i, delta := range s.undo[p] {
			s.values[i] = max(s.values[i]+delta, 0)
		}
		delete(s.undo, p)
	}
}

func (t *thread) semctl(a args) int64 {
	const getPID, getValue, getAll, setValue, setAll = 11, 12, 13, 16, 17
	s, i, command := t.k.semaphoreSet(a.int(0)), a.int(1), a.int(2)
	require(uint64(i) < s.length || command != getPID && command != getValue && command != setValue, syscall.EINVAL)
	switch command {
	case getPID:
		return int64(s.lastBy[i])
	case getValue:
		return int64(s.values[i])
	case setValue:
		require(uint32(a[3]) <= math.MaxInt16, syscall.ERANGE)
		s.values[i], s.lastBy[i] = int16(a[3]), t.p.id
		for _, undo := range s.undo {
			undo[i] = 0
		}
	case getAll:
		t.write(a[3], sliceBytes(s.values))
	case setAll:
		t.read(a[3], sliceBytes(s.values))
		clear(s.undo)
	case unix.IPC_STAT:
		t.write(a[3], slices.Concat(bytesOf(new(s.permissions())), bytesOf(&[7]uint64{4: s.length}))) // struct semid_ds
	case unix.IPC_RMID:
		s.removed = true
	case unix.IPC_SET:
	default:
		return t.unsupported(fmt.Sprint("semctl command ", command), syscall.EINVAL)
	}
	return 0
}
