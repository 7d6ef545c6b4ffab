//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"slices"
	"syscall"

	"distsim/internal/guests/system/wire"
)

// An inode is a file, a directory, a symbolic link or a device.
type inode struct {
	number              int64
	mode, uid, gid      uint32
	atime, mtime, ctime int64
	links               int // its names
	uses                int // openings and mappings

	pages    // of a file, or the target of a symbolic link
	size     int
	mappings []*mapping // that follow its writes
	locks    fileLocks

	entries []dirEntry // of a directory, by name
	subdirs int
	parent  *inode // of its latest name
	name    string

	watches []*fileWatch

	device *device
	sink   *device // of a regular file that stays empty: it gets the writes

	absent    bool // the simulator still has its pages; see fetch
	emptied   bool // by a truncation, since it was last closed
	readOnly  bool
	sealed    bool      // it is in a read-only volume
	forbidden bool      // an access to it has been reported; see disk_permissions.go
	owned     bool      // the disk has its owner
	shared    bool      // it is the top of a volume that other nodes have too
	provider  provider  // nil: it has no more than the above
	original  *original // nil: it has none, or is a complete copy
	layer     *layer    // nil: it has nothing to do with a lower layer
}

// A provider supplies the entries or the bytes of a read-only inode on demand.
type provider interface {
	lookup(dir *inode, name string) *inode
	list(dir *inode)
	readAt(b []byte, off int)
}

// firstVolatile is the lowest number of an inode that is not on the disk, such as those of /proc and /dev/shm.
const firstVolatile = 1 << 50

func (n *inode) isVolatile() bool { return n.number >= firstVolatile }

type dirEntry struct {
	name string
	node *inode
}

func (s *system) newInode(number int64, mode uint32, now int64) *inode {
	n := &inode{number: number, mode: mode, uid: s.user, gid: s.group, atime: now, mtime: now, ctime: now}
	s.inodes[number] = n
	return n
}

func (n *inode) isDir() bool     { return n.mode&syscall.S_IFMT == syscall.S_IFDIR }
func (n *inode) isRegular() bool { return n.mode&syscall.S_IFMT == syscall.S_IFREG }
func (n *inode) isSymlink() bool { return n.mode&syscall.S_IFMT == syscall.S_IFLNK }

// target is where a symbolic link points.
func (n *inode) target() string {
	b := make([]byte, n.size)
	if n.provider != nil {
		n.provider.readAt(b, 0)
	} else {
		n.pages.read(0, b)
	}
	return string(b)
}

func (n *inode) modified() {
	n.mtime = wallClock()
	n.ctime = n.mtime
}

// search finds where a name is in a directory, or would be.
func (n *inode) search(name string) (int, bool) {
	return slices.BinarySearchFunc(n.entries, name, func(e dirEntry, name string) int {
		return cmp.Compare(e.name, name)
	})
}

// lookup returns what a name means in a directory, or nil.
func (n *inode) lookup(name string) *inode {
	switch name {
	case ".":
		return n
	case "..":
		return n.parent
	}
	if i, ok := n.search(name); ok {
		return n.entries[i].node
	}
	if n.provider != nil && !n.hides(name) {
		return n.provider.lookup(n, name)
	}
	if n.original != nil {
		return n.original.lookup(n, name)
	}
	return nil
}

// attach adds a name that a directory does not have.
func (n *inode) attach(name string, child *inode) {
	i, _ := n.search(name)
	n.entries = slices.Insert(n.entries, i, dirEntry{name, child})
	child.links++
	child.parent, child.name = n, name
	if child.isDir() {
		n.subdirs++
	}
}

// detach removes a name that a directory has.
func (n *inode) detach(name string) {
	i, _ := n.search(name)
	child := n.entries[i].node
	n.entries = slices.Delete(n.entries, i, i+1)
	child.links--
	if child.isDir() {
		n.subdirs--
	}
	child.ctime = wallClock()
}

// contains reports whether dir is n, or lies below it.
func (n *inode) contains(dir *inode) bool {
	for dir != n && dir != dir.parent {
		dir = dir.parent
	}
	return dir == n
}

// release ends one use of an inode.
func (s *system) release(n *inode) {
	n.uses--
	s.discard(n)
}

// discard frees a file that has neither a name nor a use. A directory stays, as ".." may still lead to it.
func (s *system) discard(n *inode) {
	if n.links == 0 && n.uses == 0 {
		n.endWatches()
	}
	if n.links == 0 && n.uses == 0 && !n.isDir() {
		delete(s.inodes, n.number)
		s.emit(&wire.Message{Kind: wire.Release, ID: n.number})
	}
}

func (n *inode) stat(st *syscall.Stat_t) {
	if n.device != nil {
		n.device.stat(st)
		return
	}
	*st = syscall.Stat_t{
		Dev: 1, Ino: uint64(n.shownNumber()), Mode: n.mode, Uid: n.uid, Gid: n.gid,
		Size: int64(n.size), Blksize: filePage, Blocks: int64(len(n.pages)) * filePage / 512,
		Atim: syscall.NsecToTimespec(n.atime),
		Mtim: syscall.NsecToTimespec(n.mtime),
		Ctim: syscall.NsecToTimespec(n.ctime),
	}
	if n.inMemory() { // databases do not sync on the device of /dev/shm
		st.Dev = 2
	}
	if n.absent || n.provider != nil || n.original != nil {
		st.Blocks = int64(n.size+filePage-1) / filePage * filePage / 512
	}
	links := n.links
	if n.isDir() && links > 0 {
		links, st.Size = 2+n.subdirs, filePage
	}
	if n.isDir() && links > 0 && n.layer != nil { // unknown, as on overlayfs
		links = 1
	}
	if n.isLower() && links > 0 && !n.isDir() {
		links = max(n.layer.links, 1)
	}
	setLinks(&st.Nlink, links)
}

// setLinks sets a field whose type differs by architecture.
func setLinks[T uint32 | uint64](field *T, n int) { *field = T(n) }
