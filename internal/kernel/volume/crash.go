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
	v.commits = slices.DeleteFunc(v.commits, func(c commit) bool { return c.sync > done })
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
	e := c.extent()
	cuts := (e.end()-1)/sector - e.off/sector
	if cuts == 0 {
		return
	}
	k := pick(2 * cuts)
	c.parts, c.sized = []extent{e.clip(0, (e.off/sector+1+k%cuts)*sector)}, k >= cuts
	v.saveParts(c)
}

// KeepSubset saves in a crash the changes that keeps chooses by index, as far as a file system could. Unless
// the volume is strict, that is only the writes: of the log a prefix survives, whose length pick chooses among n.
func (v *Volume) KeepSubset(keeps func(i int) bool, pick func(n int64) int64) {
	v.choose(keeps, pick)
	v.saveChosen(nil)
}

// KeepSectors is KeepSubset for a disk on which the sectors of a write, and the size that it gives its file, each
// survive or not. keeps chooses those of change i by the offset at which they begin, and the size, or another change
// than a write, by the offset -1.
func (v *Volume) KeepSectors(keeps func(i int, off int64) bool, pick func(n int64) int64) {
	prefix := v.choose(func(i int) bool { return v.journal[i].Kind == Write || keeps(i, -1) }, pick)
	reached := make([]bool, len(v.journal)) // by the disk, in part
	for i, c := range v.journal {
		if whole := i < prefix && v.inLog(c); c.Kind == Write && c.left == kept && !whole {
			reached[i], c.left, c.sized = true, lost, c.extent().end() > c.oldSize && keeps(i, -1)
		}
	}
	v.saveChosen(func(i int, off int64) bool { return reached[i] && keeps(i, off) })
}

// choose marks the changes that KeepSubset keeps for their own sake. It returns where in the journal the log ends.
func (v *Volume) choose(keeps func(i int) bool, pick func(n int64) int64) (prefix int) {
	if !v.strict {
		prefix = int(pick(int64(len(v.journal)) + 1))
	}
	stale := map[*inode]bool{} // a change of its layout is lost, so later writes went to blocks that it does not own
	for i, c := range v.journal {
		chosen := i < prefix
		if c.sync != never && (v.strict || c.Kind == Write) {
			chosen = keeps(i) || chosen && v.inLog(c)
		}
		switch {
		case c.sync == never:
		case chosen && (c.ofName() || c.Kind == Chmod || !stale[c.file]):
			c.left = kept
		case c.ofLayout():
			stale[c.file] = true
		}
	}
	return prefix
}

// saveChosen saves the changes that are marked as kept, and the sectors of other writes that keeps chooses, if it
// is not nil.
func (v *Volume) saveChosen(keeps func(i int, off int64) bool) {
	v.complete(keeps)
	for _, c := range v.journal {
		switch {
		case c.left != kept:
			v.saveParts(c)
		case c.Kind == Write && !v.admit(c, c.Off):
			c.left = lost
		default:
			v.save(c)
		}
	}
}

// complete keeps the changes of names that the kept ones build on. It sets the parts of the other writes: the sectors
// that keeps chooses, and those that survive because a later write to them does.
func (v *Volume) complete(keeps func(i int, off int64) bool) {
	type place struct {
		file   *inode
		sector int64
	}
	var needs prerequisites
	written := map[place]bool{}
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
				if at := (place{c.file, s}); written[at] || keeps != nil && keeps(i, s*sector) {
					written[at] = true
					c.addPart(s*sector, (s+1)*sector)
				}
			}
		}
	}
}

// addPart adds the bytes of a write within a range, which follows its other parts.
func (c *Change) addPart(from, to int64) {
	if n := len(c.parts); n > 0 && c.parts[n-1].end() == from {
		from, c.parts = c.parts[n-1].off, c.parts[:n-1]
	}
	c.parts = append(c.parts, c.extent().clip(from, to))
}

// saveParts saves what is left of a write that is not kept whole.
func (v *Volume) saveParts(c *Change) {
	f := &c.file.sides[durable]
	for i, e := range c.parts {
		if !v.admit(c, e.off) {
			c.parts = c.parts[:i]
			break
		}
		f.write(e)
		if c.left = torn; len(e.data) == len(c.Data) {
			c.left = kept
		}
	}
	if end := c.extent().end(); c.sized && f.size < end && v.growEarly(c.file) {
		f.size = end
	}
}

// admit reports whether a crash can save the bytes of a write from an offset on, although appended bytes before
// them may be lost.
func (v *Volume) admit(c *Change, off int64) bool {
	needed := off
	if off == c.Off { // a hole before it is the program's own
		needed = min(off, c.oldSize)
	}
	switch {
	case c.file.sides[durable].size >= needed:
		return true
	case off%block == 0: // pages reach the disk in any order
		return !v.safeAppend
	}
	return v.growEarly(c.file)
}

// PowerOff ends a crash: only what is durable remains.
func (v *Volume) PowerOff() {
	v.journal, v.unsynced, v.inodes, v.flatOf, v.evictions = nil, 0, nil, nil, nil
	v.differs, v.commits = false, nil
	v.root.revert()
	v.walk(durable, func(dir *inode, name string, n *inode) {
		n.sides[durable].parent, n.sides[durable].name = dir, name
		n.revert()
	})
}

func (n *inode) revert() {
	f := n.sides[durable]
	f.extents, f.entries = slices.Clone(f.extents), maps.Clone(f.entries)
	n.sides[visible] = f
	n.allocated, n.gone, n.grewEarly = false, false, false
}
