//go:build linux && amd64

package linux

import "syscall"

// A fifo is a named pipe while it is open.
type fifo struct {
	readiness
	node                  *inode
	buffer                byteQueue
	readers, writers      int
	everRead, everWritten int // count the openings
}

// A fifoEnd is one opening.
type fifoEnd struct {
	*fifo
	k             *Kernel
	reads, writes int // 1 if it does
	writersBefore int // that had come and gone when it was opened
}

func (k *Kernel) mknodat(c *call, refuse handler) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	mode := uint32(c.int(2))
	if mode&syscall.S_IFMT != syscall.S_IFIFO {
		return refuse(c)
	}
	l, e := k.s.vacant(dirfd, pathname, false)
	if e == 0 {
		_, e = k.s.create(&l, syscall.S_IFIFO|mode&0o777&^k.s.umask, "")
	}
	return 0, e
}

// openFIFO waits for the other side; see fifo(7).
func (k *Kernel) openFIFO(n *inode, flags int) (int, errno) {
	f, mode := k.fifos[n], flags&syscall.O_ACCMODE
	if f == nil {
		f = &fifo{readiness: readiness{private: true}, node: n}
	}
	if mode == syscall.O_WRONLY && flags&syscall.O_NONBLOCK != 0 && f.readers == 0 {
		return 0, syscall.ENXIO
	}
	end := &fifoEnd{
		fifo:          f,
		k:             k,
		reads:         int(when(mode != syscall.O_WRONLY, 1)),
		writes:        int(when(mode != syscall.O_RDONLY, 1)),
		writersBefore: f.everWritten - f.writers,
	}
	readersBefore := f.everRead - f.readers
	k.fifos[n] = f
	f.readers += end.reads
	f.everRead += end.reads
	f.writers += end.writes
	f.everWritten += end.writes
	f.signal()
	d := &description{resource: end, flags: flags, refs: 1}
	defer d.drop()
	return k.s.blocker(d).retry(&f.readable, func() (int, errno) {
		if flags&syscall.O_NONBLOCK == 0 && (f.everRead == readersBefore || f.everWritten == end.writersBefore) {
			return 0, syscall.EAGAIN
		}
		return k.s.duplicate(d, 0)
	})
}

func (f *fifoEnd) read(d *description, b []byte) (int, errno) {
	if f.reads == 0 {
		return 0, syscall.EBADF
	}
	return f.k.s.blocker(d).retry(&f.readable, func() (int, errno) {
		return f.buffer.readPipe(b, f.writers == 0, &f.writable)
	})
}

func (f *fifoEnd) write(d *description, b []byte) (int, errno) {
	if f.writes == 0 {
		return 0, syscall.EBADF
	}
	return f.k.s.blocker(d).all(&f.writable, b, func(rest []byte) (int, errno) {
		return f.buffer.writePipe(rest, len(b), f.readers == 0, &f.readable)
	})
}

func (f *fifoEnd) events() uint16 {
	reading := when(f.buffer.len() > 0, pollIn) | when(f.writers == 0 && f.everWritten > f.writersBefore, pollHup)
	writing := when(pipeSize-f.buffer.len() >= pipeAtom, pollOut) | when(f.readers == 0, pollErr)
	return when(f.reads > 0, reading) | when(f.writes > 0, writing)
}

func (f *fifoEnd) stat(st *syscall.Stat_t) { f.node.stat(st) }

func (f *fifoEnd) close(*description) {
	f.readers -= f.reads
	f.writers -= f.writes
	if f.readers+f.writers == 0 {
		delete(f.k.fifos, f.node)
	}
	f.signal()
}
