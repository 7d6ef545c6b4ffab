package linux

import (
	"syscall"
	"unsafe"
)

// initLegacy registers the calls that amd64 has beside their modern equivalents. Go's library avoids them, but
// C libraries that were translated to Go use them. Where the modern call is not simulated, neither is the old one.
func (s *system) initLegacy() {
	const a, b, c arg = 0, 1, 2
	s.forward(syscall.SYS_OPEN, syscall.SYS_OPENAT, atCwd, a, b, c)
	s.forward(syscall.SYS_CREAT, syscall.SYS_OPENAT, atCwd, a, syscall.O_CREAT|syscall.O_WRONLY|syscall.O_TRUNC, b)
	s.forward(syscall.SYS_STAT, sysFstatat, atCwd, a, b, 0)
	s.forward(syscall.SYS_LSTAT, sysFstatat, atCwd, a, b, atNoFollow)
	s.forward(syscall.SYS_ACCESS, syscall.SYS_FACCESSAT, atCwd, a, b)
	s.forward(syscall.SYS_CHMOD, syscall.SYS_FCHMODAT, atCwd, a, b)
	s.forward(syscall.SYS_CHOWN, syscall.SYS_FCHOWNAT, atCwd, a, b, c, 0)
	s.forward(syscall.SYS_LCHOWN, syscall.SYS_FCHOWNAT, atCwd, a, b, c, atNoFollow)
	s.forward(syscall.SYS_MKDIR, syscall.SYS_MKDIRAT, atCwd, a, b)
	s.forward(syscall.SYS_MKNOD, syscall.SYS_MKNODAT, atCwd, a, b, c)
	s.forward(syscall.SYS_RMDIR, syscall.SYS_UNLINKAT, atCwd, a, atRemoveDir)
	s.forward(syscall.SYS_UNLINK, syscall.SYS_UNLINKAT, atCwd, a, 0)
	s.forward(syscall.SYS_RENAME, syscall.SYS_RENAMEAT, atCwd, a, atCwd, b)
	s.forward(syscall.SYS_LINK, syscall.SYS_LINKAT, atCwd, a, atCwd, b, 0)
	s.forward(syscall.SYS_SYMLINK, syscall.SYS_SYMLINKAT, a, atCwd, b)
	s.forward(syscall.SYS_READLINK, syscall.SYS_READLINKAT, atCwd, a, b, c)
	s.forward(syscall.SYS_PIPE, syscall.SYS_PIPE2, a, 0)
	s.forward(syscall.SYS_EVENTFD, syscall.SYS_EVENTFD2, a, 0)
	s.calls[syscall.SYS_INOTIFY_INIT] = s.oldInotifyInit
	s.forward(syscall.SYS_PAUSE, syscall.SYS_PPOLL, 0, 0, 0)
	s.forward(syscall.SYS_GETPGRP, syscall.SYS_GETPGID, 0)
	s.calls[syscall.SYS_EPOLL_WAIT] = s.calls[syscall.SYS_EPOLL_PWAIT]
	s.calls[syscall.SYS_FUTIMESAT] = s.futimesat
	s.forward(syscall.SYS_UTIMES, syscall.SYS_FUTIMESAT, atCwd, a, b)

	s.calls[syscall.SYS_UTIME] = s.utime
	s.calls[syscall.SYS_TIME] = unixTime
	s.calls[syscall.SYS_POLL] = func(c *call) (int, errno) { return s.poll(c, milliseconds(c.int32(2))) }
	s.calls[syscall.SYS_SELECT] = s.selectTimeval
	s.calls[syscall.SYS_EPOLL_CREATE] = s.epollCreate
	s.onDescriptor(syscall.SYS_DUP2, s.dup2)
	s.onFile(syscall.SYS_GETDENTS, syscall.ENOTDIR, oldGetdents)
}

// An arg stands for an argument of a legacy call, by its index.
type arg int

// forward registers a call that is another with different arguments: each an arg, or an int.
func (s *system) forward(old, modern int, args ...any) {
	s.calls[old] = func(c *call) (int, errno) {
		given := *c // c is changed in place, as its pointers to the stack must not reach the heap
		*c = call{Trap: uintptr(modern)}
		for i, a := range args {
			if from, ok := a.(arg); ok {
				c.Args[i], c.Stack[i] = given.Args[from], given.Stack[from]
			} else {
				c.Args[i] = uintptr(a.(int))
			}
		}
		return s.calls[modern](c)
	}
}

func (s *system) dup2(d *description, c *call) (int, errno) {
	oldfd, newfd := c.fd(0), c.fd(1)
	if oldfd == newfd {
		return newfd, 0
	}
	return s.dup3(d, c)
}

func (s *system) epollCreate(c *call) (int, errno) {
	if size := c.int32(0); size <= 0 {
		return 0, syscall.EINVAL
	}
	return s.install(&epoll{s: s}, syscall.O_RDWR)
}

func unixTime(c *call) (int, errno) {
	now := wallClock() / 1e9
	if p := c.pointer(0); p != nil {
		*(*int64)(p) = now
	}
	return int(now), 0
}

func (s *system) futimesat(c *call) (int, errno) {
	times := [2]syscall.Timespec{{Nsec: utimeNow}, {Nsec: utimeNow}}
	if p := c.pointer(2); p != nil {
		for i, t := range (*[2]syscall.Timeval)(p) {
			if t.Usec < 0 || t.Usec >= 1e6 {
				return 0, syscall.EINVAL
			}
			times[i] = syscall.Timespec{Sec: t.Sec, Nsec: t.Usec * 1e3}
		}
	}
	return s.setTimes(c, 0, times)
}

func (s *system) utime(c *call) (int, errno) {
	times := [2]syscall.Timespec{{Nsec: utimeNow}, {Nsec: utimeNow}}
	if t := (*syscall.Utimbuf)(c.pointer(1)); t != nil {
		times = [2]syscall.Timespec{{Sec: t.Actime}, {Sec: t.Modtime}}
	}
	cwd := atCwd
	c.Args[1], c.Stack[1] = c.Args[0], c.Stack[0] // setTimes wants the path there, after a directory
	c.Args[0], c.Stack[0] = uintptr(cwd), nil
	return s.setTimes(c, 0, times)
}

// selectTimeval is select(2), which leaves the remaining time in its last argument.
func (s *system) selectTimeval(c *call) (int, errno) {
	t := (*syscall.Timeval)(c.pointer(4))
	switch {
	case t == nil:
		return s.selectSets(c, noDeadline)
	case t.Sec < 0 || t.Usec < 0:
		return 0, syscall.EINVAL
	}
	deadline := after(t.Sec+t.Usec/1e6, t.Usec%1e6*1e3)
	n, e := s.selectSets(c, deadline)
	*t = syscall.NsecToTimeval(timeLeft(deadline))
	return n, e
}

// oldGetdents has entries of the same size as getdents64, with the type in the last byte instead of before the name.
func oldGetdents(f *openFile, c *call) (int, errno) {
	const typeAt = unsafe.Offsetof(syscall.Dirent{}.Type)
	n, e := f.getdents(c)
	for b := c.bytes(1)[:n]; len(b) > 0; {
		size, kind := int(b[typeAt-2])|int(b[typeAt-1])<<8, b[typeAt]
		copy(b[typeAt:], b[typeAt+1:size])
		b[size-1] = kind
		b = b[size:]
	}
	return n, e
}

func (s *system) oldInotifyInit(c *call) (int, errno) {
	if s.lacksInotify() {
		return s.refuse(callName(c.Trap), syscall.ENOSYS)
	}
	return s.inotifyInit(new(call))
}
