package volume

import (
	"slices"
	"strings"
)

// A Stray is a write that has landed in the wrong place.
type Stray struct {
	Path        string
	Size, Off   int64 // of the write
	At, Arrived int64 // where it went, and how many of its bytes fitted into the file
}

// Misdirect makes one of the writes that a sync covers land elsewhere in its file, and reports whether there
// is one. which and where each choose one of n.
func (s *Sync) Misdirect(which, where func(n int64) int64) bool {
	writes := slices.DeleteFunc(slices.Clone(s.own), func(c *Change) bool { return c.Kind != Write || c.file.sides[visible].used() < 2 })
	if len(writes) == 0 {
		return false
	}
	c := writes[which(int64(len(writes)))]
	used := c.file.sides[visible].used()
	s.v.differs = true
	c.astray = 1 + (c.Off+1+where(used-1))%used
	return true
}

// used is the size without a hole at the end.
func (c *content) used() int64 {
	if len(c.extents) == 0 {
		return 0
	}
	return c.extents[len(c.extents)-1].end()
}

// goAstray saves a misdirected write. The file gets the size that it should have.
func (v *Volume) goAstray(c *Change) {
	f := &c.file.sides[durable]
	f.size = max(f.size, c.extent().end())
	at := min(c.astray-1, f.size)
	arrived := min(int64(len(c.Data)), f.size-at)
	f.write(extent{at, c.Data[:arrived]})
	v.strays = append(v.strays, Stray{c.Path, int64(len(c.Data)), c.Off, at, arrived})
}

// Strays returns the writes that have landed in the wrong place since the last call.
func (v *Volume) Strays() []Stray {
	strays := v.strays
	v.strays = nil
	return strays
}

// DurableFiles lists the paths of the regular files that survive any crash, except those that Mount plants.
func (v *Volume) DurableFiles() []string {
	var paths []string
	v.walk(durable, func(dir *inode, name string, n *inode) {
		if n.is(Regular) && !n.seeded {
			paths = append(paths, fullPath(durable, dir, name, n))
		}
	})
	return paths
}

func (v *Volume) durableFile(path string) *inode {
	n := v.root
	if v.anyNames {
		return n.sides[durable].entries[path]
	}
	for name := range strings.SplitSeq(strings.TrimPrefix(strings.TrimPrefix(path, "./"), "/"), "/") {
		if n = n.sides[durable].entries[name]; n == nil {
			return nil
		}
	}
	if !n.is(Regular) {
		return nil
	}
	return n
}

// maxFlat limits what Durable returns.
const maxFlat = 64 << 20

// Durable returns the durable content of a file, up to the last byte written within its first 64 MiB.
// It returns nil if the name is not durable.
func (v *Volume) Durable(path string) []byte {
	n := v.durableFile(path)
	if n == nil {
		return nil
	}
	if v.flatOf != n {
		v.flatOf, v.flat = n, n.sides[durable].flatten(maxFlat)
		if v.anyNames { // a handler has its holes in memory anyway
			v.flat = append(v.flat, make([]byte, min(n.sides[durable].size, maxFlat)-int64(len(v.flat)))...)
		}
	}
	return v.flat
}

// FlipBit flips a bit on both sides of a durable file, and returns its number; 0 if there is no such bit.
func (v *Volume) FlipBit(path string, bit int64) int64 {
	n, off, mask := v.durableFile(path), bit/8, byte(1)<<(bit&7)
	if n == nil || bit < 0 || off >= n.sides[durable].size {
		return 0
	}
	v.changeVisible(n, off, off+1, func() {
		for s := range n.sides {
			if f := &n.sides[s]; off < f.size {
				f.write(extent{off, []byte{f.at(off) ^ mask}})
			}
		}
	})
	if v.flatOf == n && off < int64(len(v.flat)) {
		v.flat[off] ^= mask
	} else {
		v.flatOf = nil
	}
	v.stale = append(v.stale, stale{n, span{off, off + 1}})
	return n.number
}
