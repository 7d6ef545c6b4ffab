package volume

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"distsim/internal/guests"
)

// Options say how an incarnation mounts a volume.
type Options struct {
	FileSystem guests.FileSystem

	// Strict applies the rules of POSIX, whatever FileSystem is: a name is durable only when its own directory is
	// synced. Otherwise names are saved in order, by each sync that commits the log; see [Volume.Sync].
	Strict bool

	// SafeAppend keeps a crash from leaving a file longer than the appended data that has survived.
	SafeAppend bool

	// Writeback lets ext4 and xfs save changes as they age; see [Volume.WriteBackOld].
	Writeback bool

	// Layered says that the program has a lower layer of files, whose names it removes with a [Whiteout].
	Layered bool

	// Flat is for a handler: all files are in the root, and any text is a name.
	Flat bool

	// MaxUnsynced limits the memory of the journal: beyond it the oldest changes become durable. 0: no limit.
	MaxUnsynced int64

	// Image is what a machine's volume is made from, if it has none yet or has been wiped; see [NewFrom].
	Image *Image

	// Renew has such a new volume take the place of the machine's, with only the directories in Keep; see [Renewed].
	Renew bool
	Keep  []string

	// Grafts are directories that a new volume starts with, by clean absolute path.
	Grafts map[string]*Image

	Dirs  []string          // exist afterwards; clean absolute paths
	Files map[string]string // likewise, with this content
	Time  int64             // of what Mount creates
}

// Mount begins an incarnation. It plants the directories and files of the options, with their parents, in
// place of whatever else has their names. They are durable at once, unless the previous process has left
// changes that are not.
func (v *Volume) Mount(opt Options) {
	v.system, v.strict = opt.FileSystem, opt.Strict || opt.FileSystem == guests.POSIX
	v.safeAppend, v.maxUnsynced = opt.SafeAppend, opt.MaxUnsynced
	v.layered, v.anyNames = opt.Layered, opt.Flat
	v.writesBack = opt.Writeback
	v.inodes, v.root.links = map[int64]*inode{Root: v.root}, 1
	v.renames++
	v.walk(visible, func(dir *inode, name string, n *inode) {
		if v.inodes[n.number] == nil {
			v.inodes[n.number], n.links, n.seeded = n, 0, false
			n.sides[visible].parent, n.sides[visible].name = dir, name
		}
		n.links++
	})
	v.Evict(NextMount, func(int64) bool { return false })
	clean := len(v.journal) == 0
	for _, path := range opt.Dirs {
		v.plantDir(path, opt.Time)
	}
	for _, path := range slices.Sorted(maps.Keys(opt.Files)) {
		v.plantFile(path, opt.Files[path], opt.Time)
	}
	if clean {
		for _, c := range v.journal {
			v.save(c)
		}
		v.journal, v.unsynced = nil, 0
	}
	v.stale, v.written = nil, 0
	for _, n := range slices.Sorted(maps.Keys(v.inodes)) {
		if f := v.inodes[n]; f.is(Regular) {
			v.written += f.sides[visible].written(0, MaxSize)
		}
	}
}

func (v *Volume) plantDir(path string, time int64) *inode {
	dir := v.root
	for _, name := range strings.Split(path, "/")[1:] {
		n := dir.sides[visible].entries[name]
		if n == nil || !n.is(Directory) {
			n = v.plant(dir, name, Directory|0o755, time)
		}
		dir = n
	}
	return dir
}

func (v *Volume) plantFile(path, text string, time int64) {
	slash := strings.LastIndexByte(path, '/')
	dir, name := v.plantDir(path[:slash], time), path[slash+1:]
	n, size := dir.sides[visible].entries[name], int64(len(text))
	if n == nil || !n.is(Regular) || n.sides[visible].size != size || string(n.sides[visible].flatten(size)) != text {
		n = v.plant(dir, name, Regular|0o644, time)
		n.sides[visible].write(extent{0, []byte(text)})
		n.sides[durable].content = content{size, slices.Clone(n.sides[visible].extents)}
	}
	n.seeded = true
}

func (v *Volume) plant(dir *inode, name string, mode uint32, time int64) *inode {
	n := newInode(v.next, mode, time)
	v.Do(&Change{
		Op: Op{Kind: Create, Name: name, Time: time}, Path: label(dir, name, n),
		file: n, dir: dir, replaced: dir.sides[visible].entries[name],
	})
	return n
}

// An Entry is a name, and the inode that it means. The root has no Dir and no Name.
type Entry struct {
	Dir, File  int64
	Name       string
	Mode       uint32
	Size, Time int64
	Owner      int64
}

// List passes on all that is visible: a directory before its entries, and the bytes of a file after its
// first name. It returns the number that the next Create must have.
func (v *Volume) List(entry func(Entry), data func(file, off int64, b []byte)) (next int64) {
	listed := map[*inode]bool{}
	list := func(dir int64, name string, n *inode) {
		f := &n.sides[visible]
		entry(Entry{dir, n.number, name, f.mode, f.size, f.mtime, f.owner})
		if !listed[n] {
			listed[n] = true
			for _, e := range f.extents {
				data(n.number, e.off, e.data)
			}
		}
	}
	list(0, "", v.root)
	v.walk(visible, func(dir *inode, name string, n *inode) { list(dir.number, name, n) })
	return v.next
}

// Flat reports whether the volume is mounted with that option.
func (v *Volume) Flat() bool { return v.anyNames }

// Next is the number that the next Create must have.
func (v *Volume) Next() int64 { return v.next }

// Extents yields the visible bytes of a file from an offset on, by offset and without the holes.
func (v *Volume) Extents(file, from int64) iter.Seq2[int64, []byte] {
	return func(yield func(int64, []byte) bool) {
		n := v.inodes[file]
		if n == nil {
			return
		}
		f := &n.sides[visible]
		for _, e := range f.extents[f.after(from):] {
			if e = e.clip(from, MaxSize); !yield(e.off, e.data) {
				return
			}
		}
	}
}
