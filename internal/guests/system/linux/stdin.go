//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
)

// stdin is standard input, if the simulator feeds it. It never ends.
type stdin struct {
	readiness
	s      *system
	buffer byteQueue
}

// inputEvent adds to standard input. The first event, which comes before the program starts, connects it.
func (s *system) inputEvent(m *wire.Message) {
	if s.stdin == nil {
		s.stdin = &stdin{s: s}
		s.description(0).resource = s.stdin
	}
	s.stdin.buffer.push(m.Data)
	s.stdin.readable.signal()
}

func (in *stdin) read(d *description, b []byte) (int, errno) {
	return in.s.blocker(d).retry(&in.readable, func() (int, errno) {
		if in.buffer.len() == 0 && len(b) > 0 {
			return 0, syscall.EAGAIN
		}
		n := copy(b, in.buffer.bytes())
		in.buffer.discard(n)
		return n, 0
	})
}

func (*stdin) write(*description, []byte) (int, errno) { return 0, syscall.EBADF }

func (*stdin) stat(st *syscall.Stat_t) { *st = syscall.Stat_t{Mode: syscall.S_IFIFO | 0o600, Nlink: 1} }

func (*stdin) close(*description) {}
