package volume

import (
	"slices"

	"distsim/internal/guests"
)

// ext4 and xfs log metadata in order, and a commit of that log saves all that has joined it. A volume with a named
// file system follows the logs of both, whichever decides its crashes, to tell on which of them a loss can happen.

var logging = [...]guests.FileSystem{guests.Ext4, guests.XFS}

// moments has a value of Volume.clock for each file system; 0: none.
type moments [guests.POSIX + 1]uint64

// A commit is what a sync that is under way will save of each log.
type commit struct {
	sync uint64
	upTo moments
}

// log enters the latest change into the logs, with the data that it forces out.
func (v *Volume) log(c *Change) {
	if v.system == guests.Unnamed {
		return
	}
	v.clock++
	c.moment = v.clock
	for _, fs := range logging {
		c.due[fs] = v.now + dirtyFor + commitEvery[fs]
		switch {
		case c.ofName() || c.Kind == Chmod:
			v.join(fs, []*Change{c})
		case c.Kind == Truncate: // it cannot overtake earlier writes
			if changes := v.unlogged(fs, c.file); c.Off == 0 || len(changes) == 1 {
				v.join(fs, changes)
			}
		}
	}
	replaces := c.Kind == Rename && c.replaced != nil
	if replaces && len(c.file.reserved) == 0 { // auto_da_alloc, which overlooks preallocated blocks
		v.join(guests.Ext4, v.unlogged(guests.Ext4, c.file))
	}
}

// Rewritten follows the close of a file that was truncated to nothing. Both file systems then write it out.
func (v *Volume) Rewritten(number int64) {
	n := v.inodes[number]
	if n == nil || v.system == guests.Unnamed {
		return
	}
	v.clock++
	for _, fs := range logging {
		v.join(fs, v.unlogged(fs, n))
	}
}

// unlogged lists the changes of a file's content that follow the last one in a log.
func (v *Volume) unlogged(fs guests.FileSystem, n *inode) (changes []*Change) {
	for _, c := range slices.Backward(v.journal) {
		ofContent := c.Kind == Write || c.ofLayout()
		switch {
		case c.file != n:
		case c.Kind == Create || ofContent && c.joined[fs] != 0:
			return changes
		case ofContent:
			changes = append(changes, c)
		}
	}
	return changes
}

func (v *Volume) join(fs guests.FileSystem, changes []*Change) {
	for _, c := range changes {
		c.joined[fs] = v.clock
		c.due[fs] = min(c.due[fs], v.now+commitEvery[fs])
	}
}

// inLog reports whether the file system that decides saves a change in order with the names.
func (v *Volume) inLog(c *Change) bool { return !v.strict && c.joined[v.system] != 0 }

// commitsUpTo is how much of each log the sync of an inode saves.
func (v *Volume) commitsUpTo(n *inode, dataOnly bool) (upTo moments) {
	for _, fs := range logging {
		if v.system != guests.Unnamed && v.hasMetadata(fs, n, dataOnly) {
			upTo[fs] = v.clock
		}
	}
	return upTo
}

// finishCommits follows the syncs up to a number.
func (v *Volume) finishCommits(number uint64) {
	for len(v.commits) > 0 && v.commits[0].sync <= number {
		for _, fs := range logging {
			v.committed[fs] = max(v.committed[fs], v.commits[0].upTo[fs])
		}
		v.commits = v.commits[1:]
	}
}

// noteSaved concludes from durable metadata that the logs are durable up to it.
func (v *Volume) noteSaved(c *Change) {
	for _, fs := range logging {
		if c.joined[fs] == c.moment {
			v.committed[fs] = max(v.committed[fs], c.moment)
		}
	}
}

// settled reports whether a file system would have saved a change by now.
func (v *Volume) settled(fs guests.FileSystem, c *Change) bool {
	return c.sync != never && c.joined[fs] != 0 && c.joined[fs] <= v.committed[fs]
}

// growEarly lets a crash give a file its size before its data, and reports whether the file system does that.
// xfs logs a size only when the pages that end there are written.
func (v *Volume) growEarly(n *inode) bool {
	n.grewEarly = !v.safeAppend && (v.strict || v.system != guests.XFS)
	return n.grewEarly
}

// possibleOn names the file systems on which a crash can take a change of a name, or the content of its file,
// as this one has.
func (v *Volume) possibleOn(first *Change) (names []string) {
	for _, fs := range logging {
		if v.losesOverdue(fs, first) {
			continue
		}
		excluded := v.settled(fs, first)
		if !first.ofName() {
			excluded = fs == guests.XFS && first.file.grewEarly || slices.ContainsFunc(v.journal, func(c *Change) bool {
				return c.isLostFrom(first.file) && v.settled(fs, c)
			})
		}
		if !excluded || fs == v.system && !v.strict {
			names = append(names, fs.String())
		}
	}
	return append(names, guests.POSIX.String())
}

// isLostFrom reports whether a change is of a file's content, and a crash has not kept it whole.
func (c *Change) isLostFrom(n *inode) bool { return c.file == n && c.Kind < Chmod && c.left != kept }
