//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"unsafe"

	"distsim/sim/guest/internal/system/hooks"
	"distsim/sim/guest/internal/system/wire"
)

// The kernel's disk has one flat list of names. A directory gets a tag, "snapshots~2", for life; its
// files are called "snapshots~2/meta.json", and its own entry is an empty file "data~1/snapshots/=snapshots~2".
// So to rename a directory is one change of names, as it is on a real disk.
type inode struct {
	kids  map[string]*inode // of a directory
	tag   string            // of a directory, with the slash
	name  string            // in the kernel; "" if it has none
	data  []byte
	size  int // beyond data there are zeros
	ino   uint64
	mtime int64
	lock  *fd
	maps  []*mapping
}

type mapping struct {
	mem      []byte
	node     *inode
	off      int
	writable bool
}

type syncWait struct {
	slot   waiter
	failed bool
}

type disk struct {
	root     *inode
	files    []wire.Message
	seeds    [][2]string
	tags     int
	inodes   uint64
	tokens   int64
	syncs    map[int64]*syncWait
	mappings map[uintptr]*mapping
}

func (o *system) inode(dir bool) *inode {
	o.inodes++
	n := &inode{ino: o.inodes, mtime: wallClock()}
	if dir {
		n.kids = map[string]*inode{}
	}
	return n
}

func cut(s string, at byte) (before, after string, found bool) {
	for i := len(s) - 1; i >= 0; i-- {
		if s[i] == at {
			return s[:i+1], s[i+1:], true
		}
	}
	return "", s, false
}

func (o *system) bootDisk() {
	files := o.files
	o.root, o.syncs, o.mappings = o.inode(true), map[int64]*syncWait{}, map[uintptr]*mapping{}
	dirs := map[string]*inode{"": o.root}
	dir := func(tag string) *inode {
		if dirs[tag] == nil {
			dirs[tag] = o.inode(true)
			dirs[tag].tag = tag
			_, digits, _ := cut(tag[:len(tag)-1], '~')
			k := 0
			for _, d := range digits {
				k = k*10 + int(d-'0')
			}
			o.tags = max(o.tags, k)
		}
		return dirs[tag]
	}
	for _, f := range files {
		in, base, _ := cut(f.Name, '/')
		var n *inode
		if base[0] == '=' {
			n = dir(base[1:] + "/")
			in, base, _ = cut(in[:len(in)-1], '/')
		} else {
			n = o.inode(false)
			n.data, n.size = f.Data, len(f.Data)
		}
		n.name, dir(in).kids[base] = f.Name, n
	}
	etc := dir("etc~0/")
	o.root.kids["etc"] = etc
	for _, f := range o.seeds {
		n := o.inode(false)
		n.data, n.size, etc.kids[f[0]] = []byte(f[1]), len(f[1]), n
	}
	if o.root.kids["tmp"] == nil {
		o.root.kids["tmp"] = dir("tmp~0/")
	}
}

// walk finds the directory in which a path ends, and what it names there.
func (o *system) walk(at int, path string) (dir *inode, base string, n *inode, e errno) {
	trail := []*inode{o.root}
	if f := o.file(int(int32(at))); f != nil && f.node != nil && (path == "" || path[0] != '/') {
		trail[0] = f.node
	}
	n = trail[0]
	for from, i := 0, 0; i <= len(path); i++ {
		if i < len(path) && path[i] != '/' {
			continue
		}
		part := path[from:i]
		switch from = i + 1; {
		case part == "" || part == ".":
		case n == nil:
			return nil, "", nil, syscall.ENOENT
		case n.kids == nil:
			return nil, "", nil, syscall.ENOTDIR
		case part == "..":
			trail = trail[:max(1, len(trail)-1)]
			n = trail[len(trail)-1]
		default:
			dir, base, n = n, part, n.kids[part]
			trail = append(trail, n)
		}
	}
	if n == nil {
		e = syscall.ENOENT
	}
	return dir, base, n, e
}

func (n *inode) nameIn(dir *inode, base string) string {
	if n.kids != nil {
		return dir.tag + base + "/=" + n.tag[:len(n.tag)-1]
	}
	return dir.tag + base
}

func (o *system) create(dir *inode, base string, isDir bool) *inode {
	n := o.inode(isDir)
	if isDir {
		o.tags++
		n.tag = base + "~" + itoa(o.tags) + "/"
	}
	n.name, dir.kids[base] = n.nameIn(dir, base), n
	o.emit(&wire.Message{Kind: wire.Truncate, Name: n.name})
	return n
}

func (n *inode) stat(p unsafe.Pointer) (int, errno, bool) {
	s := syscall.Stat_t{Dev: 1, Ino: n.ino, Nlink: 1, Mode: syscall.S_IFREG | 0o600, Size: int64(n.size), Blksize: 4096, Mtim: syscall.NsecToTimespec(n.mtime)}
	if n.kids != nil {
		s.Mode = syscall.S_IFDIR | 0o700
	}
	*(*syscall.Stat_t)(p) = s
	return 0, 0, true
}

func (o *system) pathCall(c *call) (int, errno, bool) {
	switch c.Trap {
	case syscall.SYS_GETCWD:
		return copy(c.bytes(0), "/\x00"), 0, true
	case syscall.SYS_STATFS, syscall.SYS_FSTATFS:
		*(*syscall.Statfs_t)(c.pointer(1)) = syscall.Statfs_t{Bsize: 4096, Frsize: 4096, Blocks: 1 << 24, Bfree: 1 << 23, Bavail: 1 << 23}
		return 0, 0, true
	case syscall.SYS_TRUNCATE:
		_, _, n, e := o.walk(-1, c.text(0))
		if e == 0 {
			o.truncate(n, c.int(1))
		}
		return 0, e, true
	case syscall.SYS_MMAP:
		r, e := o.mmap(c)
		return r, e, true
	case syscall.SYS_MUNMAP, syscall.SYS_MSYNC:
		m := o.mappings[c.Args[0]]
		if m == nil {
			return 0, syscall.EINVAL, true
		}
		if o.writeBack(m); c.Trap == syscall.SYS_MSYNC {
			return 0, o.sync(m.node), true
		}
		o.unmap(m)
		return 0, 0, true
	case syscall.SYS_OPENAT, sysFstatat, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, syscall.SYS_RENAMEAT,
		syscall.SYS_FACCESSAT, 439, syscall.SYS_READLINKAT:
	default:
		return 0, 0, false
	}
	path := c.text(1)
	dir, base, n, e := o.walk(c.int(0), path)
	switch c.Trap {
	case syscall.SYS_OPENAT:
		flags := c.int(2)
		if dev, ok := o.deviceAt(path); ok {
			r, e := o.install(dev, flags)
			return r, e, true
		}
		switch {
		case n == nil && dir != nil && flags&syscall.O_CREAT != 0:
			n = o.create(dir, base, false)
		case n == nil:
			return 0, e, true
		case flags&syscall.O_EXCL != 0:
			return 0, syscall.EEXIST, true
		case n.kids == nil && flags&syscall.O_DIRECTORY != 0:
			return 0, syscall.ENOTDIR, true
		case n.kids != nil && flags&3 != syscall.O_RDONLY:
			return 0, syscall.EISDIR, true
		case flags&syscall.O_TRUNC != 0:
			o.truncate(n, 0)
		}
		r, e := o.install(&fd{node: n, flags: flags}, flags)
		return r, e, true
	case syscall.SYS_MKDIRAT:
		if n != nil {
			return 0, syscall.EEXIST, true
		} else if dir != nil {
			o.create(dir, base, true)
			e = 0
		}
		return 0, e, true
	}
	if e != 0 {
		return 0, e, true
	}
	switch c.Trap {
	case sysFstatat:
		return n.stat(c.pointer(2))
	case syscall.SYS_READLINKAT:
		return 0, syscall.EINVAL, true
	case syscall.SYS_UNLINKAT:
		switch wantsDir := c.int(2)&0x200 != 0; {
		case n.kids != nil && !wantsDir:
			return 0, syscall.EISDIR, true
		case n.kids == nil && wantsDir:
			return 0, syscall.ENOTDIR, true
		case len(n.kids) > 0 || dir == nil:
			return 0, syscall.ENOTEMPTY, true
		}
		o.emit(&wire.Message{Kind: wire.Remove, Name: n.name})
		delete(dir.kids, base)
		n.name = ""
	case syscall.SYS_RENAMEAT:
		toDir, toBase, old, e := o.walk(c.int(2), c.text(3))
		switch {
		case toDir == nil:
			return 0, e, true
		case old == n:
			return 0, 0, true
		case old != nil && old.kids != nil:
			return 0, syscall.ENOTEMPTY, true
		case old != nil:
			old.name = ""
		}
		to := n.nameIn(toDir, toBase)
		o.emit(&wire.Message{Kind: wire.Rename, Name: n.name, Data: []byte(to)})
		delete(dir.kids, base)
		n.name, toDir.kids[toBase] = to, n
	}
	return 0, 0, true
}

func (f *fd) lock(take bool) (int, errno) {
	switch n := f.node; {
	case n == nil:
	case n.lock != nil && n.lock != f:
		if take {
			return 0, syscall.EAGAIN
		}
	case take:
		n.lock = f
	default:
		n.lock = nil
	}
	return 0, 0
}

func (n *inode) read(b []byte, off int) int {
	k := max(0, min(len(b), n.size-off))
	clear(b[copy(b[:k], n.data[min(off, len(n.data)):]):k])
	return k
}

func (o *system) fileCall(f *fd, c *call) (int, errno, bool) {
	n := f.node
	switch c.Trap {
	case syscall.SYS_READ:
		if n.kids != nil {
			return 0, syscall.EISDIR, true
		}
		k := n.read(c.bytes(1), f.off)
		f.off += k
		return k, 0, true
	case syscall.SYS_PREAD64:
		return n.read(c.bytes(1), c.int(3)), 0, true
	case syscall.SYS_PWRITE64:
		r, e := o.pwrite(f, c.bytes(1), c.int(3))
		return r, e, true
	case syscall.SYS_LSEEK:
		f.off, f.list = c.int(1)+[]int{0, f.off, n.size}[c.int(2)], nil
		return f.off, 0, true
	case syscall.SYS_FSTAT:
		return n.stat(c.pointer(1))
	case syscall.SYS_FTRUNCATE:
		o.truncate(n, c.int(1))
	case syscall.SYS_FALLOCATE:
		if size := c.int(2) + c.int(3); c.int(1) == 0 && size > n.size {
			o.truncate(n, size)
		}
	case syscall.SYS_FSYNC, syscall.SYS_FDATASYNC:
		for _, m := range n.maps {
			o.writeBack(m)
		}
		return 0, o.sync(n), true
	case syscall.SYS_FLOCK:
		r, e := f.lock(c.int(1)&syscall.LOCK_UN == 0)
		return r, e, true
	case syscall.SYS_FCHMOD, syscall.SYS_FCHOWN, syscall.SYS_FADVISE64, syscall.SYS_SYNC_FILE_RANGE, syscall.SYS_READAHEAD:
	case syscall.SYS_GETDENTS64:
		if f.list == nil {
			f.list = []string{}
			for name := range n.kids {
				f.list = append(f.list, name)
			}
			slices.Sort(f.list)
		}
		b, k := c.bytes(1), 0
		for ; len(f.list) > 0; f.list = f.list[1:] {
			name, kid := f.list[0], n.kids[f.list[0]]
			size := (19 + len(name) + 8) &^ 7
			if k+size > len(b) {
				break
			} else if kid != nil {
				clear(b[k : k+size])
				b[k], b[k+16], b[k+17], b[k+18] = 1, byte(size), byte(size>>8), syscall.DT_REG
				if kid.kids != nil {
					b[k+18] = syscall.DT_DIR
				}
				copy(b[k+19:], name)
				k += size
			}
		}
		return k, 0, true
	default:
		return 0, 0, false
	}
	return 0, 0, true
}

// truncate keeps a long run of zeros from the kernel, which has no holes: after a restart the file
// ends with its last write.
func (o *system) truncate(n *inode, size int) {
	n.size, n.mtime = size, wallClock()
	if size > len(n.data)+1<<20 {
		return
	}
	if size < len(n.data) {
		n.data = n.data[:size]
	}
	if n.name != "" {
		o.emit(&wire.Message{Kind: wire.Truncate, Name: n.name, N: int64(size)})
	}
}

func (o *system) pwrite(f *fd, b []byte, off int) (int, errno) {
	if f.flags&3 == syscall.O_RDONLY {
		return 0, syscall.EBADF
	}
	o.store(f.node, b, off)
	if f.flags&syscall.O_DSYNC != 0 {
		return len(b), o.sync(f.node)
	}
	return len(b), 0
}

func (o *system) store(n *inode, b []byte, off int) {
	if more := off + len(b) - len(n.data); more > 0 {
		n.data = append(n.data, make([]byte, more)...)
	}
	copy(n.data[off:], b)
	n.size, n.mtime = max(n.size, len(n.data)), wallClock()
	for _, m := range n.maps {
		if from, to := max(off, m.off), min(off+len(b), m.off+len(m.mem)); from < to {
			copy(m.mem[from-m.off:], n.data[from:to])
		}
	}
	for n.name != "" && len(b) > 0 {
		k := min(len(b), wire.MaxData)
		o.emit(&wire.Message{Kind: wire.Write, Name: n.name, N: int64(off), Data: b[:k]})
		b, off = b[k:], off+k
	}
}

// sync holds up the calling goroutine alone.
func (o *system) sync(n *inode) errno {
	if n == nil || n.kids == nil && n.name == "" {
		return 0
	}
	o.tokens++
	m, w := wire.Message{Kind: wire.Sync, ID: o.tokens}, new(syncWait)
	if n.kids == nil {
		m.Name = n.name
	}
	o.syncs[m.ID] = w
	o.flushNetwork()
	o.emit(&m)
	if o.wait(&w.slot, 0); w.failed {
		return syscall.EIO
	}
	return 0
}

// mmap gives real anonymous memory that follows the file. What is stored there reaches the file at
// the next sync or munmap.
func (o *system) mmap(c *call) (int, errno) {
	at, _, e := hooks.Runtime.Syscall(syscall.SYS_MMAP, 0, c.Args[1], syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANON|syscall.MAP_NORESERVE, ^uintptr(0), 0)
	if e != 0 {
		return 0, errno(e)
	}
	m := &mapping{mem: unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), c.Args[1]), off: c.int(5)}
	if f := o.file(int(int32(c.Args[4]))); f != nil && f.node != nil {
		m.node, m.writable = f.node, c.int(2)&syscall.PROT_WRITE != 0 && c.int(3)&syscall.MAP_SHARED != 0
		copy(m.mem, f.node.data[min(m.off, len(f.node.data)):])
		f.node.maps = append(f.node.maps, m)
	}
	o.mappings[at] = m
	return int(at), 0
}

func (o *system) writeBack(m *mapping) {
	var page [4096]byte
	for at := 0; m.writable && at < len(m.mem) && m.off+at < m.node.size; at += len(page) {
		k := m.node.read(page[:min(len(page), len(m.mem)-at)], m.off+at)
		if string(page[:k]) != string(m.mem[at:at+k]) {
			o.store(m.node, m.mem[at:at+k], m.off+at)
		}
	}
}

func (o *system) unmap(m *mapping) {
	at := uintptr(unsafe.Pointer(&m.mem[0]))
	if m.node != nil {
		m.node.maps = slices.DeleteFunc(m.node.maps, func(x *mapping) bool { return x == m })
	}
	delete(o.mappings, at)
	hooks.Runtime.Syscall(syscall.SYS_MUNMAP, at, uintptr(len(m.mem)), 0, 0, 0, 0)
}

type fd struct {
	node  *inode
	off   int
	flags int
	list  []string
}

func (o *system) file(n int) *fd {
	if d := o.description(n); d != nil {
		f, _ := d.resource.(*fd)
		return f
	}
	return nil
}

func (f *fd) read(_ *description, b []byte) (int, errno) {
	if f.node.kids != nil {
		return 0, syscall.EISDIR
	}
	k := f.node.read(b, f.off)
	f.off += k
	return k, 0
}

func (f *fd) write(_ *description, b []byte) (int, errno) {
	if f.flags&syscall.O_APPEND != 0 {
		f.off = f.node.size
	}
	f.off += len(b)
	return sys.pwrite(f, b, f.off-len(b))
}
func (f *fd) stat(st *syscall.Stat_t) { f.node.stat(unsafe.Pointer(st)) }
func (f *fd) close(*description) {
	if f.node.lock == f {
		f.node.lock = nil
	}
}

func (o *system) fileControl(d *description, c *call) (int, errno) {
	if f, ok := d.resource.(*fd); ok && (c.int(1) == 37 || c.int(1) == 38) {
		return f.lock((*syscall.Flock_t)(c.pointer(2)).Type != syscall.F_UNLCK)
	}
	return 0, 0
}

func (o *system) diskEvent(m *wire.Message) {
	switch last := len(o.files) - 1; {
	case m.Kind == wire.Seed:
		o.seeds = append(o.seeds, [2]string{m.Name[len("/etc/"):], string(m.Data)})
	case m.Kind == wire.File && last >= 0 && o.files[last].Name == m.Name:
		o.files[last].Data = append(o.files[last].Data, m.Data...)
	case m.Kind == wire.File:
		o.files = append(o.files, wire.Message{Name: m.Name, Data: slices.Clone(m.Data)})
	case m.Kind == wire.Synced:
		w := o.syncs[m.ID]
		delete(o.syncs, m.ID)
		w.failed = m.Errno != 0
		w.slot.wake()
	}
}

func (o *system) initDisk() {
	o.answer(0, 0, syscall.SYS_UMASK, syscall.SYS_MADVISE, syscall.SYS_FCHMODAT, syscall.SYS_UTIMENSAT)
	for _, trap := range []int{syscall.SYS_GETCWD, syscall.SYS_STATFS, syscall.SYS_FSTATFS, syscall.SYS_TRUNCATE, syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MSYNC,
		syscall.SYS_OPENAT, sysFstatat, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, syscall.SYS_RENAMEAT, syscall.SYS_FACCESSAT, 439, syscall.SYS_READLINKAT} {
		o.calls[trap] = func(c *call) (int, errno) { r, e, _ := o.pathCall(c); return r, e }
	}
	for _, trap := range []int{syscall.SYS_PREAD64, syscall.SYS_PWRITE64, syscall.SYS_LSEEK, syscall.SYS_FTRUNCATE, syscall.SYS_FALLOCATE, syscall.SYS_FSYNC, syscall.SYS_FDATASYNC,
		syscall.SYS_FLOCK, syscall.SYS_FCHMOD, syscall.SYS_FCHOWN, syscall.SYS_FADVISE64, syscall.SYS_SYNC_FILE_RANGE, syscall.SYS_READAHEAD, syscall.SYS_GETDENTS64} {
		o.onDescriptor(trap, func(d *description, c *call) (int, errno) {
			f, ok := d.resource.(*fd)
			if !ok {
				return 0, syscall.EINVAL
			}
			r, e, _ := o.fileCall(f, c)
			return r, e
		})
	}
}
