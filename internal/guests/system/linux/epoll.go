//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"
)

// An epoll is an instance of epoll(7). It is readable whenever one of its resources is signaled.
type epoll struct {
	readiness
	s         *system
	interests []*interest // the one that was reported longest ago comes first
}

// An interest is a descriptor that an epoll watches, for as long as its description is open.
type interest struct {
	*readiness
	fd       int
	d        *description
	event    syscall.EpollEvent
	reported bool   // since it was added or modified
	seen     uint64 // its signals at that time
}

const epollOneShot, epollEdge = 1 << 30, 1 << 31

func (s *system) initEpoll() {
	s.calls[syscall.SYS_EPOLL_CREATE1] = func(c *call) (int, errno) {
		if flags := c.int32(0); flags&^syscall.O_CLOEXEC != 0 {
			return 0, syscall.EINVAL
		}
		return s.install(&epoll{s: s}, syscall.O_RDWR)
	}
	s.onEpoll(syscall.SYS_EPOLL_CTL, (*epoll).control)
	s.onEpoll(syscall.SYS_EPOLL_PWAIT, (*epoll).wait)
}

func (s *system) onEpoll(trap int, h func(*epoll, *call) (int, errno)) {
	s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
		p, ok := d.resource.(*epoll)
		if !ok {
			return 0, syscall.EINVAL
		}
		p.remove(func(in *interest) bool { return in.d.refs == 0 })
		return h(p, c)
	})
}

func (p *epoll) control(c *call) (int, errno) {
	op := c.int32(1)
	fd := c.fd(2)
	event := (*syscall.EpollEvent)(c.pointer(3))
	d := p.s.description(fd)
	if d == nil {
		return 0, syscall.EBADF
	}
	r, ok := d.resource.(pollable)
	other, nested := r.(*epoll)
	i := slices.IndexFunc(p.interests, func(in *interest) bool { return in.fd == fd && in.d == d })
	switch {
	case event == nil && op != syscall.EPOLL_CTL_DEL:
		return 0, syscall.EFAULT
	case !ok: // such as a regular file
		return 0, syscall.EPERM
	case other == p || op < syscall.EPOLL_CTL_ADD || op > syscall.EPOLL_CTL_MOD:
		return 0, syscall.EINVAL
	case nested && other.watches(p):
		return 0, syscall.ELOOP
	case op == syscall.EPOLL_CTL_ADD && i >= 0:
		return 0, syscall.EEXIST
	case op == syscall.EPOLL_CTL_ADD:
		in := &interest{readiness: r.ready(), fd: fd, d: d, event: *event}
		in.readable.epolls, in.writable.epolls = append(in.readable.epolls, p), append(in.writable.epolls, p)
		p.interests = append(p.interests, in)
	case i < 0:
		return 0, syscall.ENOENT
	case op == syscall.EPOLL_CTL_MOD:
		p.interests[i].event, p.interests[i].reported = *event, false
	default:
		p.remove(func(in *interest) bool { return in.fd == fd && in.d == d })
	}
	p.readable.signal()
	return 0, 0
}

// watches reports whether an epoll is among the interests, directly or through others.
func (p *epoll) watches(target *epoll) bool {
	return slices.ContainsFunc(p.interests, func(in *interest) bool {
		inner, ok := in.d.resource.(*epoll)
		return ok && (inner == target || inner.watches(target))
	})
}

func (p *epoll) remove(which func(*interest) bool) {
	p.interests = slices.DeleteFunc(p.interests, func(in *interest) bool {
		if !which(in) {
			return false
		}
		in.readable.epolls, in.writable.epolls = without(in.readable.epolls, p), without(in.writable.epolls, p)
		return true
	})
}

// edges counts the signals of the directions that an interest has asked for.
func (in *interest) edges() (n uint64) {
	if in.event.Events&pollOut != 0 {
		n = in.writable.signals
	}
	if in.event.Events&pollOut == 0 || in.event.Events&(pollIn|pollReadHup) != 0 {
		n += in.readable.signals
	}
	return n
}

// due returns the events to report now.
func (in *interest) due() uint32 {
	how := in.event.Events
	if in.d.refs == 0 || in.reported && (how&epollOneShot != 0 || how&epollEdge != 0 && in.edges() == in.seen) {
		return 0
	}
	return uint32(eventsOf(in.d)) & (how | pollErr | pollHup)
}

func (p *epoll) hasEvents() bool {
	return slices.ContainsFunc(p.interests, func(in *interest) bool { return in.due() != 0 })
}

func (p *epoll) wait(c *call) (int, errno) {
	room, timeout := c.int32(2), c.int32(3)
	if room <= 0 {
		return 0, syscall.EINVAL
	}
	p.s.spend(&p.s.schedule.files) // so that a loop that never waits lets time pass
	var events []syscall.EpollEvent
	_, e := p.s.awaitAny([]*readiness{&p.readiness}, milliseconds(timeout), func() int {
		events = p.take(room)
		return len(events)
	})
	return copy(unsafe.Slice((*syscall.EpollEvent)(c.pointer(1)), room), events), e
}

// take reports some of the events that are due. Their interests go to the end, so that none is starved.
func (p *epoll) take(room int) (events []syscall.EpollEvent) {
	var reported []*interest
	p.interests = slices.DeleteFunc(p.interests, func(in *interest) bool {
		event := in.event
		event.Events = in.due()
		if event.Events == 0 || len(events) == room {
			return false
		}
		in.reported, in.seen = true, in.edges()
		events, reported = append(events, event), append(reported, in)
		return true
	})
	p.interests = append(p.interests, reported...)
	return events
}

func (*epoll) read(*description, []byte) (int, errno)  { return 0, syscall.EINVAL }
func (*epoll) write(*description, []byte) (int, errno) { return 0, syscall.EINVAL }
func (*epoll) stat(st *syscall.Stat_t)                 { *st = syscall.Stat_t{Mode: 0o600, Nlink: 1} }
func (p *epoll) close(*description)                    { p.remove(func(*interest) bool { return true }) }
