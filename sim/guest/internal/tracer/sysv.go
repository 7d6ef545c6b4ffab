//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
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
	return ipcGet(&t.k.segments, a, linux.Memory, t.k.newSegment)
}

func (k *tracer) newSegment(e ipcEntry) *segment {
	s := &segment{e, k.newObject(roundUp(e.length))}
	s.pinned = true
	return s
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
	require(t.p.mayGrow(r.from, r.to, 0), syscall.ENOMEM)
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
