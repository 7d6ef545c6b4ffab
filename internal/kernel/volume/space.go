package volume

import (
	"slices"
	"sort"
)

// block is the unit in which space is allocated.
const block = 4096

func blockStart(off int64) int64 { return off / block * block }
func blockEnd(off int64) int64   { return blockStart(off + block - 1) }

// unwritten returns the first offset in [from, to) whose block holds no stored byte, or to.
func (c *content) unwritten(from, to int64) int64 {
	for from < to {
		i := c.after(blockStart(from))
		if i == len(c.extents) || blockStart(c.extents[i].off) > from {
			return from
		}
		from = blockEnd(c.extents[i].end())
	}
	return to
}

// written is the size of the blocks that overlap [from, to) and hold stored bytes.
func (c *content) written(from, to int64) (size int64) {
	for from, to = blockStart(from), blockEnd(to); from < to; {
		i := c.after(from)
		if i == len(c.extents) || c.extents[i].off >= to {
			break
		}
		end := min(blockEnd(c.extents[i].end()), to)
		size, from = size+end-max(blockStart(c.extents[i].off), from), end
	}
	return size
}

// spans are ranges of a file, in order, that neither overlap nor touch.
type spans []span

type span struct{ from, to int64 }

func (s spans) after(off int64) int {
	return sort.Search(len(s), func(i int) bool { return s[i].to >= off })
}

func (s *spans) add(from, to int64) {
	i := s.after(from)
	j := i
	for ; j < len(*s) && (*s)[j].from <= to; j++ {
		from, to = min(from, (*s)[j].from), max(to, (*s)[j].to)
	}
	*s = slices.Replace(*s, i, j, span{from, to})
}

func (s *spans) remove(from, to int64) {
	if from >= to {
		return
	}
	s.add(from, to)
	i := s.after(from)
	around := []span{{(*s)[i].from, from}, {to, (*s)[i].to}}
	*s = slices.Replace(*s, i, i+1, slices.DeleteFunc(around, func(x span) bool { return x.from == x.to })...)
}

// until returns the first offset from off on that lies in no span.
func (s spans) until(off int64) int64 {
	if i := s.after(off); i < len(s) && s[i].from <= off {
		return s[i].to
	}
	return off
}

// unallocated returns the first offset in [from, to) whose block is neither written nor reserved, or to.
func (n *inode) unallocated(from, to int64) int64 {
	for {
		next := min(n.reserved.until(n.sides[visible].unwritten(from, to)), to)
		if next == from {
			return from
		}
		from = next
	}
}

// Fits reports whether a change needs no new space: neither a name nor a block. Otherwise, for a write, n is how many
// of its first bytes need none.
func (c *Change) Fits() (n int, fits bool) {
	switch c.Kind {
	case Write:
		n = int(c.file.unallocated(c.Off, c.extent().end()) - c.Off)
		return n, n == len(c.Data)
	case Truncate, Allocate:
		return 0, c.file.unallocated(c.Off-c.Reserve, c.Off) == c.Off
	}
	return 0, c.Kind != Create && c.Kind != Link
}

// allocate does to the space of a file what a change does, before it is applied.
func (c *Change) allocate() {
	n, f := c.file, &c.file.sides[visible]
	switch c.Kind {
	case Write:
		end := c.extent().end()
		c.oldSize, c.allocates = f.size, end > f.size || f.unwritten(c.Off, end) < end
	case Punch:
		n.reserved.remove(blockEnd(c.Off), blockStart(c.Off+c.Len))
	case Truncate:
		if c.Off <= f.size {
			n.reserved.remove(blockEnd(c.Off), MaxSize)
		}
	}
	if c.Reserve > 0 {
		n.reserved.add(blockStart(c.Off-c.Reserve), blockEnd(c.Off))
		n.allocated = true
	}
}

// changeVisible keeps count of the written blocks while f changes a range of a file.
func (v *Volume) changeVisible(n *inode, from, to int64, f func()) {
	v.written -= n.sides[visible].written(from, to)
	f()
	v.written += n.sides[visible].written(from, to)
}

// affected is the range of its file whose bytes a change replaces.
func (c *Change) affected() (from, to int64) {
	switch c.Kind {
	case Write:
		return c.Off, c.extent().end()
	case Punch:
		return c.Off, c.Off + c.Len
	case Truncate:
		return c.Off, MaxSize
	}
	return 0, 0
}

// Stored is about how much memory the files take: their written blocks, and a little for each.
func (v *Volume) Stored() int64 {
	const perInode = 1024
	return v.written + perInode*int64(len(v.inodes))
}

// Largest returns the path of the file with the most written blocks, and their size.
func (v *Volume) Largest() (path string, size int64) {
	v.walk(visible, func(_ *inode, _ string, n *inode) {
		if written := n.sides[visible].written(0, MaxSize); written > size {
			path, size = v.pathOf(n), written
		}
	})
	return path, size
}

// weight is about how much memory the journal holds on to for a change.
func (c *Change) weight() int64 {
	const perChange = 256
	return perChange + int64(len(c.Data)) + c.removed
}

// writeBack makes the oldest changes durable while the journal exceeds its limit, as Linux does when
// too many pages are dirty. What a failed sync has covered stays lost.
func (v *Volume) writeBack() {
	if v.maxUnsynced > 0 {
		v.writeBackTo(v.maxUnsynced)
	}
}

// WriteBackAll makes all changes durable at once.
func (v *Volume) WriteBackAll() { v.writeBackTo(0) }

func (v *Volume) writeBackTo(limit int64) {
	for v.unsynced > limit {
		c := v.journal[0]
		if v.journal[0], v.journal = nil, v.journal[1:]; c.sync != never {
			v.save(c)
		}
		v.unsynced -= c.weight()
	}
}
