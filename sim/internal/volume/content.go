package volume

import (
	"slices"
	"sort"
)

// An extent is a run of stored bytes. They never change, so the journal and both sides of a file share them.
type extent struct {
	off  int64
	data []byte
}

func (e extent) end() int64 { return e.off + int64(len(e.data)) }

// clip returns the part of an extent within [from, to), which must overlap it.
func (e extent) clip(from, to int64) extent {
	from, to = max(from, e.off), min(to, e.end())
	return extent{from, e.data[from-e.off : to-e.off]}
}

// content is the bytes of a file. What no extent covers is a hole, and reads as zeros.
type content struct {
	size    int64
	extents []extent // in order, disjoint and not empty
}

// after returns the index of the first extent that ends after off.
func (c *content) after(off int64) int {
	return sort.Search(len(c.extents), func(i int) bool { return c.extents[i].end() > off })
}

// replace puts data, or a hole if there is none, in place of [from, to).
func (c *content) replace(from, to int64, data []byte) {
	if from >= to {
		return
	}
	i := c.after(from)
	j := i
	for j < len(c.extents) && c.extents[j].off < to {
		j++
	}
	parts := make([]extent, 0, 3)
	if i < j && c.extents[i].off < from {
		parts = append(parts, c.extents[i].clip(0, from))
	}
	if len(data) > 0 {
		parts = append(parts, extent{from, data})
	}
	if i < j && c.extents[j-1].end() > to {
		parts = append(parts, c.extents[j-1].clip(to, MaxSize))
	}
	c.extents = slices.Replace(c.extents, i, j, parts...)
}

func (c *content) write(e extent) {
	c.replace(e.off, e.end(), e.data)
	c.size = max(c.size, e.end())
}

func (c *content) resize(size int64) {
	c.replace(size, c.size, nil)
	c.size = size
}

// block is the unit in which space is allocated.
const block = 4096

// unwritten returns the first offset in [from, to) whose block holds no stored byte, or to.
func (c *content) unwritten(from, to int64) int64 {
	for i := c.after(from / block * block); from < to && i < len(c.extents) && c.extents[i].off/block <= from/block; i++ {
		from = max(from, (c.extents[i].end()+block-1)/block*block)
	}
	return min(from, to)
}

func (c *content) at(off int64) byte {
	if i := c.after(off); i < len(c.extents) && c.extents[i].off <= off {
		return c.extents[i].data[off-c.extents[i].off]
	}
	return 0
}

// flatten copies the content up to the last stored byte below limit.
func (c *content) flatten(limit int64) []byte {
	n := sort.Search(len(c.extents), func(i int) bool { return c.extents[i].off >= limit })
	if n == 0 {
		return []byte{}
	}
	b := make([]byte, min(limit, c.extents[n-1].end()))
	for _, e := range c.extents[:n] {
		copy(b[e.off:], e.data)
	}
	return b
}
