//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// A resource is what a descriptor stands for: a file, a socket or a device.
type resource interface {
	read(d *description, b []byte) (int, errno)
	write(d *description, b []byte) (int, errno)
	stat(st *syscall.Stat_t)
	close(d *description) // when its last descriptor is closed
}

// A description is one opening of a resource. Duplicated descriptors share it.
type description struct {
	resource
	flags int // of open(2)
	refs  int
}

// descriptors is the table of open descriptors; nil where one is free.
type descriptors struct {
	table     []*description
	limit     int // exceeds every new descriptor: the soft RLIMIT_NOFILE
	sizeLimit int // beyond which no file is written: the soft RLIMIT_FSIZE
}

const maxDescriptors = wire.MaxDescriptors

func (s *system) initDescriptors() {
	s.limit = maxDescriptors
	s.install(device{s, devNull}, syscall.O_RDONLY)
	s.install(device{s, devStdout}, syscall.O_WRONLY)
	s.install(device{s, devStderr}, syscall.O_WRONLY)

	s.calls[syscall.SYS_CLOSE] = func(c *call) (int, errno) {
		d := s.description(c.fd(0))
		e := s.closeDescriptor(c.fd(0))
		s.lingerOn(d)
		return 0, e
	}
	s.onDescriptor(syscall.SYS_READ, func(d *description, c *call) (int, errno) { return d.read(d, c.bytes(1)) })
	s.onDescriptor(syscall.SYS_WRITE, func(d *description, c *call) (int, errno) { return d.write(d, c.bytes(1)) })
	s.onDescriptor(syscall.SYS_READV, func(d *description, c *call) (int, errno) { return vectored(d, c, d.read) })
	s.onDescriptor(syscall.SYS_WRITEV, func(d *description, c *call) (int, errno) { return vectored(d, c, d.write) })
	s.onDescriptor(syscall.SYS_FSTAT, func(d *description, c *call) (int, errno) {
		d.stat((*syscall.Stat_t)(c.pointer(1)))
		return 0, 0
	})
	s.onDescriptor(syscall.SYS_FCNTL, s.fcntl)
	s.onDescriptor(syscall.SYS_IOCTL, func(*description, *call) (int, errno) { return 0, syscall.ENOTTY })
	s.onDescriptor(syscall.SYS_DUP, func(d *description, _ *call) (int, errno) { return s.duplicate(d, 0) })
	s.onDescriptor(syscall.SYS_DUP3, s.dup3)
	// Package os and package net copy through a buffer if these fail so.
	s.answer(0, syscall.EINVAL, syscall.SYS_SPLICE, syscall.SYS_SENDFILE, sysCopyFileRange)
}

// onDescriptor registers a call whose first argument is a descriptor.
func (s *system) onDescriptor(trap int, h func(*description, *call) (int, errno)) {
	s.calls[trap] = func(c *call) (int, errno) {
		d := s.description(c.fd(0))
		if d == nil {
			return 0, syscall.EBADF
		}
		return h(d, c)
	}
}

// answer registers calls that always have the same result.
func (s *system) answer(result int, e errno, traps ...int) {
	h := func(*call) (int, errno) { return result, e }
	for _, trap := range traps {
		s.calls[trap] = h
	}
}

// description returns nil unless the descriptor is open.
func (t *descriptors) description(fd int) *description {
	if fd < 0 || fd >= len(t.table) {
		return nil
	}
	return t.table[fd]
}

// install opens a resource under the lowest free descriptor.
func (t *descriptors) install(r resource, flags int) (int, errno) {
	d := &description{resource: r, flags: flags}
	fd, e := t.duplicate(d, 0)
	if e != 0 {
		r.close(d)
	}
	return fd, e
}

// duplicate gives a description the lowest free descriptor from least on.
func (t *descriptors) duplicate(d *description, least int) (int, errno) {
	fd := least
	for t.description(fd) != nil {
		fd++
	}
	if fd < 0 || fd >= t.limit {
		return 0, syscall.EMFILE
	}
	for fd >= len(t.table) {
		t.table = append(t.table, nil)
	}
	t.table[fd] = d
	d.refs++
	return fd, 0
}

func (t *descriptors) dup3(d *description, c *call) (int, errno) {
	oldfd, newfd := c.fd(0), c.fd(1)
	if oldfd == newfd {
		return 0, syscall.EINVAL
	}
	if newfd < 0 || newfd >= t.limit {
		return 0, syscall.EBADF
	}
	t.closeDescriptor(newfd)
	return t.duplicate(d, newfd)
}

func (t *descriptors) closeDescriptor(fd int) errno {
	d := t.description(fd)
	if d == nil {
		return syscall.EBADF
	}
	t.table[fd] = nil
	d.drop()
	return 0
}

// drop gives up one reference.
func (d *description) drop() {
	d.refs--
	if d.refs == 0 {
		d.close(d)
	}
}

func (s *system) fcntl(d *description, c *call) (int, errno) {
	const settable = syscall.O_APPEND | syscall.O_NONBLOCK | syscall.O_DIRECT
	cmd, arg := c.int(1), c.int(2)
	switch cmd {
	case syscall.F_GETFL:
		return d.flags &^ (syscall.O_CLOEXEC | syscall.O_CREAT | syscall.O_EXCL | syscall.O_TRUNC), 0
	case syscall.F_SETFL:
		d.flags = d.flags&^settable | arg&settable
		return 0, 0
	case syscall.F_GETFD: // a Go guest cannot call execve, so the flag is not kept
		return syscall.FD_CLOEXEC, 0
	case syscall.F_SETFD:
		return 0, 0
	case syscall.F_DUPFD, syscall.F_DUPFD_CLOEXEC:
		if uint(arg) >= uint(s.limit) && s.rules.Has(semantics.ResourceLimits) {
			return 0, syscall.EINVAL
		}
		return s.duplicate(d, arg)
	}
	return s.fileControl(d, c)
}

// vectored does readv or writev, up to the first short transfer.
func vectored(d *description, c *call, transfer func(*description, []byte) (int, errno)) (int, errno) {
	iov, iovcnt := (*syscall.Iovec)(c.pointer(1)), c.int(2)
	total := 0
	for _, v := range unsafe.Slice(iov, iovcnt) {
		n, e := transfer(d, unsafe.Slice(v.Base, v.Len))
		if e != 0 && total == 0 {
			return 0, e
		}
		total += n
		if e != 0 || n < int(v.Len) {
			keepError(d, e)
			break
		}
	}
	return total, 0
}
