//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/hooks"
)

// A condition stands for "may be readable" or "may be writable". Those who wait for it try again when it is signaled.
type condition struct {
	signals uint64
	waiters []*waiter
	epolls  []*epoll // that watch it
}

func (c *condition) signal() {
	c.signals++
	for _, w := range c.waiters {
		w.wake()
	}
	for _, e := range c.epolls {
		e.readable.signal()
	}
}

// readiness is the part of a resource that goroutines can wait for.
type readiness struct {
	readable, writable condition
	private            bool   // only this process can make it ready, so a wait for it can be part of a deadlock
	inode              uint32 // as a native program sees it; 0: it has not asked
}

func (r *readiness) ready() *readiness { return r }

func (r *readiness) signal() {
	r.readable.signal()
	r.writable.signal()
}

type pollable interface{ ready() *readiness }

// await parks the running goroutine until a signal, w.wake or a deadline; 0 is none.
func (s *system) await(r *readiness, c *condition, w *waiter, deadline int64) {
	c.waiters = append(c.waiters, w)
	if r.private {
		w.g, _ = hooks.Runtime.Current()
		hooks.Runtime.Park(deadline)
		w.g = 0
	} else {
		s.wait(w, deadline)
	}
	i := slices.Index(c.waiters, w)
	c.waiters = slices.Delete(c.waiters, i, i+1)
}

// A blocker says how a system call waits.
type blocker struct {
	s       *system
	d       *description
	never   bool  // it fails with EAGAIN instead
	timeout int64 // 0: none
}

func (s *system) blocker(d *description) blocker {
	return blocker{s: s, d: d, never: d.flags&syscall.O_NONBLOCK != 0}
}

// noRestart is EINTR, whatever the action of the signal. Linux calls it ERESTARTNOHAND.
const noRestart errno = 514

// retry repeats an attempt for as long as it gives EAGAIN. The resource stays open meanwhile, as on Linux.
func (b blocker) retry(c *condition, attempt func() (int, errno)) (int, errno) {
	n, e := attempt()
	if e != syscall.EAGAIN || b.never {
		return n, e
	}
	deadline := int64(0)
	if b.timeout > 0 {
		deadline = hooks.Mono + b.timeout
	}
	b.d.refs++
	w := new(waiter)
	for e == syscall.EAGAIN && (deadline == 0 || hooks.Mono < deadline) {
		interrupted := b.s.interrupted() // a signal during the wait counts only if the next attempt fails
		if !interrupted {
			b.s.await(b.d.resource.(pollable).ready(), c, w, deadline)
		}
		if interrupted || b.s.killed() {
			n, e = 0, syscall.EINTR
			if deadline != 0 { // a socket with a timeout is not restarted; see signal(7)
				e = noRestart
			}
			break
		}
		n, e = attempt()
	}
	b.d.drop()
	return n, e
}

// all is retry for a transfer that goes on until the buffer is through, or a part has no bytes.
func (b blocker) all(c *condition, buffer []byte, transfer func([]byte) (int, errno)) (int, errno) {
	total := 0
	_, e := b.retry(c, func() (int, errno) {
		for {
			n, e := transfer(buffer[total:])
			total += n
			if e != 0 || n == 0 || total == len(buffer) {
				return 0, e
			}
		}
	})
	if total > 0 {
		keepError(b.d, e)
		return total, 0
	}
	return 0, e
}

// The results of the runtime's poller.
const (
	pollOK = iota
	pollClosing
	pollTimeout
)

// poller implements hooks.Poller. Like the runtime's, it is edge-triggered. A context is a descriptor plus 1.
type poller struct {
	s       *system
	watches []*watch // by descriptor
	burst   burst
}

// A watch is a descriptor that the poller knows.
type watch struct {
	*readiness
	reader, writer direction
	closing        bool
}

// A direction is the reading or the writing of a watch. Package poll lets one goroutine at a time into each.
type direction struct {
	condition *condition
	seen      uint64 // its signals
	deadline  int64
	waiter    waiter
}

func (p *poller) Open(fd uintptr) (ctx uintptr, failure int) {
	d := p.s.description(int(fd))
	if d == nil {
		return 0, int(syscall.EBADF)
	}
	resource, ok := d.resource.(pollable)
	if !ok {
		return 0, int(syscall.EPERM)
	}
	for int(fd) >= len(p.watches) {
		p.watches = append(p.watches, nil)
	}
	// It may be ready already, so the first wait returns at once.
	r := resource.ready()
	p.watches[fd] = &watch{
		readiness: r,
		reader:    direction{condition: &r.readable, seen: r.readable.signals - 1},
		writer:    direction{condition: &r.writable, seen: r.writable.signals - 1},
	}
	return fd + 1, 0
}

// Close keeps the watch until its place is taken: a program may have closed the descriptor behind the back
// of its os.File, and then two of those share a context.
func (p *poller) Close(uintptr) {}

func (p *poller) direction(ctx uintptr, mode int) (*watch, *direction) {
	w := p.watches[ctx-1]
	if mode == 'w' {
		return w, &w.writer
	}
	return w, &w.reader
}

func (w *watch) check(d *direction) int {
	switch {
	case w.closing:
		return pollClosing
	case d.deadline != 0 && d.deadline <= hooks.Mono:
		return pollTimeout
	}
	return pollOK
}

// Reset precedes each operation.
func (p *poller) Reset(ctx uintptr, mode int) int {
	p.s.spend(&p.burst)
	w, d := p.direction(ctx, mode)
	d.seen = d.condition.signals
	return w.check(d)
}

func (p *poller) Wait(ctx uintptr, mode int) int {
	p.s.schedule.vain.count = 0
	w, d := p.direction(ctx, mode)
	for w.check(d) == pollOK && d.seen == d.condition.signals {
		p.s.await(w.readiness, d.condition, &d.waiter, d.deadline)
	}
	d.seen = d.condition.signals
	return w.check(d)
}

// SetDeadline takes the time that is left: 0 is no deadline, and negative one that has passed.
func (p *poller) SetDeadline(ctx uintptr, left int64, mode int) {
	deadline := int64(0)
	if left != 0 {
		deadline = max(1, hooks.Mono+min(left, 1<<62))
	}
	w := p.watches[ctx-1]
	if mode != 'w' {
		w.reader.setDeadline(deadline)
	}
	if mode != 'r' {
		w.writer.setDeadline(deadline)
	}
}

func (d *direction) setDeadline(deadline int64) {
	if deadline != d.deadline {
		d.deadline = deadline
		d.waiter.wake()
	}
}

func (p *poller) Unblock(ctx uintptr) {
	w := p.watches[ctx-1]
	w.closing = true
	w.reader.waiter.wake()
	w.writer.waiter.wake()
}
