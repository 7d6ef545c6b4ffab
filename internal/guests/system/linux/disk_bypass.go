//go:build linux && (amd64 || arm64)

package linux

import "distsim/internal/guests/system/wire"

// mayDiffer reports whether the disk may lack some clean pages of a file. Only then does it matter that a read
// bypasses the cache.
func (s *system) mayDiffer(n *inode) bool {
	return s.faults&wire.DiskDiffers != 0 && n.isRegular() && !n.isVolatile()
}

// readDirect puts what the disk has in place of bytes that were read from the cache at an offset.
func (s *system) readDirect(n *inode, b []byte, off int) {
	end := off + len(b)
	take := func(at int, page []byte) {
		if from := max(at, off); from-at < len(page) {
			copy(b[from-off:], page[from-at:])
		}
	}
	for next := off - off%filePage; next < end; {
		next = s.askContent(wire.NewBypass(n.number, int64(next), int64(end-next)), take)
		if next == 0 {
			return
		}
	}
}

// fadvise evicts the whole pages of a range for POSIX_FADV_DONTNEED, unless the file is mapped.
func (f *openFile) fadvise(c *call) (int, errno) {
	const dontNeed = 4
	off, length, advice := c.int(1), c.int(2), c.int32(3)
	s, n := f.s, f.node
	if advice != dontNeed || off < 0 || length < 0 || len(n.mappings) > 0 || !s.mayDiffer(n) {
		return 0, 0
	}
	end := n.size
	if length > 0 && length < n.size-off {
		end = (off + length) / filePage * filePage
	}
	s.fetch(n)
	for off < end {
		m := wire.NewBypass(n.number, int64(off), int64(end-off))
		m.SetEvicts()
		off = s.askContent(m, n.store)
		if off == 0 {
			break
		}
	}
	return 0, 0
}
