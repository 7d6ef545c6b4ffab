package volume

import (
	"bytes"
	"errors"
	"strings"
)

// Kind says what an Op does, and which of its fields it uses. All use Time.
type Kind uint8

const (
	Write    Kind = iota + 1 // Data at Off of File
	Truncate                 // File to the size Off, and Allocate if Reserve is set
	Allocate                 // space for the Reserve bytes of File before Off; its size stays
	Punch                    // a hole of Len bytes at Off of File
	Chmod                    // File to Mode and Owner
	Touch                    // File was modified at Time
	Create                   // File, with Mode and Owner, as Name in Dir; Data: the target of a symbolic link
	Link                     // File as Name in Dir
	Unlink                   // Name in Dir
	Rename                   // OldName in OldDir to Name in Dir; no crash separates the two
)

// An Op is a change as a program asks for it. Files and directories are inode numbers.
type Op struct {
	Kind              Kind
	File, Dir, OldDir int64
	Name, OldName     string
	Mode              uint32
	Off, Len, Time    int64
	Reserve, Owner    int64
	Data              []byte
}

// A Change is a valid Op.
type Change struct {
	Op
	Path string // of the file, or of the name that it gets or loses

	file, dir, oldDir *inode
	oldPath           string
	needs             []key  // beside the usual prerequisites
	replaced          *inode // what Name meant before
	last              bool   // that was its last name
	removed           int64  // then: the size of its written blocks that are durable
	oldSize           int64  // of the file before a write
	allocates         bool   // a write grows the file, or is the first to one of its blocks

	sync    uint64 // the first sync that covers it; 0: none yet
	carried bool   // that sync is of another file
	astray  int64  // where a write lands instead of Off, plus one; 0: at Off

	moment uint64    // on Volume.clock
	joined moments   // when it has entered the log of each file system
	due    durations // when each has saved it without a sync, on Volume.now; 0: never

	// Set by a crash.
	left  survival
	parts []extent // that are left of a torn write
	sized bool     // the file has grown to the end of a write that is not kept
}

func (c *Change) ofName() bool { return c.Kind >= Create }

// ofLayout reports whether a change moves the end of a file, or frees its blocks.
func (c *Change) ofLayout() bool { return c.Kind == Truncate || c.Kind == Punch }

func (c *Change) extent() extent { return extent{c.Off, c.Data} }

// Prepare checks an Op, which may be anything, and copies its data. It changes nothing.
func (v *Volume) Prepare(op Op) (*Change, error) {
	c := &Change{Op: op, file: v.inodes[op.File]}
	if c.Data = nil; c.Kind == Write || c.Kind == Create {
		c.Data = bytes.Clone(op.Data)
	}
	if c.ofName() {
		return c, v.prepareName(c)
	}
	switch {
	case c.file == nil || c.Kind == 0 || c.Kind < Chmod && !c.file.is(Regular):
		return nil, errors.New("a change of a file that does not exist")
	case c.Off < 0 || c.Len < 0 || c.Off > MaxSize || c.Len > MaxSize || c.extent().end() > MaxSize || c.Reserve < 0 || c.Reserve > c.Off:
		return nil, errors.New("an offset out of range")
	case c.Kind == Write && len(c.Data) == 0:
		return nil, errors.New("an empty write")
	}
	c.Path = v.pathOf(c.file)
	return c, nil
}

func (v *Volume) prepareName(c *Change) error {
	if c.dir = v.inodes[c.Dir]; c.dir == nil || !c.dir.is(Directory) || c.dir.links == 0 {
		return errors.New("a name in a directory that does not exist")
	}
	invalid := c.Name == "" || c.Name == "." || c.Name == ".." || len(c.Name) > maxName || strings.ContainsAny(c.Name, "/\x00")
	if invalid && !v.anyNames {
		return errors.New("an invalid name")
	}
	c.replaced = c.dir.sides[visible].entries[c.Name]
	if !v.resolve(c) || c.replaced != nil && len(c.replaced.sides[visible].entries) > 0 {
		return errors.New("an impossible change of a name")
	}
	c.Path = label(c.dir, c.Name, c.file)
	if v.layered {
		c.needs = c.whiteoutKeys()
	}
	return nil
}

// resolve finds the file that a change of a name is about, and reports whether the change is possible.
func (v *Volume) resolve(c *Change) bool {
	switch c.Kind {
	case Create:
		c.file = newInode(c.File, c.Mode&(TypeMask|permMask), c.Time)
		c.file.sides[visible].owner, c.file.sides[durable].owner = c.Owner, c.Owner
		if c.file.is(Symlink) {
			c.file.sides[visible].write(extent{0, c.Data})
			c.file.sides[durable].write(extent{0, c.Data})
		}
		known := c.file.is(Symlink) || len(c.Data) == 0 && (c.file.is(Regular) || c.file.is(Directory) || c.file.is(FIFO) || c.file.is(Socket))
		return known && c.File == v.next && c.replaced == nil
	case Link:
		return c.file != nil && !c.file.is(Directory) && c.file.links > 0 && c.replaced == nil
	case Unlink:
		c.file = c.replaced
		return c.file != nil
	case Rename:
		if c.oldDir = v.inodes[c.OldDir]; c.oldDir == nil {
			return false
		}
		if c.file = c.oldDir.sides[visible].entries[c.OldName]; c.file == nil || c.file == c.replaced {
			return false
		}
		c.oldPath = label(c.oldDir, c.OldName, c.file)
		return !c.file.contains(visible, c.dir) && (c.replaced == nil || c.replaced.is(Directory) == c.file.is(Directory))
	}
	return false
}

// Do makes the change that Prepare has just returned visible, and enters it into the journal.
func (v *Volume) Do(c *Change) {
	n := c.file
	n.seeded = false
	c.allocate()
	switch c.Kind {
	case Allocate:
		return
	case Create:
		v.inodes[n.number], n.links = n, 1
		v.next++
	case Link:
		n.links++
		v.renames++
	case Rename:
		v.renames++
	}
	if c.replaced != nil {
		c.replaced.links--
		if c.last = c.replaced.links == 0; c.last {
			c.removed = c.replaced.sides[durable].written(0, MaxSize)
		}
	}
	from, to := c.affected()
	v.changeVisible(n, from, to, func() { c.apply(visible) })
	v.journal, v.unsynced = append(v.journal, c), v.unsynced+c.weight()
	v.log(c)
	v.writeBack()
}

// save makes a change durable.
func (v *Volume) save(c *Change) {
	if v.flatOf == c.file {
		v.flatOf = nil
	}
	v.noteSaved(c)
	if c.last {
		c.replaced.gone = true
	}
	if c.astray > 0 {
		v.goAstray(c)
	} else {
		c.apply(durable)
	}
}

func (c *Change) apply(s side) {
	f := &c.file.sides[s]
	switch c.Kind {
	case Write:
		f.write(c.extent())
	case Truncate:
		f.resize(c.Off)
	case Punch:
		f.replace(c.Off, c.Off+c.Len, nil)
	case Chmod:
		f.mode, f.owner = f.mode&TypeMask|c.Mode&permMask, c.Owner
		return
	case Create, Link, Unlink, Rename:
		c.applyName(s)
		return
	}
	f.mtime = c.Time
}

// applyName keeps a side a tree, even if a failed sync has lost the changes that this one builds on.
func (c *Change) applyName(s side) {
	f, dir := &c.file.sides[s], &c.dir.sides[s]
	if c.Kind == Unlink {
		delete(dir.entries, c.Name)
		dir.mtime = c.Time
		return
	}
	if c.file.is(Directory) {
		if c.file.contains(s, c.dir) {
			return
		}
		if f.parent != nil && f.parent.sides[s].entries[f.name] == c.file {
			delete(f.parent.sides[s].entries, f.name)
		}
	}
	if c.Kind == Rename {
		delete(c.oldDir.sides[s].entries, c.OldName)
		c.oldDir.sides[s].mtime = c.Time
	}
	dir.entries[c.Name], dir.mtime = c.file, c.Time
	f.parent, f.name = c.dir, c.Name
}
