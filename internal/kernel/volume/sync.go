package volume

import (
	"math"
	"slices"

	"distsim/internal/guests"
)

// never stands for the sync that covers what no sync will save.
const never = math.MaxUint64

// Everything stands for all inodes in a sync.
const Everything = 0

// A Sync is the changes that one sync is about to save. It is valid until the volume changes.
type Sync struct {
	v       *Volume
	target  *inode    // nil: everything
	own     []*Change // of the target, in order
	carried []*Change // that become durable with them
	behind  bool      // an earlier sync of the target is under way
	upTo    moments   // see commit
}

// SyncPath returns the name of an inode's syncs, and reports whether the program may refer to that inode.
func (v *Volume) SyncPath(number int64) (path string, ok bool) {
	if number == Everything {
		number = Root
	}
	if n := v.inodes[number]; n != nil {
		return v.pathOf(n), true
	}
	return "", false
}

// Sync selects what the sync of an inode covers; dataOnly is fdatasync. Unless the volume is strict, a sync that
// has metadata to save commits the log: all earlier changes of names and modes, and what has joined them.
func (v *Volume) Sync(number int64, dataOnly bool) *Sync {
	s := &Sync{v: v, target: v.inodes[number]}
	commits := !v.strict && v.hasMetadata(v.system, s.target, dataOnly)
	s.upTo = v.commitsUpTo(s.target, dataOnly)
	var needs prerequisites
	for _, c := range slices.Backward(v.journal) {
		own := s.target == nil || c.concerns(s.target) && (c.Kind != Chmod || v.strict || commits)
		switch {
		case c.sync == never:
			continue
		case c.sync != 0:
			s.behind = s.behind || own
			continue
		case own:
			s.own = append(s.own, c)
		case v.strict && needs.include(c), commits && (c.ofName() || c.Kind == Chmod || v.inLog(c)):
			s.carried = append(s.carried, c)
		case c.file.gone && !c.ofName(): // out of reach, so it need not stay in the journal
			s.carried = append(s.carried, c)
		default:
			continue
		}
		if v.strict {
			needs.add(c)
		}
	}
	slices.Reverse(s.own)
	return s
}

// hasMetadata reports whether the sync of an inode must save more than the bytes of a file. For fsync, the times
// that any change sets are metadata. For fdatasync, only what is needed to find the bytes is. Only xfs skips the
// commit for a directory that has not changed.
func (v *Volume) hasMetadata(fs guests.FileSystem, n *inode, dataOnly bool) bool {
	if n == nil || n.allocated || n.is(Directory) && fs != guests.XFS {
		return true
	}
	return slices.ContainsFunc(v.journal, func(c *Change) bool {
		counts := !dataOnly || n.is(Directory) || c.Kind == Create || c.ofLayout() || c.allocates
		return (c.file == n || c.concerns(n)) && c.sync == 0 && counts && !v.settled(fs, c)
	})
}

// concerns reports whether a change is of the content or attributes of n, or of a name in n.
func (c *Change) concerns(n *inode) bool {
	if c.ofName() {
		return c.dir == n || c.oldDir == n
	}
	return c.file == n
}

// Issue starts the sync under a number.
func (s *Sync) Issue(number uint64) {
	if s.target != nil {
		s.target.allocated = false
	}
	if number != never && s.upTo != (moments{}) {
		s.v.commits = append(s.v.commits, commit{number, s.upTo})
	}
	for _, c := range s.own {
		c.sync, c.carried = number, false
	}
	for _, c := range s.carried {
		c.sync, c.carried = number, c.file != s.target
	}
}

// Lose makes the sync save nothing. The changes of its target never become durable; the others may later.
func (s *Sync) Lose() {
	s.v.differs = true
	s.own = slices.DeleteFunc(s.own, s.v.hides)
	s.carried = nil
	s.Issue(never)
	s.own = nil
}

// Own lists the changes of the target.
func (s *Sync) Own() []*Change { return s.own }

// SaveSome makes the first changes of a file durable now; pick chooses one of n numbers of them. It does nothing
// for a directory, or behind another sync of the file.
func (s *Sync) SaveSome(pick func(n int64) int64) {
	if s.behind || s.target == nil || s.target.is(Directory) {
		return
	}
	for _, c := range s.own[:pick(int64(len(s.own))+1)] {
		s.v.save(c)
	}
}

// Finish makes durable what the syncs up to a number cover.
func (v *Volume) Finish(number uint64) {
	v.finishCommits(number)
	v.saveIf(func(c *Change) bool { return c.sync != 0 && c.sync <= number })
}

// saveIf makes the chosen changes durable, and removes them from the journal.
func (v *Volume) saveIf(chosen func(*Change) bool) {
	v.journal = slices.DeleteFunc(v.journal, func(c *Change) bool {
		done := chosen(c)
		if done {
			v.save(c)
			v.unsynced -= c.weight()
		}
		return done
	})
}
