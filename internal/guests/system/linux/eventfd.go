//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// An eventCounter is an eventfd(2), with which programs wake their own poll or epoll.
type eventCounter struct {
	readiness
	s         *system
	count     uint64
	semaphore bool // a read takes 1, not all
}

const maxEventCount = 1<<64 - 2

func (s *system) eventfd(c *call) (int, errno) {
	const semaphore = 1
	initval, flags := uint64(uint32(c.Args[0])), c.int32(1)
	if flags&^(semaphore|syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0 {
		return 0, syscall.EINVAL
	}
	v := &eventCounter{readiness: readiness{private: true}, s: s, count: initval, semaphore: flags&semaphore != 0}
	return s.install(v, syscall.O_RDWR|flags&syscall.O_NONBLOCK)
}

func (v *eventCounter) read(d *description, b []byte) (int, errno) {
	if len(b) < 8 {
		return 0, syscall.EINVAL
	}
	return v.s.blocker(d).retry(&v.readable, func() (int, errno) {
		n := v.count
		switch {
		case n == 0:
			return 0, syscall.EAGAIN
		case v.semaphore:
			n = 1
		}
		v.count -= n
		v.writable.signal()
		return copy(b, bytesOf(&n)), 0
	})
}

func (v *eventCounter) write(d *description, b []byte) (int, errno) {
	n, ok := load[uint64](b)
	if !ok || n > maxEventCount {
		return 0, syscall.EINVAL
	}
	return v.s.blocker(d).retry(&v.writable, func() (int, errno) {
		if n > maxEventCount-v.count {
			return 0, syscall.EAGAIN
		}
		v.count += n
		v.readable.signal()
		return 8, 0
	})
}

func (*eventCounter) stat(st *syscall.Stat_t) { *st = syscall.Stat_t{Mode: 0o600, Nlink: 1} }
func (*eventCounter) close(*description)      {}
