//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"slices"
	"syscall"

	"distsim/internal/guests/system/hooks"
)

// fileLocks are the advisory locks on one file. Those of flock(2) and of fcntl(2) ignore each other.
type fileLocks struct {
	whole, ranges lockSet
	blocked       []hooks.Goroutine
}

type lockSet []fileLock

type fileLock struct {
	owner    *openFile // nil: the process
	kind     int16     // F_RDLCK or F_WRLCK; F_UNLCK in a request
	from, to int
}

// conflict returns a lock that stands in the way of a request, or nil.
func (set lockSet) conflict(want fileLock) *fileLock {
	for i, l := range set {
		exclusive := want.kind == syscall.F_WRLCK || want.kind == syscall.F_RDLCK && l.kind == syscall.F_WRLCK
		if exclusive && l.owner != want.owner && l.from < want.to && want.from < l.to {
			return &set[i]
		}
	}
	return nil
}

// with returns the locks after a request, which replaces its owner's in its range and joins those of its kind.
func (set lockSet) with(want fileLock) lockSet {
	var out lockSet
	for _, l := range set {
		switch {
		case l.owner != want.owner || l.to < want.from || want.to < l.from:
			out = append(out, l)
		case l.kind == want.kind:
			want.from, want.to = min(want.from, l.from), max(want.to, l.to)
		default:
			if l.from < want.from {
				out = append(out, fileLock{l.owner, l.kind, l.from, want.from})
			}
			if want.to < l.to {
				out = append(out, fileLock{l.owner, l.kind, want.to, l.to})
			}
		}
	}
	if want.kind != syscall.F_UNLCK {
		out = append(out, want)
	}
	return out
}

// request takes or frees a lock. A blocked goroutine does not count as waiting for the disk: only another
// goroutine can free the lock, so this may be a deadlock.
func (ls *fileLocks) request(s *system, set *lockSet, want fileLock, block bool) errno {
	for set.conflict(want) != nil {
		if !block {
			return syscall.EAGAIN
		}
		if s.interrupted() {
			return syscall.EINTR
		}
		g, _ := hooks.Runtime.Current()
		ls.blocked = append(ls.blocked, g)
		hooks.Runtime.Park(0)
		if s.killed() {
			return syscall.EINTR
		}
	}
	*set = set.with(want)
	for _, g := range ls.blocked {
		hooks.Runtime.Ready(g)
	}
	ls.blocked = nil
	return 0
}

func wholeFile(owner *openFile, kind int16) fileLock { return fileLock{owner, kind, 0, math.MaxInt} }

// unlock frees the locks of an opening, and as POSIX has it, all that the process holds on the file.
func (f *openFile) unlock() {
	ls := &f.node.locks
	ls.request(f.s, &ls.whole, wholeFile(f, syscall.F_UNLCK), false)
	ls.request(f.s, &ls.ranges, wholeFile(f, syscall.F_UNLCK), false)
	ls.request(f.s, &ls.ranges, wholeFile(nil, syscall.F_UNLCK), false)
}

func (f *openFile) flock(c *call) (int, errno) {
	operation := c.int32(1)
	ls, want := &f.node.locks, wholeFile(f, syscall.F_UNLCK)
	switch operation &^ syscall.LOCK_NB {
	case syscall.LOCK_SH:
		want.kind = syscall.F_RDLCK
	case syscall.LOCK_EX:
		want.kind = syscall.F_WRLCK
	case syscall.LOCK_UN:
	default:
		return 0, syscall.EINVAL
	}
	f.noteLock(want.kind)
	if !slices.Contains(ls.whole, want) { // a conversion gives up the old lock first
		ls.request(f.s, &ls.whole, wholeFile(f, syscall.F_UNLCK), false)
	}
	return 0, ls.request(f.s, &ls.whole, want, operation&syscall.LOCK_NB == 0)
}

// The commands of fcntl(2) for locks that belong to an opening.
const ofdGetLock, ofdSetLock, ofdSetLockWait = 36, 37, 38

// fileControl answers the commands of fcntl(2) that are about locks.
func (s *system) fileControl(d *description, c *call) (int, errno) {
	f, isFile := d.resource.(*openFile)
	var owner *openFile
	cmd := c.int32(1)
	switch cmd {
	case syscall.F_GETLK, syscall.F_SETLK, syscall.F_SETLKW:
		if s.native != nil {
			owner = s.native.lockOwner()
		}
	case ofdGetLock, ofdSetLock, ofdSetLockWait:
		owner = f
	default:
		return s.refuse("fcntl command "+itoa(int(uint32(cmd))), syscall.EINVAL)
	}
	if !isFile && (cmd == syscall.F_GETLK || cmd == ofdGetLock) { // etcd tries /dev/null, to see which locks exist
		(*syscall.Flock_t)(c.pointer(2)).Type = syscall.F_UNLCK
		return 0, 0
	}
	if !isFile {
		return s.refuse("a lock on a socket or a device", syscall.ENOLCK)
	}
	arg, ls := (*syscall.Flock_t)(c.pointer(2)), &f.node.locks
	want, e := f.lockFrom(arg, owner)
	switch {
	case e != 0:
		return 0, e
	case cmd == syscall.F_GETLK || cmd == ofdGetLock:
		describeLock(ls.ranges.conflict(want), s.pid, arg)
		return 0, 0
	case want.kind == syscall.F_RDLCK && !f.readable(), want.kind == syscall.F_WRLCK && !f.writable():
		return 0, syscall.EBADF
	}
	f.noteLock(want.kind)
	return 0, ls.request(f.s, &ls.ranges, want, cmd == syscall.F_SETLKW || cmd == ofdSetLockWait)
}

func (f *openFile) lockFrom(arg *syscall.Flock_t, owner *openFile) (fileLock, errno) {
	if arg.Whence < 0 || arg.Whence > 2 || arg.Type < 0 || arg.Type > syscall.F_UNLCK || owner == f && arg.Pid != 0 {
		return fileLock{}, syscall.EINVAL
	}
	l := wholeFile(owner, arg.Type)
	l.from, _ = f.seek(int(arg.Start), int(arg.Whence))
	switch length := int(arg.Len); {
	case length > 0:
		l.to = l.from + min(length, math.MaxInt-max(l.from, 0))
	case length < 0: // the range ends before l_start
		l.from, l.to = l.from+length, l.from
	}
	if l.from < 0 {
		return l, syscall.EINVAL
	}
	return l, 0
}

func describeLock(l *fileLock, self int, to *syscall.Flock_t) {
	if l == nil {
		to.Type = syscall.F_UNLCK
		return
	}
	*to = syscall.Flock_t{Type: l.kind, Start: int64(l.from), Len: int64(l.to - l.from), Pid: -1}
	if l.to == math.MaxInt {
		to.Len = 0
	}
	if l.owner == nil {
		to.Pid = int32(self)
	} else if l.owner.process != 0 {
		to.Pid = l.owner.process
	}
}
