//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/hooks"
)

// initPolling registers the calls with which a program waits for descriptors itself, past Go's poller.
// Their signal masks are ignored.
func (s *system) initPolling() {
	s.calls[syscall.SYS_PPOLL] = func(c *call) (int, errno) { return withTimespec(c, 2, s.poll) }
	s.calls[syscall.SYS_PSELECT6] = func(c *call) (int, errno) { return withTimespec(c, 4, s.selectSets) }
	s.calls[syscall.SYS_EVENTFD2] = s.eventfd
	s.initEpoll()
}

// noDeadline is a deadline on the monotonic clock that never comes.
const noDeadline = 0

// after returns the deadline of a timeout.
func after(seconds, nanoseconds int64) int64 {
	return hooks.Mono + min(seconds, 1<<31)*1e9 + nanoseconds
}

// milliseconds returns the deadline of a timeout that is negative for none.
func milliseconds(n int) int64 {
	if n < 0 {
		return noDeadline
	}
	return after(0, int64(n)*1e6)
}

func timeLeft(deadline int64) int64 { return max(deadline-hooks.Mono, 0) }

// withTimespec makes a call whose argument i is a timeout or nil, and leaves the remaining time there.
func withTimespec(c *call, i int, h func(c *call, deadline int64) (int, errno)) (int, errno) {
	t := (*syscall.Timespec)(c.pointer(i))
	switch {
	case t == nil:
		return h(c, noDeadline)
	case t.Sec < 0 || t.Nsec < 0 || t.Nsec >= 1e9:
		return 0, syscall.EINVAL
	}
	deadline := after(t.Sec, t.Nsec)
	n, e := h(c, deadline)
	*t = syscall.NsecToTimespec(timeLeft(deadline))
	return n, e
}

// awaitAny returns the result of count as soon as that is positive, or the deadline has come. count can change only
// with a signal of one of the resources.
func (s *system) awaitAny(resources []*readiness, deadline int64, count func() int) (int, errno) {
	n, w := count(), new(waiter)
	for ; n == 0 && (deadline == noDeadline || hooks.Mono < deadline); n = count() {
		if s.interrupted() {
			return 0, syscall.EINTR
		}
		all := readiness{private: true}
		for _, r := range resources {
			r.readable.waiters, r.writable.waiters = append(r.readable.waiters, w), append(r.writable.waiters, w)
			all.private = all.private && r.private
		}
		s.await(&all, &all.readable, w, deadline)
		for _, r := range resources {
			r.readable.waiters, r.writable.waiters = without(r.readable.waiters, w), without(r.writable.waiters, w)
		}
		if s.killed() {
			return 0, syscall.EINTR
		}
	}
	return n, 0
}

// without removes one occurrence from a list that has it.
func without[T comparable](list []T, x T) []T {
	i := slices.Index(list, x)
	return slices.Delete(list, i, i+1)
}

// A pollFd is struct pollfd.
type pollFd struct {
	fd              int32
	events, revents uint16
}

func (s *system) poll(c *call, deadline int64) (int, errno) {
	nfds := uint32(c.Args[1])
	if nfds > maxDescriptors {
		return 0, syscall.EINVAL
	}
	given := unsafe.Slice((*pollFd)(c.pointer(0)), nfds)
	fds := slices.Clone(given)
	n, e := s.pollAll(fds, pollErr|pollHup|pollInvalid, deadline)
	copy(given, fds)
	return n, e
}

// pollAll waits until some descriptors have one of the events that they ask for, or one that always counts.
func (s *system) pollAll(fds []pollFd, always uint16, deadline int64) (int, errno) {
	var resources []*readiness
	for _, p := range fds {
		if d := s.description(int(p.fd)); d != nil {
			if r, ok := d.resource.(pollable); ok {
				resources = append(resources, r.ready())
			}
		}
	}
	return s.awaitAny(resources, deadline, func() (n int) {
		for i := range fds {
			p := &fds[i]
			p.revents = 0
			if p.fd >= 0 {
				p.revents = eventsOf(s.description(int(p.fd))) & (p.events | always)
			}
			if p.revents != 0 {
				n++
			}
		}
		return n
	})
}

// selectSets is select and pselect6. Their sets are for reading, writing and urgent data, which never arrives.
func (s *system) selectSets(c *call, deadline int64) (int, errno) {
	nfds := c.int32(0)
	if nfds < 0 {
		return 0, syscall.EINVAL
	}
	if s.isStream(c.Args[0]) { // beforeCall took the size for a descriptor, and has not counted the call
		s.spend(&s.schedule.files)
	}
	size := min(nfds, maxDescriptors)
	set := func(i int) []uint64 {
		if c.pointer(1+i) == nil {
			return nil
		}
		return unsafe.Slice((*uint64)(c.pointer(1+i)), (size+63)/64)
	}
	wanted := [...]uint16{pollIn | pollHup | pollErr, pollOut | pollErr, pollUrgent}
	var fds []pollFd
	for i, events := range wanted {
		for fd, bits := 0, set(i); bits != nil && fd < size; fd++ {
			if bits[fd/64]>>(fd%64)&1 == 0 {
				continue
			}
			if s.description(fd) == nil {
				return 0, syscall.EBADF
			}
			fds = append(fds, pollFd{fd: int32(fd), events: events})
		}
	}
	n, e := s.pollAll(fds, 0, deadline)
	if e != 0 {
		return 0, e
	}
	for i := range wanted {
		clear(set(i))
	}
	for _, p := range fds {
		if p.revents != 0 {
			set(slices.Index(wanted[:], p.events))[p.fd/64] |= 1 << (p.fd % 64)
		}
	}
	return n, 0
}
