package volume

import (
	"bytes"
	"iter"
	"math"
	"slices"
)

// After a failed sync, Linux marks the pages clean. When it evicts one, reads return what the disk has.

// The instants of an eviction that are no time.
const (
	NextMount = math.MaxInt64 - 1
	NotEver   = math.MaxInt64
)

// A page is one block of a file.
type page struct {
	file *inode
	off  int64
}

type eviction struct {
	page
	due int64
}

// EvictLater says when the pages that a failing sync covers are evicted, and reports whether any is. due returns
// that instant for the page at an offset. Call it before Lose.
func (s *Sync) EvictLater(due func(off int64) int64) bool {
	seen := map[int64]bool{}
	for _, c := range s.own {
		for off := blockStart(c.Off); c.Kind == Write && s.target != nil && off < c.extent().end(); off += block {
			if at := due(off); at != NotEver && !seen[off] {
				seen[off], s.v.evictions = true, append(s.v.evictions, eviction{page{c.file, off}, at})
			}
		}
	}
	return len(seen) > 0
}

// Evict puts the durable bytes in place of the pages that are due, unless they are dirty again. The pages of files
// that inUse names wait for the next Mount.
func (v *Volume) Evict(now int64, inUse func(file int64) bool) {
	due := func(e eviction) bool { return e.due <= now && !inUse(e.file.number) }
	if !slices.ContainsFunc(v.evictions, due) {
		return
	}
	dirty := v.dirtyRanges()
	v.evictions = slices.DeleteFunc(v.evictions, func(e eviction) bool {
		if !due(e) {
			return false
		}
		f, end := &e.file.sides[visible], e.off+block
		if dirty[e.file].until(e.off) == e.off && e.off < f.size && v.inodes[e.file.number] != nil {
			old := e.file.sides[durable].read(e.off, min(end, f.size))
			v.changeVisible(e.file, e.off, end, func() { f.write(extent{e.off, old}) })
			v.stale = append(v.stale, stale{e.file, span{e.off, end}})
		}
		return true
	})
}

// dirtyRanges lists the blocks that changes have touched which a sync can still save.
func (v *Volume) dirtyRanges() map[*inode]spans {
	dirty := map[*inode]spans{}
	for _, c := range v.journal {
		if from, to := c.affected(); from < to && c.sync != never {
			s := dirty[c.file]
			s.add(blockStart(from), blockEnd(to))
			dirty[c.file] = s
		}
	}
	return dirty
}

// stale is a range of a file that has changed behind the program's back.
type stale struct {
	file *inode
	span
}

// Changed passes on the visible bytes that FlipBit and Evict have touched since the last call.
func (v *Volume) Changed(data func(file, off int64, b []byte)) {
	for _, r := range v.stale {
		if f := &r.file.sides[visible]; r.from < f.size && v.inodes[r.file.number] != nil {
			data(r.file.number, r.from, f.read(r.from, min(r.to, f.size)))
		}
	}
	v.stale = nil
}

// MayDiffer reports whether a sync has left clean pages that the disk lacks, since the last power loss.
func (v *Volume) MayDiffer() bool { return v.differs }

// Bypass yields what the disk has in place of the clean pages of a file that differ from it, by offset. It takes
// the pages that begin within a range. With evict, each replaces its page once the caller has taken it.
func (v *Volume) Bypass(file, from, to int64, evict bool) iter.Seq2[int64, []byte] {
	return func(yield func(int64, []byte) bool) {
		n := v.inodes[file]
		if n == nil || !n.is(Regular) || from < 0 || from > MaxSize {
			return
		}
		f, dirty := &n.sides[visible], v.dirtyRanges()[n]
		for off := f.nextWritten(blockEnd(from)); off < min(to, f.size); off = f.nextWritten(off + block) {
			end := min(off+block, f.size)
			old := n.sides[durable].read(off, end)
			if dirty.until(off) != off || bytes.Equal(old, f.read(off, end)) {
				continue
			}
			if !yield(off, old) {
				return
			}
			if evict {
				f.write(extent{off, old})
			}
		}
	}
}

// nextWritten returns the first block from the one at off on that holds stored bytes, or MaxSize.
func (c *content) nextWritten(off int64) int64 {
	if i := c.after(off); i < len(c.extents) {
		return max(off, blockStart(c.extents[i].off))
	}
	return MaxSize
}
