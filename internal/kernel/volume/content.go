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

// remnant is clip, but copies a small part so that it does not hold on to the memory of a large extent.
func (e extent) remnant(from, to int64) extent {
	part := e.clip(from, to)
	if len(part.data) <= block && len(e.data) > block {
		part.data = slices.Clone(part.data)
	}
	return part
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
		parts = append(parts, c.extents[i].remnant(0, from))
	}
	if len(data) > 0 {
		parts = append(parts, extent{from, data})
	}
	if i < j && c.extents[j-1].end() > to {
		parts = append(parts, c.extents[j-1].remnant(to, MaxSize))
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

func (c *content) at(off int64) byte {
	if i := c.after(off); i < len(c.extents) && c.extents[i].off <= off {
		return c.extents[i].data[off-c.extents[i].off]
	}
	return 0
}

// read copies a range, with zeros for holes and beyond the end.
func (c *content) read(from, to int64) []byte {
	b := make([]byte, to-from)
	for i := c.after(from); i < len(c.extents) && c.extents[i].off < to; i++ {
		e := c.extents[i].clip(from, to)
		copy(b[e.off-from:], e.data)
	}
	return b
}

// flatten copies the content up to the last stored byte below limit.
func (c *content) flatten(limit int64) []byte {
	n := sort.Search(len(c.extents), func(i int) bool { return c.extents[i].off >= limit })
	if n == 0 {
		return []byte{}
	}
	return c.read(0, min(limit, c.extents[n-1].end()))
}
