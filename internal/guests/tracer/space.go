//go:build linux && amd64 && !distsim_guest

package tracer

import (
	"fmt"
	"slices"
	"sort"
	"syscall"

	"distsim/internal/guests/system/linux"
)

// A space is the address space of a process. The tracer chooses every address, so it needs no personality(2).
type space struct {
	regions []region // in order
	heapEnd uint64   // for brk(2)
}

type region struct {
	from, to uint64
	prot     uint64 // as it was mapped; the tracer does not see mprotect
	name     string
	file     linux.File
	object   *object // that holds its pages; nil for a mounted file, and for private anonymous memory
	off      uint64  // in the file or object
	shared   bool
	readOnly bool // for good
}

const (
	stackTop, stackSize = 0x5fff_ff00_0000, 8 << 20
	mappingsTop         = 0x5fff_0000_0000
	programAt, heapAt   = 0x5555_5555_4000, 0x5556_0000_0000
	stackName           = "[stack]"
	lowestAddress       = 1 << 16
)

func roundDown(n uint64) uint64 { return n &^ (page - 1) }
func roundUp(n uint64) uint64   { return roundDown(n + page - 1) }

// usable reports whether a range lies within the addresses that a program can have.
func usable(at, size uint64) bool { return lowestAddress <= at && at <= stubAt && size <= stubAt-at }

// part cuts a region, or extends it.
func (r region) part(from, to uint64) region {
	r.off += from - r.from
	r.from, r.to = from, to
	return r
}

// after returns the index of the first region that ends after an address.
func (m *space) after(at uint64) int {
	return sort.Search(len(m.regions), func(i int) bool { return m.regions[i].to > at })
}

// overlap returns the regions that have a part of a range.
func (m *space) overlap(from, to uint64) []region {
	rest := m.regions[m.after(from):]
	return rest[:sort.Search(len(rest), func(i int) bool { return rest[i].from >= to })]
}

// at returns nil if an address is not mapped.
func (m *space) at(at uint64) *region {
	if i := m.after(at); i < len(m.regions) && m.regions[i].from <= at {
		return &m.regions[i]
	}
	return nil
}

func (m *space) isFree(at, size uint64) bool {
	return usable(at, size) && len(m.overlap(at, at+size)) == 0
}

func (m *space) isMapped(at, size uint64) bool {
	left := size
	for _, r := range m.overlap(at, at+size) {
		left -= min(r.to, at+size) - max(r.from, at)
	}
	return left == 0
}

// replace puts regions in place of a range, and reports whether an object has lost any.
func (m *space) replace(from, to uint64, with ...region) (released bool) {
	i, old := m.after(from), m.overlap(from, to)
	released = slices.ContainsFunc(old, func(r region) bool { return r.object != nil })
	if len(old) > 0 {
		if first := old[0]; first.from < from {
			with = slices.Insert(with, 0, first.part(first.from, from))
		}
		if last := old[len(old)-1]; last.to > to {
			with = append(with, last.part(to, last.to))
		}
	}
	m.regions = slices.Replace(m.regions, i, i+len(old), with...)
	return released
}

// find returns the highest free range below top. It fails the call if there is none.
func (m *space) find(size, top uint64) uint64 {
	for i := len(m.regions) - 1; i >= 0; i-- {
		r := &m.regions[i]
		if r.to <= top && top-r.to >= size {
			break
		}
		top = min(top, r.from)
	}
	require(usable(top-size, size), syscall.ENOMEM)
	return top - size
}

func (m *space) holds(o *object) bool {
	return slices.ContainsFunc(m.regions, func(r region) bool { return r.object == o })
}

// describe names an address by its file and the offset in that.
func (m *space) describe(at uint64) string {
	if r := m.at(at); r != nil && r.name != "" {
		return fmt.Sprintf("%s+%#x", r.name, at-r.from+r.off)
	}
	return fmt.Sprintf("%#x", at)
}
