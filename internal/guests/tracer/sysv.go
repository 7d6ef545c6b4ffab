//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"slices"
	"syscall"

	"golang.org/x/sys/unix"

	"distsim/internal/guests/system/linux"
)

// An ipcEntry is what the shared memory and the semaphores of System V have in common. Its id is its index.
type ipcEntry struct {
	key     int32
	mode    uint32
	length  uint64 // in bytes or semaphores
	removed bool
}

func (e *ipcEntry) entry() *ipcEntry { return e }

// permissions show every object as that of the process which asks.
func (e *ipcEntry) permissions(asker *process) unix.SysvIpcPerm {
	uid, gid := asker.uids.effective, asker.gids.effective
	return unix.SysvIpcPerm{Key: e.key, Uid: uid, Gid: gid, Cuid: uid, Cgid: gid, Mode: e.mode}
}

// ipcGet is shmget and semget.
func ipcGet[E interface{ entry() *ipcEntry }](
	list *[]E, key int32, length, flags, most uint64, create func(ipcEntry) E,
) int64 {
	const exclusive = unix.IPC_CREAT | unix.IPC_EXCL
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
	key := int32(a[0])
	size := a[1]
	shmflg := a[2]
	return ipcGet(&t.k.segments, key, size, shmflg, linux.Memory, t.k.newSegment)
}

func (k *tracer) newSegment(e ipcEntry) *segment {
	s := &segment{e, k.newObject(roundUp(e.length))}
	s.pinned = true
	return s
}

func (k *tracer) segment(id int) *segment {
	require(uint(id) < uint(len(k.segments)), syscall.EINVAL)
	require(slices.Contains(k.shared.objects, k.segments[id].object), syscall.EINVAL) // it has not been freed
	return k.segments[id]
}

func (t *thread) shmat(a args) int64 {
	shmid := a.int(0)
	shmaddr := a[1]
	shmflg := a[2]
	s := t.k.segment(shmid)
	r := region{from: t.p.space.choose(shmaddr, s.size, 0), prot: readWrite, object: s.object, shared: true}
	require(shmaddr == 0 || r.from == roundDown(shmaddr), syscall.EINVAL)
	r.to = r.from + s.size
	if shmflg&unix.SHM_RDONLY != 0 {
		r.prot, r.readOnly = unix.PROT_READ, true
	}
	require(t.p.mayGrow(r.from, r.to, 0), syscall.ENOMEM)
	t.place(r)
	return int64(r.from)
}

func (t *thread) shmdt(a args) int64 {
	shmaddr := a[0]
	r := t.p.space.at(shmaddr)
	isThere := func(s *segment) bool { return s.object == r.object }
	require(r != nil && r.from == shmaddr && slices.ContainsFunc(t.k.segments, isThere), syscall.EINVAL)
	return t.munmap(args{r.from, r.to - r.from})
}

func (t *thread) shmctl(a args) int64 {
	shmid := a.int(0)
	command := a.int(1)
	buf := a[2]
	s := t.k.segment(shmid)
	switch command {
	case unix.IPC_STAT:
		store(t, buf, unix.SysvShmDesc{Perm: s.permissions(t.p), Segsz: s.length, Nattch: t.k.users(s.object)})
	case unix.IPC_RMID: // it stays until the last process has detached it
		s.removed, s.pinned = true, false
		t.k.freeUnused()
	case unix.IPC_SET: // no effect, as permissions are not enforced
	default:
		return t.unsupported(fmt.Sprint("shmctl command ", command), syscall.EINVAL)
	}
	return 0
}
