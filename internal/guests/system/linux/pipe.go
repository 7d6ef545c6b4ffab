//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// A byteQueue is the buffer of a pipe or a stream.
type byteQueue struct {
	data []byte
	head int
}

func (q *byteQueue) bytes() []byte { return q.data[q.head:] }
func (q *byteQueue) len() int      { return len(q.data) - q.head }

func (q *byteQueue) push(b []byte) {
	if q.head >= q.len() {
		q.data, q.head = q.data[:copy(q.data, q.bytes())], 0
	}
	q.data = append(q.data, b...)
}

func (q *byteQueue) discard(n int) { q.head += n }

// The capacity of a pipe, and the largest write that is atomic.
const pipeSize, pipeAtom = 64 << 10, 4096

// A pipeEnd is the reading or the writing end of a pipe.
type pipeEnd struct {
	readiness
	s      *system
	buffer *byteQueue
	other  *pipeEnd
	closed bool
}

func (s *system) pipe2(c *call) (int, errno) {
	pipefd, flags := (*[2]int32)(c.pointer(0)), c.int(1)
	if flags&^(syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0 {
		return s.refuse("a pipe in packet mode", syscall.EINVAL)
	}
	r := &pipeEnd{readiness: readiness{private: true}, s: s, buffer: new(byteQueue)}
	r.other = &pipeEnd{readiness: readiness{private: true}, s: s, buffer: r.buffer, other: r}
	flags &= syscall.O_NONBLOCK
	modes := [2]int{flags | syscall.O_RDONLY, flags | syscall.O_WRONLY}
	return 0, s.installPair(pipefd, [2]resource{r, r.other}, modes)
}

// installPair opens both ends or neither.
func (s *system) installPair(fds *[2]int32, ends [2]resource, flags [2]int) errno {
	first, e := s.install(ends[0], flags[0])
	if e != 0 {
		return e
	}
	second, e := s.install(ends[1], flags[1])
	if e != 0 {
		s.closeDescriptor(first)
		return e
	}
	*fds = [2]int32{int32(first), int32(second)}
	return 0
}

func (p *pipeEnd) read(d *description, b []byte) (int, errno) {
	if d.flags&syscall.O_ACCMODE != syscall.O_RDONLY {
		return 0, syscall.EBADF
	}
	return p.s.blocker(d).retry(&p.readable, func() (int, errno) {
		return p.buffer.readPipe(b, p.other.closed, &p.other.writable)
	})
}

// readPipe is one attempt to read from a pipe, whose writers may be gone.
func (q *byteQueue) readPipe(b []byte, gone bool, writable *condition) (int, errno) {
	if q.len() == 0 && len(b) > 0 && !gone {
		return 0, syscall.EAGAIN
	}
	n := copy(b, q.bytes())
	q.discard(n)
	writable.signal()
	return n, 0
}

func (p *pipeEnd) write(d *description, b []byte) (int, errno) {
	if d.flags&syscall.O_ACCMODE != syscall.O_WRONLY {
		return 0, syscall.EBADF
	}
	return p.s.blocker(d).all(&p.writable, b, func(rest []byte) (int, errno) {
		return p.buffer.writePipe(rest, len(b), p.other.closed, &p.other.readable)
	})
}

// writePipe is one attempt to write the rest of total bytes to a pipe, whose readers may be gone.
func (q *byteQueue) writePipe(rest []byte, total int, gone bool, readable *condition) (int, errno) {
	n := min(len(rest), pipeSize-q.len())
	switch {
	case total == 0:
		return 0, 0
	case gone:
		return 0, syscall.EPIPE
	case n == 0 || n < total && total <= pipeAtom: // a write of up to PIPE_BUF bytes is never split; see pipe(7)
		return 0, syscall.EAGAIN
	}
	q.push(rest[:n])
	readable.signal()
	return n, 0
}

func (p *pipeEnd) stat(st *syscall.Stat_t) {
	*st = syscall.Stat_t{Mode: syscall.S_IFIFO | 0o600, Nlink: 1}
}

func (p *pipeEnd) close(*description) {
	p.closed = true
	p.other.signal()
}
