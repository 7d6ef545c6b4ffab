//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// The events of poll(2), which epoll has too. pollIn and pollOut include POLLRDNORM and POLLWRNORM.
const (
	pollIn      = 0x1 | 0x40
	pollUrgent  = 0x2
	pollOut     = 0x4 | 0x100
	pollErr     = 0x8
	pollHup     = 0x10
	pollInvalid = 0x20
	pollReadHup = 0x2000
)

// eventsOf returns what a description, which may be nil, is ready for. Files and devices always are.
func eventsOf(d *description) uint16 {
	if d == nil || d.flags&openPath != 0 {
		return pollInvalid
	}
	switch r := d.resource.(type) {
	case interface{ events() uint16 }:
		return r.events()
	case *udpSocket:
		return pollOut | when(len(r.queue) > 0, pollIn) |
			shutEvents(r.readShut, r.writeShut) | when(r.pending != 0, pollErr)
	case *netlinkSocket:
		return pollOut | when(len(r.replies) > 0, pollIn)
	case *unixSender:
		return pollOut
	case *stdin:
		return when(r.buffer.len() > 0, pollIn)
	case *pipeEnd:
		if d.flags&syscall.O_ACCMODE == syscall.O_RDONLY {
			return when(r.buffer.len() > 0, pollIn) | when(r.other.closed, pollHup)
		}
		return when(pipeSize-r.buffer.len() >= pipeAtom, pollOut) | when(r.other.closed, pollErr)
	case *eventCounter:
		return when(r.count > 0, pollIn) | when(r.count < maxEventCount, pollOut)
	case *epoll:
		return when(r.hasEvents(), pollIn)
	}
	return pollIn | pollOut
}

func when(holds bool, events uint16) uint16 {
	if holds {
		return events
	}
	return 0
}

// shutEvents are those of a socket whose directions may have ended.
func shutEvents(read, write bool) uint16 {
	return when(read, pollIn|pollReadHup) | when(read && write, pollHup)
}

func (t *stream) events() uint16 {
	events := when(t.pending != 0, pollErr)
	switch t.state {
	case streamIdle:
		return events | pollOut | pollHup
	case streamListening:
		return when(len(t.queue) > 0, pollIn)
	case streamBroken:
		return events | pollOut | shutEvents(true, true)
	case streamOpen:
		writeShut := t.writeShut || !t.isTCP() && (t.twin.closed || t.twin.readShut)
		events |= when(t.in.len() > 0, pollIn) | when(t.room() > 0 || writeShut, pollOut)
		events |= shutEvents(t.eof || t.readShut, writeShut)
	}
	return events
}
