//go:build linux && (amd64 || arm64)

package linux

import "slices"

const (
	filePage    = 4096
	maxFileSize = 1 << 44 // as on ext4
)

// pages are the parts of a file that have been written, in order. The rest reads as zeros.
type pages []storedPage

type storedPage struct {
	off  int // a multiple of filePage
	data *[filePage]byte
}

// find returns the index of the page that holds an offset, or of the next one.
func (p pages) find(off int) (int, bool) {
	i := off / filePage
	if i < len(p) && p[i].off == i*filePage { // no hole comes before it
		return i, true
	}
	return slices.BinarySearchFunc(p, i*filePage, func(x storedPage, off int) int { return x.off - off })
}

// each passes on the stored bytes within [from, to).
func (p pages) each(from, to int, visit func(off int, b []byte)) {
	for i, _ := p.find(from); i < len(p) && max(from, p[i].off) < to; i++ {
		off := max(from, p[i].off)
		visit(off, p[i].data[off-p[i].off:min(to-p[i].off, filePage)])
	}
}

func (p pages) read(off int, b []byte) {
	filled := 0
	p.each(off, off+len(b), func(at int, data []byte) {
		clear(b[filled : at-off])
		filled = at - off + copy(b[at-off:], data)
	})
	clear(b[filled:])
}

func (p *pages) write(off int, b []byte) {
	for len(b) > 0 {
		i, ok := p.find(off)
		if !ok {
			*p = slices.Insert(*p, i, storedPage{off - off%filePage, new([filePage]byte)})
		}
		n := copy((*p)[i].data[off%filePage:], b)
		off, b = off+n, b[n:]
	}
}

// punch zeroes [from, to), and frees the pages within it.
func (p *pages) punch(from, to int) {
	first, _ := p.find(from + filePage - 1)
	if end, _ := p.find(to); first < end {
		*p = slices.Delete(*p, first, end)
	}
	p.each(from, to, func(_ int, b []byte) { clear(b) })
}

// nextData returns the first offset from off on that lies in a page, or maxFileSize.
func (p pages) nextData(off int) int {
	if i, _ := p.find(off); i < len(p) {
		return max(off, p[i].off)
	}
	return maxFileSize
}

// nextHole returns the first offset from off on that lies in no page.
func (p pages) nextHole(off int) int {
	for i, _ := p.find(off); i < len(p) && p[i].off <= off; i++ {
		off = p[i].off + filePage
	}
	return off
}
