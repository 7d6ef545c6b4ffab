package volume

import (
	"maps"
	"slices"
)

// sector is what a disk writes whole or not at all. Logs such as etcd's rely on it to tell a torn write
// from corruption.
const sector = 512

// survival is how much of a change a crash has left.
type survival uint8

const (
	lost survival = iota
	torn
	kept
)

// Unsynced is the length of the journal.
func (v *Volume) Unsynced() int { return len(v.journal) }

// Kill ends the process but not the machine. The syncs after number done are forgotten, and what they cover
// waits for another.
func (v *Volume) Kill(done uint64) {
	for _, c := range v.journal {
		if c.sync > done && c.sync != never {
			c.sync = 0
		}
	}
}

// KeepPrefix saves the first n changes of the journal in a crash.
func (v *Volume) KeepPrefix(n int) {
	for _, c := range v.journal[:n] {
		if c.sync != never {
			c.left = kept
			v.save(c)
		}
	}
}

// Tear saves the first sectors of change i in a crash, if it is a write to several. pick chooses one of n outcomes.
func (v *Volume) Tear(i int, pick func(n int64) int64) {
	if i >= len(v.journal) || v.journal[i].Kind != Write || v.journal[i].sync == never {
		return
	}
	c := v.journal[i]
	e, f := c.extent(), &c.file.sides[durable]
	cuts := (e.end()-1)/sector - e.off/sector
	if cuts == 0 {
		return
	}
	k := pick(2 * cuts)
	f.write(e.clip(0, (e.off/sector+1+k%cuts)*sector))
	if k >= cuts { // the size has reached the disk, but not the bytes
		f.size = max(f.size, e.end())
	}
	c.left = torn
}

// KeepSubset saves in a crash the changes that keeps chooses by index, as far as a file system could. Unless
// the volume is strict, that is only the writes: of the other changes a prefix survives, whose length pick
// chooses among n.
func (v *Volume) KeepSubset(keeps func(i int) bool, pick func(n int64) int64) {
	prefix := 0
	if !v.strict {
		prefix = int(pick(int64(len(v.journal)) + 1))
	}
	stale := map[*inode]bool{} // a change of its layout is lost, so later writes went to blocks that it does not own
	for i, c := range v.journal {
		chosen := i < prefix
		if c.sync != never && (v.strict || c.Kind == Write) {
			chosen = keeps(i)
		}
		switch {
		case c.sync == never:
		case chosen && (c.ofName() || c.Kind == Chmod || !stale[c.file]):
			c.left = kept
		case c.ofLayout():
			stale[c.file] = true
		}
	}
	shared := v.complete()
	for i, c := range v.journal {
		if c.left == kept {
			v.save(c)
		}
		for _, e := range shared[i] {
			c.file.sides[durable].write(e)
			c.left = torn
		}
	}
}

// complete keeps the changes of names that the kept ones build on. It returns, by index, the parts of lost
// writes that survive because a later write to their sector does.
func (v *Volume) complete() map[int][]extent {
	type place struct {
		file   *inode
		sector int64
	}
	var needs prerequisites
	written, shared := map[place]bool{}, map[int][]extent{}
	for i, c := range slices.Backward(v.journal) {
		e := c.extent()
		switch {
		case c.sync == never:
		case c.Kind != Write:
			if c.left == kept || needs.include(c) {
				c.left = kept
				needs.add(c)
			}
		case c.left == kept:
			written[place{c.file, e.off / sector}], written[place{c.file, (e.end() - 1) / sector}] = true, true
		default:
			for s := e.off / sector; s*sector < e.end(); s++ {
				if written[place{c.file, s}] {
					shared[i] = append(shared[i], e.clip(s*sector, (s+1)*sector))
				}
			}
		}
	}
	return shared
}

// PowerOff ends a crash: only what is durable remains.
func (v *Volume) PowerOff() {
	v.journal, v.inodes, v.flatOf = nil, nil, nil
	v.root.revert()
	v.walk(durable, func(dir *inode, name string, n *inode) {
		n.sides[durable].parent, n.sides[durable].name = dir, name
		n.revert()
	})
}

func (n *inode) revert() {
	f := n.sides[durable]
	f.extents, f.entries = slices.Clone(f.extents), maps.Clone(f.entries)
	n.sides[visible], n.reserved, n.gone = f, 0, false
}
