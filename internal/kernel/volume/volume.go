package volume

import (
	"maps"
	"slices"
	"strings"
	"time"

	"distsim/internal/guests"
)

// Root is the inode number of the root directory.
const Root = 1

// The types in a mode, as Linux numbers them.
const (
	TypeMask  = 0o170000
	Directory = 0o040000
	Regular   = 0o100000
	Symlink   = 0o120000
	FIFO      = 0o010000
	Socket    = 0o140000
)

// MaxSize limits the size of a file.
const MaxSize = 1 << 44

const (
	maxName  = 255
	maxPath  = 4096
	permMask = 0o7777
)

// A Volume is one machine's file system.
type Volume struct {
	anyNames   bool // Options.Flat
	system     guests.FileSystem
	strict     bool
	safeAppend bool
	layered    bool
	root       *inode
	inodes     map[int64]*inode // that the running program may refer to
	next       int64            // the number of the next new inode
	journal    []*Change        // not durable yet, in program order
	renames    uint64           // counts the changes that make the cached paths stale

	written               int64 // the size of the visible blocks of inodes that hold stored bytes
	unsynced, maxUnsynced int64 // the weight of the journal, and its limit

	clock     uint64   // counts what enters the logs of the file systems
	commits   []commit // in order
	committed moments  // how much of each log is durable

	writesBack bool          // see Options.Writeback
	now        time.Duration // how long the disk has been able to write, until agedAt
	agedAt     time.Duration

	differs   bool // see MayDiffer
	strays    []Stray
	stale     []stale
	evictions []eviction
	flatOf    *inode // whose durable content flat is
	flat      []byte
}

type side int

const (
	visible side = iota // what the program reads
	durable             // what survives any crash
)

type inode struct {
	number    int64
	sides     [2]state
	links     int   // visible names
	reserved  spans // blocks that have space before they are written, even beyond the size
	allocated bool  // space has been reserved since its last sync
	seeded    bool  // as Mount has planted it; faults spare it
	gone      bool  // the removal of its last name is durable
	grewEarly bool  // in this crash; see growEarly

	path   string // cached
	pathAt uint64 // Volume.renames at that time
}

// state is one side of an inode.
type state struct {
	content
	mode    uint32
	mtime   int64
	owner   int64             // as the program has encoded it; 0: it has none
	entries map[string]*inode // of a directory

	// Its latest name, which it may have lost since. Following parents never leads in a circle.
	parent *inode
	name   string
}

// New returns an empty volume.
func New() *Volume {
	return &Volume{root: newInode(Root, Directory|0o755, 0), next: Root + 1}
}

func newInode(number int64, mode uint32, mtime int64) *inode {
	n := &inode{number: number}
	for s := range n.sides {
		n.sides[s] = state{mode: mode, mtime: mtime}
		if n.is(Directory) {
			n.sides[s].entries = map[string]*inode{}
		}
	}
	return n
}

func (n *inode) is(kind uint32) bool { return n.sides[visible].mode&TypeMask == kind }

// contains reports whether dir is n, or lies below it.
func (n *inode) contains(s side, dir *inode) bool {
	for dir != nil && dir != n {
		dir = dir.sides[s].parent
	}
	return dir != nil
}

// walk visits the entries below the root, by name, and a directory before its own.
func (v *Volume) walk(s side, visit func(dir *inode, name string, n *inode)) {
	for queue := []*inode{v.root}; len(queue) > 0; queue = queue[1:] {
		entries := queue[0].sides[s].entries
		for _, name := range slices.Sorted(maps.Keys(entries)) {
			n := entries[name]
			visit(queue[0], name, n)
			if n.is(Directory) {
				queue = append(queue, n)
			}
		}
	}
}

// label is how traces and plans name the entry of a directory: its path, as far as a plan can hold it.
func label(dir *inode, name string, n *inode) string {
	const most, elided = 200, "…"
	path := strings.ToValidUTF8(fullPath(visible, dir, name, n), "?")
	if len(path) > most {
		return elided + strings.ToValidUTF8(path[len(path)-most+len(elided):], "")
	}
	return path
}

// fullPath is data/raft.db, or data/ for a directory. The kernel reserves the word "directory", so a file
// of that name in the root is ./directory.
func fullPath(s side, dir *inode, name string, n *inode) string {
	if dir == nil {
		return "./"
	}
	parts, size := []string{name}, len(name)
	for ; dir.number != Root; dir = dir.sides[s].parent {
		if size += 1 + len(dir.sides[s].name); size > maxPath {
			parts = append(parts, "…")
			break
		}
		parts = append(parts, dir.sides[s].name)
	}
	slices.Reverse(parts)
	switch path := strings.Join(parts, "/"); {
	case n.is(Directory):
		return path + "/"
	case path == "directory":
		return "./directory"
	default:
		return path
	}
}

// pathOf labels an inode by its latest visible name.
func (v *Volume) pathOf(n *inode) string {
	if n.path == "" || n.pathAt != v.renames {
		n.path, n.pathAt = label(n.sides[visible].parent, n.sides[visible].name, n), v.renames
	}
	return n.path
}

// Readable returns the path of a file whose reads can fail. It reports false for any other number.
func (v *Volume) Readable(number int64) (path string, ok bool) {
	n := v.inodes[number]
	if n == nil || n.seeded {
		return "", false
	}
	return v.pathOf(n), true
}

// Release forgets an inode without a name, which the program has closed.
func (v *Volume) Release(number int64) {
	if n := v.inodes[number]; n != nil && n.links == 0 {
		delete(v.inodes, number)
		if n.is(Regular) {
			v.written -= n.sides[visible].written(0, MaxSize)
		}
	}
}

// Dirty reports whether a sync would have something to save.
func (v *Volume) Dirty() bool {
	return slices.ContainsFunc(v.journal, func(c *Change) bool { return c.sync != never })
}
