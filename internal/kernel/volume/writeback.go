package volume

import (
	"slices"
	"time"

	"distsim/internal/guests"
)

// dirtyFor is how long Linux leaves a page dirty by default: vm.dirty_expire_centisecs, and up to
// vm.dirty_writeback_centisecs until the flusher wakes. The file's new size and blocks then wait for a commit.
const dirtyFor = (30 + 5) * time.Second

// durations has a value for each file system.
type durations [guests.POSIX + 1]time.Duration

// commitEvery has the defaults of ext4's option commit and of fs.xfs.xfssyncd_centisecs.
var commitEvery = durations{guests.Ext4: 5 * time.Second, guests.XFS: 30 * time.Second}

// Age lets the changes get older until an instant, unless the disk has been stuck since the last call.
func (v *Volume) Age(until time.Duration, stuck bool) {
	if !stuck {
		v.now += until - v.agedAt
	}
	v.agedAt = until
}

// WriteBackOld makes the changes durable that Linux would have saved by now. Call it before a sync or a crash.
func (v *Volume) WriteBackOld() {
	if v.writesBack && !v.strict {
		v.saveIf(func(c *Change) bool { return v.overdue(v.system, c) })
	}
}

// overdue reports whether a file system would have saved a change because of its age. The pages of a failed sync
// are clean, so they are never written back.
func (v *Volume) overdue(fs guests.FileSystem, c *Change) bool {
	return c.sync != never && c.due[fs] != 0 && c.due[fs] < v.now
}

// losesOverdue reports whether a crash takes an overdue change: that of a name, or any of its file's content.
func (v *Volume) losesOverdue(fs guests.FileSystem, first *Change) bool {
	if first.ofName() {
		return v.overdue(fs, first)
	}
	return slices.ContainsFunc(v.journal, func(c *Change) bool { return c.isLostFrom(first.file) && v.overdue(fs, c) })
}
