//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"distsim/internal/guests/system/wire"
)

// A node can have a lower layer of files below its disk, as with overlayfs. A lower inode is volatile until it first
// changes, and is then copied up. A removed name leaves a whiteout on the disk. So changes have the crash model of the
// disk, and a boot costs nothing for the files that it does not use.

// whiteout begins the names on the disk that hide lower ones. Programs never see them. It is volume.Whiteout.
const whiteout = ".wh."

// A layer belongs to an inode that is in the lower layer, was copied from it, or is merged with one of its directories.
type layer struct {
	shown  int64 // the inode number that programs see, which a copy keeps
	links  int   // of a lower file; 0: one
	pinned bool  // it is a mount point, whose name cannot change

	// Of a directory.
	mounted []string // its lower names beside those of its provider
	hidden  []string // the lower names that have whiteouts, sorted
	listed  bool     // it has all entries of its provider
}

// A lowerDirectory is a provider that can tell whether it has a name, without making an inode.
type lowerDirectory interface{ has(name string) bool }

// isLower reports whether an inode has yet to be copied up.
func (n *inode) isLower() bool { return n.layer != nil && n.isVolatile() }

// inMemory reports whether an inode never gets onto the disk.
func (n *inode) inMemory() bool { return n.layer == nil && n.isVolatile() }

func (n *inode) shownNumber() int64 {
	if n.layer != nil {
		return n.layer.shown
	}
	return n.number
}

// hides reports whether a directory has a whiteout for a name.
func (n *inode) hides(name string) bool {
	if n.layer == nil {
		return false
	}
	_, found := slices.BinarySearch(n.layer.hidden, name)
	return found
}

// showsLower reports whether the lower layer has a name in a directory, and no whiteout hides it.
func (n *inode) showsLower(name string) bool {
	if n.layer == nil || n.hides(name) {
		return false
	}
	lower, ok := n.provider.(lowerDirectory)
	return slices.Contains(n.layer.mounted, name) || ok && lower.has(name)
}

// overlay marks an inode of the disk as one that covers a lower one, and takes the whiteouts out of a directory.
func (n *inode) overlay(pinned bool) {
	if n.layer != nil {
		return
	}
	n.layer = &layer{shown: n.number, pinned: pinned}
	for _, e := range slices.Clone(n.entries) {
		if e.isWhiteout() {
			n.layer.hidden = append(n.layer.hidden, e.name[len(whiteout):])
			n.detach(e.name)
		}
	}
	for _, e := range n.entries {
		if n.hides(e.name) && slices.ContainsFunc(e.node.entries, dirEntry.isWhiteout) { // a crash has cut its removal short
			e.node.overlay(false)
		}
	}
}

func (e dirEntry) isWhiteout() bool { return startsWith(e.name, whiteout) }

// listLower gives a directory all its lower entries.
func (n *inode) listLower() {
	if n.layer != nil && n.provider != nil && !n.layer.listed {
		n.layer.listed = true
		n.provider.list(n)
	}
}

// mayChangeLayer is the part of mayChange for layers.
func mayChangeLayer(l *location) errno {
	switch {
	case l.node != nil && l.node.layer != nil && l.node.layer.pinned:
		return syscall.EBUSY
	case l.dir.layer == nil:
	case startsWith(l.name, whiteout):
		return syscall.EPERM
	case len(whiteout+l.name) > maxFileName && l.dir.showsLower(l.name):
		return syscall.ENAMETOOLONG
	}
	return 0
}

// copyUp puts a lower inode on the disk, and leaves any other alone. The copy is durable at once, as its original is,
// so the program owes it no sync.
func (s *system) copyUp(n *inode) {
	if !n.isLower() {
		return
	}
	if n.links > 0 {
		s.createCopy(n)
	}
	if !n.isRegular() || n.provider == nil {
		return
	}
	part := make([]byte, min(wire.MaxData, n.size))
	for off := 0; off < n.size; off += len(part) {
		part = part[:min(len(part), n.size-off)]
		n.provider.readAt(part, off)
		n.pages.write(off, part)
		s.emit(&wire.Message{Kind: wire.Fill, ID: n.number, N: int64(off), Data: part})
	}
	n.provider = nil
}

// createCopy gives an inode its name on the disk, after the directories above it, which may be read-only.
func (s *system) createCopy(n *inode) {
	if n.parent.isVolatile() {
		s.createCopy(n.parent)
	}
	n.number = s.nextInode
	s.nextInode++
	s.inodes[n.number] = n
	var target []byte
	if n.isSymlink() {
		target = []byte(n.target())
	}
	create := wire.NewCreate(n.parent.number, n.name, n.number, n.mode, target)
	create.N, create.Time = s.keepOwner(n), n.mtime
	s.emit(create)
	s.emit(&wire.Message{Kind: wire.Keep, ID: n.number})
}

// hide precedes the removal of a name. It keeps a lower entry from coming back, and empties a directory on the disk.
func (s *system) hide(l *location) {
	if l.dir.showsLower(l.name) {
		s.copyUp(l.dir)
		s.record(wire.NewCreate(l.dir.number, whiteout+l.name, s.nextInode, syscall.S_IFREG, nil))
		s.nextInode++
		i, _ := slices.BinarySearch(l.dir.layer.hidden, l.name)
		l.dir.layer.hidden = slices.Insert(l.dir.layer.hidden, i, l.name)
	}
	if l.node.layer == nil {
		return
	}
	for _, name := range l.node.layer.hidden {
		s.record(wire.NewUnlink(l.node.number, whiteout+name))
	}
}
