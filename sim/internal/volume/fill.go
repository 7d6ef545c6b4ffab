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
