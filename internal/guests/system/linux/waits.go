//go:build linux && (amd64 || arm64)

package linux

import (
	"runtime"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// Nothing in this file may make a map or range over one: that would draw from the stream that orders the program's maps.

// waits answers wire.Waits. It adds to some messages.
func (s *system) waits(question, out []byte) *wire.Message {
	var m wire.Message
	for rest, ok := wire.Next(question, &m); ok; rest, ok = wire.Next(rest, &m) {
		if t := s.net.remote[m.ID]; t != nil && !t.closed {
			out = t.appendWaits(out)
		}
	}
	for _, w := range &s.locks.waits {
		for ; w != nil; w = w.next {
			out = wire.Append(out, s.locks.describe(w))
		}
	}
	return &wire.Message{Kind: wire.Waits, Data: out[:min(len(out), wire.MaxData)]}
}

func (t *stream) appendWaits(out []byte) []byte {
	m := wire.Message{Kind: wire.OfSocket, ID: t.id, N: int64(t.in.len()), Time: int64(t.lastReader)}
	if t.queued {
		m.Errno = 1
	}
	out = wire.Append(out, &m)
	add := func(kind wire.Kind, waiters []*waiter) {
		for _, w := range waiters {
			out = wire.Append(out, &wire.Message{Kind: kind, ID: int64(w.id), N: t.id, Time: w.deadline})
		}
	}
	for _, p := range t.readable.epolls {
		for _, in := range p.interests {
			if in.readiness == &t.readiness && in.event.Events&pollIn != 0 {
				add(wire.Reads, p.readable.waiters)
			}
		}
	}
	add(wire.Reads, t.readable.waiters)
	if t.room() == 0 { // poll waits in both directions
		add(wire.Writes, t.writable.waiters)
	}
	return out
}

// describe names the holder of the lock that a goroutine waits for, or the latest of its readers.
func (l *locks) describe(w *lockUse) *wire.Message {
	m := &wire.Message{Kind: wire.Locks, ID: int64(w.goroutine), Time: w.since}
	for h := *l.holders(w.lock); h != nil; h = h.next {
		if h.lock == w.lock && h.shared == (w.why == hooks.Drain) {
			f := callerAt(h.pc)
			m.N, m.Name, m.Data = int64(h.goroutine), f.Function, []byte(f.File+":"+itoa(f.Line))
			break
		}
	}
	return m
}

// callerAt is the frame of a return address, or of the program's function into which that is inlined.
func callerAt(pc uintptr) runtime.Frame {
	frames := runtime.CallersFrames([]uintptr{pc, 0})
	first, more := nextFrame(frames)
	for f := first; ; f, more = nextFrame(frames) {
		if wire.OfProgram(f.Function, f.File) {
			return f
		}
		if !more {
			return first
		}
	}
}
