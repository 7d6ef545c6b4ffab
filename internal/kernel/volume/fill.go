package volume

import "bytes"

// Fill writes bytes that are durable at once, to a file that has just been created as the copy of another. It reports
// whether that is possible.
func (v *Volume) Fill(file, off int64, data []byte) bool {
	n, e := v.inodes[file], extent{off, bytes.Clone(data)}
	if n == nil || !n.is(Regular) || len(data) == 0 || off != n.sides[visible].size || e.end() > MaxSize {
		return false
	}
	v.changeVisible(n, off, e.end(), func() { n.sides[visible].write(e) })
	n.sides[durable].write(e)
	return true
}

// Keep makes the name of such a copy durable at once, as that of its original is. It reports whether the inode has just been created.
func (v *Volume) Keep(number int64) bool {
	last := len(v.journal) - 1
	if last < 0 || v.journal[last].Kind != Create || v.journal[last].file != v.inodes[number] {
		return false
	}
	v.save(v.journal[last])
	v.unsynced -= v.journal[last].weight()
	v.journal = v.journal[:last]
	return true
}
