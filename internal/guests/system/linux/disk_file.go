//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

func (s *system) initFiles() {
	s.calls[syscall.SYS_OPENAT] = s.openat
	s.onPosition(syscall.SYS_PREAD64, plainAt, readAt)
	s.onPosition(syscall.SYS_PWRITE64, plainAt, writeAt)
	s.onPosition(syscall.SYS_PREADV, vectoredAt, readAt)
	s.onPosition(syscall.SYS_PWRITEV, vectoredAt, writeAt)
	s.onDescriptor(syscall.SYS_LSEEK, lseek)
	s.onFile(syscall.SYS_FALLOCATE, syscall.ENODEV, (*openFile).fallocate)
	s.onPath(syscall.SYS_TRUNCATE, func(n *inode, c *call) (int, errno) { return 0, s.truncate(n, c.int(1)) })
	s.onFile(syscall.SYS_FTRUNCATE, syscall.EINVAL, func(f *openFile, c *call) (int, errno) {
		if !f.writable() {
			return 0, syscall.EINVAL
		}
		return 0, s.truncate(f.node, c.int(1))
	})
	s.onFile(syscall.SYS_FADVISE64, syscall.ESPIPE, (*openFile).fadvise)
	s.onFile(syscall.SYS_READAHEAD, syscall.ESPIPE, func(*openFile, *call) (int, errno) { return 0, 0 })
}

// A transferAt reads or writes at an offset.
type transferAt func(d *description, b []byte, off int) (int, errno)

// seekable reports whether a description is a file, or a device other than the two logs.
func seekable(d *description) bool {
	if _, ok := d.resource.(*openFile); ok {
		return true
	}
	v, ok := d.resource.(device)
	return ok && v.kind != devStdout && v.kind != devStderr
}

// onPosition registers a call whose fourth argument is an offset.
func (s *system) onPosition(trap int, h func(*description, *call, transferAt) (int, errno), t transferAt) {
	s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
		switch offset := c.int(3); {
		case offset < 0:
			return 0, syscall.EINVAL
		case !seekable(d):
			return 0, syscall.ESPIPE
		}
		return h(d, c, t)
	})
}

func plainAt(d *description, c *call, t transferAt) (int, errno) {
	buf, offset := c.bytes(1), c.int(3)
	return t(d, buf, offset)
}

func vectoredAt(d *description, c *call, t transferAt) (int, errno) {
	off := c.int(3)
	return vectored(d, c, func(d *description, b []byte) (int, errno) {
		n, e := t(d, b, off)
		off += n
		return n, e
	})
}

func (f *openFile) read(d *description, b []byte) (int, errno) {
	n, e := readAt(d, b, f.offset)
	f.offset += n
	return n, e
}

func readAt(d *description, b []byte, off int) (int, errno) {
	f, ok := d.resource.(*openFile)
	if !ok {
		return d.read(d, b)
	}
	f.s.noteUse(f.node, wire.SoughtContent)
	switch {
	case !f.readable():
		return 0, syscall.EBADF
	case f.node.isDir():
		return 0, syscall.EISDIR
	case off >= f.node.size || len(b) == 0:
		return 0, 0
	case f.misaligned(d, off|len(b)):
		return 0, syscall.EINVAL
	}
	if e := f.s.readError(f.node); e != 0 {
		return 0, e
	}
	n := f.s.readFile(f.node, b, off)
	f.node.notify(syscall.IN_ACCESS)
	if d.flags&syscall.O_DIRECT != 0 && f.s.mayDiffer(f.node) {
		f.s.readDirect(f.node, b[:n], off)
	}
	return n, 0
}

// misaligned reports whether O_DIRECT refuses an offset, a length or an address. tmpfs takes any.
func (f *openFile) misaligned(d *description, n int) bool {
	const sector = 512
	return d.flags&syscall.O_DIRECT != 0 && n%sector != 0 && !f.node.isVolatile() && f.s.rules.Has(semantics.DirectAlignment)
}

// readFile reads from an offset within a file, whatever the faults.
func (s *system) readFile(n *inode, b []byte, off int) int {
	b = b[:min(len(b), n.size-off)]
	if n.provider != nil {
		n.provider.readAt(b, off)
		return len(b)
	}
	s.fetch(n)
	s.writeBack(n, off, off+len(b))
	n.pages.read(off, b)
	return len(b)
}

// write moves the offset before it waits for a sync, while other goroutines run.
func (f *openFile) write(d *description, b []byte) (int, errno) {
	n, end, e := f.put(d, b, f.offset)
	if n > 0 {
		f.offset = end
	}
	return f.settle(n, e)
}

func writeAt(d *description, b []byte, off int) (int, errno) {
	f, ok := d.resource.(*openFile)
	if !ok {
		return d.write(d, b)
	}
	n, _, e := f.put(d, b, off)
	return f.settle(n, e)
}

// put writes to the page cache, and returns where it has stopped. Like Linux, it appends under O_APPEND
// whatever the offset.
func (f *openFile) put(d *description, b []byte, off int) (n, end int, e errno) {
	if d.flags&syscall.O_APPEND != 0 {
		off = f.node.size
	}
	switch {
	case !f.writable():
		return 0, 0, syscall.EBADF
	case f.node.sink != nil:
		n, e = f.node.sink.write(d, b)
		return n, off + n, e
	case len(b) > 0 && (off > maxFileSize-len(b) || off >= f.s.sizeLimit):
		return 0, 0, syscall.EFBIG
	case len(b) > 0 && f.misaligned(d, off|len(b)):
		return 0, 0, syscall.EINVAL
	}
	b = b[:min(len(b), max(f.s.sizeLimit-off, 0))]
	f.s.fetch(f.node)
	for n < len(b) && e == 0 {
		part := b[n:min(len(b), n+wire.MaxData)]
		if e = f.s.request(&wire.Message{Kind: wire.Write, ID: f.node.number, N: int64(off + n), Data: part}); e != 0 {
			part = part[:e>>wire.WrittenShift] // what did fit
			e &= 1<<wire.WrittenShift - 1
		}
		if len(part) > 0 {
			f.node.store(off+n, part)
			f.node.modified()
			f.node.notify(syscall.IN_MODIFY)
			n += len(part)
		}
	}
	return n, off + n, e
}

// settle ends a write of n bytes. One that has got anywhere is short, not failed.
func (f *openFile) settle(n int, e errno) (int, errno) {
	switch {
	case n == 0:
		return 0, e
	case f.flags&syscall.O_SYNC == syscall.O_SYNC: // it includes the bit of O_DSYNC
		return n, f.s.sync(f.node, wire.WithMetadata)
	case f.flags&syscall.O_DSYNC != 0:
		return n, f.s.sync(f.node, wire.DataOnly)
	}
	return n, 0
}

// store changes a file's pages and its mappings.
func (n *inode) store(off int, b []byte) {
	n.pages.write(off, b)
	n.size = max(n.size, off+len(b))
	for _, m := range n.mappings {
		m.put(off, b)
	}
}

// erase zeroes a range of a file's pages and of its mappings.
func (n *inode) erase(from, to int) {
	for _, m := range n.mappings {
		n.pages.each(from, to, func(off int, b []byte) { m.put(off, zeroPage[:len(b)]) })
	}
	n.pages.punch(from, to)
}

func lseek(d *description, c *call) (int, errno) {
	offset, whence := c.int(1), c.int32(2)
	f, ok := d.resource.(*openFile)
	switch {
	case !seekable(d):
		return 0, syscall.ESPIPE
	case !ok:
		return 0, 0
	case f.flags&openPath != 0:
		return 0, syscall.EBADF
	}
	off, e := f.seek(offset, whence)
	if e == 0 && (off < 0 || off > maxFileSize) {
		e = syscall.EINVAL
	}
	if e != 0 {
		return 0, e
	}
	if off != f.offset {
		f.offset, f.listed = off, ""
	}
	return off, 0
}

func (f *openFile) seek(off, whence int) (int, errno) {
	const set, current, end, data, hole = 0, 1, 2, 3, 4
	switch n := f.node; whence {
	case set:
		return off, 0
	case current:
		return f.offset + off, 0
	case end:
		return n.size + off, 0
	case data, hole:
		if off < 0 || off >= n.size {
			return 0, syscall.ENXIO
		}
		if n.provider != nil { // it has no holes
			return [...]int{data: off, hole: n.size}[whence], 0
		}
		f.s.fetch(n)
		f.s.writeBack(n, off, n.size)
		if whence == hole {
			return min(n.nextHole(off), n.size), 0
		}
		off = n.nextData(off)
		if off >= n.size {
			return 0, syscall.ENXIO
		}
		return off, 0
	}
	return 0, syscall.EINVAL
}

func (s *system) truncate(n *inode, size int) errno {
	switch {
	case size >= 0 && n.isDir():
		return syscall.EISDIR
	case size < 0 || !n.isRegular():
		return syscall.EINVAL
	case n.readOnly:
		return syscall.EROFS
	case size > max(s.sizeLimit, n.size):
		return syscall.EFBIG
	case size == 0:
		n.original = nil
	}
	if e := s.copyContent(n); e != 0 {
		return e
	}
	s.copyUp(n)
	return s.resize(n, size, 0)
}

// resize also allocates the last bytes of the new size, and fails only for lack of those.
func (s *system) resize(n *inode, size, reserve int) errno {
	s.writeBack(n, size, n.size)
	if e := s.request(wire.NewTruncate(n.number, int64(size), int64(reserve))); e != 0 {
		return e
	}
	n.erase(size, maxFileSize)
	n.emptied = n.emptied || size == 0 && n.size > 0
	n.size = size
	n.modified()
	n.notify(syscall.IN_MODIFY)
	return 0
}

func (f *openFile) fallocate(c *call) (int, errno) {
	const keepSize, punchHole, zeroRange = 0x1, 0x2, 0x10
	mode := c.int32(1)
	off := c.int(2)
	length := c.int(3)
	s, n := f.s, f.node
	switch {
	case off < 0 || length <= 0:
		return 0, syscall.EINVAL
	case mode == punchHole: // it needs FALLOC_FL_KEEP_SIZE
		return 0, syscall.EOPNOTSUPP
	case mode&^keepSize != 0 && mode&^keepSize != punchHole && mode&^keepSize != zeroRange:
		return s.refuse("fallocate that shifts or unshares a range", syscall.EOPNOTSUPP)
	case !f.writable():
		return 0, syscall.EBADF
	case off > maxFileSize-length, mode&keepSize == 0 && off+length > max(s.sizeLimit, n.size):
		return 0, syscall.EFBIG
	}
	var e errno
	allocate := wire.NewAllocate(n.number, int64(off), int64(length))
	switch {
	case mode&punchHole != 0:
	case off+length <= n.size || mode&keepSize != 0:
		e = s.request(allocate)
	default:
		e = s.resize(n, off+length, length)
	}
	if e == 0 && mode&(punchHole|zeroRange) != 0 {
		s.writeBack(n, off, off+length)
		s.record(wire.NewPunch(n.number, int64(off), int64(length)))
		n.erase(off, off+length)
		n.modified()
	}
	if e == 0 && mode&zeroRange != 0 { // it keeps its space
		allocate.Errno = 0
		s.record(allocate)
	}
	return 0, e
}
