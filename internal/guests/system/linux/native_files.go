//go:build linux && amd64

package linux

import (
	"cmp"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

// An Entry describes an inode that is not on the disk. It is read-only unless it is Lower.
type Entry struct {
	Mode      uint32
	Size      int // of a file with a Source
	Time      int64
	Text      string // of a symbolic link, or of a file without a Source
	Source    Source
	Transient bool // it is looked up anew each time

	Lower  bool // it is copied to the disk when it changes; see disk_overlay.go
	Pinned bool // a Lower one is a mount point

	UID, GID uint32
	Number   int64 // that stat shows for a Lower one, which has so many Links; 0: any
	Links    int
}

// A Source supplies the entries of a directory, or the bytes of a file. If that of a file has a method Named, it is called
// whenever a path leads there.
type Source interface {
	Lookup(name string) *Entry // nil: there is none
	Names() []string
	Read(b []byte, off int)
}

// sourced adapts a Source.
type sourced struct {
	k *Kernel
	Source
}

func (p sourced) lookup(dir *inode, name string) *inode {
	e := p.Lookup(name)
	if e == nil {
		return nil
	}
	n := p.k.inodeOf(e)
	if dir.sealed {
		n.seal()
	}
	if e.Transient {
		n.parent = dir
		n.name = name
		n.links = 1
	} else {
		dir.attach(name, n)
	}
	return n
}

func (p sourced) named() {
	if s, ok := p.Source.(interface{ Named() }); ok {
		s.Named()
	}
}

func (p sourced) has(name string) bool { return p.Lookup(name) != nil }

func (p sourced) list(dir *inode) {
	for _, name := range p.Names() {
		dir.lookup(name)
	}
}

func (p sourced) readAt(b []byte, off int) { p.Read(b, off) }

// A fixedText provides the bytes of a small file or link, for which a page of its own would be a waste.
type fixedText string

func (fixedText) lookup(*inode, string) *inode { return nil }
func (fixedText) list(*inode)                  {}
func (t fixedText) readAt(b []byte, off int)   { copy(b, t[off:]) }

func (k *Kernel) volatile(mode uint32) *inode {
	k.s.nextVolatile++
	return &inode{number: k.s.nextVolatile - 1, mode: mode}
}

func (k *Kernel) inodeOf(e *Entry) *inode {
	n := k.volatile(e.Mode)
	n.size = e.Size
	n.mtime = e.Time
	n.readOnly = !e.Lower
	n.uid, n.gid = e.UID, e.GID
	if e.Lower {
		n.layer = &layer{shown: cmp.Or(e.Number, n.number), links: e.Links, pinned: e.Pinned}
	}
	if e.Text != "" {
		n.size = len(e.Text)
		n.provider = fixedText(e.Text)
	}
	if e.Source != nil {
		n.provider = sourced{k, e.Source}
	}
	return n
}

// Mount puts an entry at a clean absolute path. What is there already stays, and so does a whiteout.
func (k *Kernel) Mount(at string, e *Entry) {
	if k.isHidden(at) {
		return
	}
	dir, missing := k.s.existing(atCwd, path.Dir(at), 0)
	if missing != 0 {
		k.Mount(path.Dir(at), &Entry{Mode: syscall.S_IFDIR | 0o755})
		dir, _ = k.s.existing(atCwd, path.Dir(at), 0)
	}
	if dir == nil || !dir.isDir() {
		return
	}
	if dir.layer != nil {
		dir.layer.mounted = append(dir.layer.mounted, path.Base(at))
	}
	if old := dir.lookup(path.Base(at)); old != nil {
		k.merge(old, e)
	} else {
		dir.attach(path.Base(at), k.inodeOf(e))
	}
}

// MountRoot puts a directory below the whole disk. It precedes all other mounts.
func (k *Kernel) MountRoot(e *Entry) { k.merge(k.s.root, e) }

// MountMemory puts an empty directory in memory at a clean absolute path. It takes over what the disk has there, which
// are the files that the node gets at each boot.
func (k *Kernel) MountMemory(at string) {
	k.Mount(at, &Entry{Mode: syscall.S_IFDIR})
	l, e := k.s.locate(atCwd, at, followNever)
	if e != 0 || l.node == nil {
		return
	}
	n := k.volatile(syscall.S_IFDIR | 0o1777)
	for _, planted := range l.node.entries {
		n.attach(planted.name, planted.node)
	}
	l.dir.detach(l.name)
	l.dir.attach(l.name, n)
}

// MarkShared says that other nodes have the directory at a path too.
func (k *Kernel) MarkShared(at string) {
	if l, e := k.s.locate(atCwd, at, followAlways); e == 0 && l.node != nil {
		l.node.shared, k.s.hasShared = true, true
	}
}

// Seal makes a volume read-only. It follows all mounts, so that those within the volume stay as they are.
func (k *Kernel) Seal(at string, isMountPoint func(path string) bool) {
	top, e := k.s.existing(atCwd, at, 0)
	if e != 0 {
		return
	}
	var visit func(n *inode, name string)
	visit = func(n *inode, name string) {
		n.seal()
		for _, child := range n.entries {
			if below := path.Join(name, child.name); !isMountPoint(below) {
				visit(child.node, below)
			}
		}
	}
	visit(top, at)
}

func (n *inode) seal() { n.sealed, n.readOnly = true, true }

// isHidden reports whether a whiteout hides a path, or a directory above it.
func (k *Kernel) isHidden(at string) bool {
	dir := k.s.root
	for name := range strings.SplitSeq(at[1:], "/") {
		if dir.hides(name) {
			return true
		}
		i, found := dir.search(name)
		if !found {
			return false
		}
		dir = dir.entries[i].node
	}
	return false
}

// merge has a directory show the entries of another beside its own.
func (k *Kernel) merge(dir *inode, e *Entry) {
	if e != nil && e.Lower && !dir.isVolatile() {
		dir.overlay(e.Pinned)
	}
	if e == nil || e.Source == nil || e.Mode&syscall.S_IFMT != syscall.S_IFDIR || !dir.isDir() || dir.provider != nil {
		return
	}
	dir.provider = sourced{k, e.Source}
	if k.s.hasImage && !dir.owned && e.Lower { // the simulator has planted it
		dir.mode, dir.uid, dir.gid = e.Mode, e.UID, e.GID
	}
	for _, child := range dir.entries {
		if !dir.hides(child.name) {
			k.merge(child.node, e.Source.Lookup(child.name))
		}
	}
}

// A File is an inode that the tracer executes or maps. Equal values mean the same inode, and the zero value none.
type File struct {
	s    *system
	node *inode
}

// Executable finds a file for execve, and returns its path without symbolic links. A file of the disk without an owner
// needs no x bit, since those of Program.Files have none.
func (k *Kernel) Executable(name string) (f File, resolved string, e syscall.Errno) {
	l, e := k.s.locate(atCwd, name, followAlways)
	k.s.noteSought(&l)
	switch {
	case e != 0:
		return f, "", e
	case l.node == nil:
		return f, "", syscall.ENOENT
	case !l.node.isRegular() || (l.node.readOnly || l.node.isLower() || l.node.owned) && l.node.mode&0o111 == 0:
		return f, "", syscall.EACCES
	}
	k.s.noteAccess(l.node, mayExecute)
	return File{k.s, l.node}, k.resolved(&l), 0
}

func (k *Kernel) resolved(l *location) string { return path.Join(k.s.pathOf(l.dir), l.name) }

// Mappable finds the file for mmap; none for /dev/zero. stores says whether the mapping can ever change it.
func (k *Kernel) Mappable(fd int, shared, writable bool) (f File, name string, stores bool, e syscall.Errno) {
	m := mapping{shared: shared, written: writable}
	if e = k.s.findMapped(&m, fd); e != 0 || m.node == nil {
		return f, "", false, e
	}
	return File{k.s, m.node}, k.openFile(fd).path, shared && m.mayWrite, 0
}

// Owner returns the mode of the file, and its user and group.
func (f File) Owner() (mode, uid, gid uint32) { return f.node.mode, f.node.uid, f.node.gid }

// Size is in bytes.
func (f File) Size() int { return f.node.size }

// Source is that of the file's [Entry], or nil.
func (f File) Source() Source {
	p, _ := f.node.provider.(sourced)
	return p.Source
}

// ReadAt implements [io.ReaderAt]. It meets no fault.
func (f File) ReadAt(b []byte, off int64) (n int, err error) {
	if 0 <= off && int(off) < f.node.size {
		n = f.s.readFile(f.node, b, int(off))
	}
	if n < len(b) {
		err = io.EOF
	}
	return n, err
}

// Sync is msync for a range of the file.
func (f File) Sync(from, to int) syscall.Errno {
	f.s.writeBack(f.node, from, to)
	return f.s.awaitSync(f.node.number, wire.DataOnly)
}

// A Mirror is memory of the tracer that holds a file from its start, and that processes map in its place.
type Mirror struct {
	s *system
	m *mapping
}

// Mirror fills zeroed memory with the file, and keeps it up to date.
func (f File) Mirror(view []byte, memory SharedMemory) Mirror {
	m := &mapping{at: uintptr(unsafe.Pointer(&view[0])), length: len(view), node: f.node, shared: true, memory: memory}
	f.s.fetch(f.node)
	m.load(0)
	f.s.addMapping(m)
	if f.node.isVolatile() { // no crash and no step needs its stores
		f.s.mappings = withoutMapping(f.s.mappings, m)
	}
	return Mirror{f.s, m}
}

// TakeStores has changes of the memory reach the file from now on.
func (r Mirror) TakeStores() {
	if !r.m.written {
		r.m.written = true
		r.s.announceStores(r.m)
	}
}

// Close writes the memory back. The tracer may then free it.
func (r Mirror) Close() { r.s.dropMapping(r.m) }

func (k *Kernel) initOpen() {
	k.extend(syscall.SYS_OPENAT, k.openat)
	k.extend(syscall.SYS_MKNODAT, k.mknodat)
	k.s.calls[sysMemfdCreate] = k.memfdCreate
	k.s.onDescriptor(syscall.SYS_FSTAT, func(d *description, c *call) (int, errno) { return k.stat(d, c.pointer(1)) })
	k.extend(sysFstatat, k.fstatat)
	k.extend(syscall.SYS_FACCESSAT, k.faccessat)
	k.extend(sysFaccessat2, k.faccessat)
}

// stat numbers pipes and sockets, or programs would take any two for the same file.
func (k *Kernel) stat(d *description, to unsafe.Pointer) (int, errno) {
	const device = 3
	st := (*syscall.Stat_t)(to)
	d.stat(st)
	if p, ok := d.resource.(pollable); ok && st.Ino == 0 {
		r := p.ready()
		if r.inode == 0 {
			k.lastInode++
			r.inode = k.lastInode
		}
		st.Dev, st.Ino = device, uint64(r.inode)
	}
	return 0, 0
}

func (k *Kernel) fstatat(c *call, inner handler) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	flags := c.int(3)
	fd := -1
	if pathname == "" && flags&atEmptyPath != 0 { // the fstat of C libraries
		fd = dirfd
	} else if flags&atNoFollow == 0 {
		fd = descriptorNamed(pathname)
	}
	if d := k.s.description(fd); d != nil {
		return k.stat(d, c.pointer(2))
	}
	return inner(c)
}

// faccessat also finds a descriptor whose link in /proc leads to no file.
func (k *Kernel) faccessat(c *call, inner handler) (int, errno) {
	pathname := c.text(1)
	_, e := inner(c)
	if e == syscall.ENOENT && k.s.description(descriptorNamed(pathname)) != nil {
		e = 0
	}
	return 0, e
}

func (k *Kernel) openat(c *call, inner handler) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	flags := c.int32(2)
	if fd := descriptorNamed(pathname); k.s.description(fd) != nil {
		return k.reopen(fd, flags)
	}
	fd, e := inner(c)
	f := k.openFile(fd)
	if e != 0 || f == nil {
		return fd, e
	}
	if l, e := k.s.locate(dirfd, pathname, followAlways); e == 0 {
		f.path = k.resolved(&l)
	}
	kind := f.node.mode & syscall.S_IFMT
	if f.flags&openPath != 0 || kind != syscall.S_IFIFO && kind != syscall.S_IFSOCK {
		return fd, 0
	}
	k.s.closeDescriptor(fd) // the inner call has opened it as a file
	if kind == syscall.S_IFSOCK {
		return 0, syscall.ENXIO
	}
	return k.openFIFO(f.node, f.flags)
}

// descriptorNamed returns the descriptor that a path stands for, or -1.
func descriptorNamed(name string) int {
	if fd := slices.Index([]string{"/dev/stdin", "/dev/stdout", "/dev/stderr"}, name); fd >= 0 {
		return fd
	}
	if dir, base := path.Split(name); dir == "/dev/fd/" || dir == "/proc/self/fd/" {
		if fd, err := strconv.Atoi(base); err == nil {
			return fd
		}
	}
	return -1
}

// reopen opens a file anew, even if it has no name, and duplicates any other descriptor.
func (k *Kernel) reopen(fd, flags int) (int, errno) {
	f := k.openFile(fd)
	switch {
	case f == nil:
		return k.s.duplicate(k.s.description(fd), 0)
	case flags&(syscall.O_ACCMODE|syscall.O_TRUNC) != 0 && (f.node.readOnly || !f.node.isRegular()):
		return 0, syscall.EACCES
	case flags&syscall.O_TRUNC != 0:
		k.s.truncate(f.node, 0) // needs no space
	case flags&syscall.O_ACCMODE != 0:
		k.s.copyUp(f.node)
	}
	return k.openInode(f.node, f.path, flags)
}

func (k *Kernel) openInode(n *inode, name string, flags int) (int, errno) {
	n.uses++
	return k.s.install(&openFile{s: k.s, node: n, flags: flags, path: name}, flags)
}

func (k *Kernel) memfdCreate(c *call) (int, errno) {
	const onExec = 1
	name, flags := c.text(0), c.int32(1)
	fd, e := k.openInode(k.volatile(syscall.S_IFREG|0o777), "/memfd:"+name+" (deleted)", syscall.O_RDWR)
	if e == 0 {
		k.files.closeOnExec[fd] = flags&onExec != 0
	}
	return fd, e
}
