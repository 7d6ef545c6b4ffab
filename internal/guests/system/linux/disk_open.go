//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// Flags of open(2) that package syscall lacks.
const (
	openPath    = 0x200000
	openTmpfile = 0x400000
)

// An openFile is one opening of a file or a directory.
type openFile struct {
	s      *system
	node   *inode
	flags  int // as it was opened; the description has those that can change
	offset int
	listed string // of a directory: the last name that getdents has returned

	path    string // by which a native program has opened it
	process int32  // not 0: it is no opening, but owns the locks of this process
}

func (f *openFile) readable() bool {
	mode := f.flags & syscall.O_ACCMODE
	return f.flags&openPath == 0 && (mode == syscall.O_RDONLY || mode == syscall.O_RDWR)
}

func (f *openFile) writable() bool {
	mode := f.flags & syscall.O_ACCMODE
	return mode == syscall.O_WRONLY || mode == syscall.O_RDWR
}

func (f *openFile) stat(st *syscall.Stat_t) { f.node.stat(st) }

func (f *openFile) close(*description) {
	f.unlock()
	if n := f.node; n.emptied && f.s.rules.Has(semantics.FileSystems) {
		n.emptied = false
		f.s.emit(&wire.Message{Kind: wire.Rewritten, ID: n.number})
	}
	switch {
	case f.writable():
		f.node.notify(syscall.IN_CLOSE_WRITE)
	case f.readable():
		f.node.notify(syscall.IN_CLOSE_NOWRITE)
	}
	f.s.release(f.node)
}

// onFile registers a call whose first argument is the descriptor of a file. On a socket or a device it returns other.
func (s *system) onFile(trap int, other errno, h func(*openFile, *call) (int, errno)) {
	s.onDescriptor(trap, func(d *description, c *call) (int, errno) {
		f, ok := d.resource.(*openFile)
		switch {
		case !ok:
			return 0, other
		case f.flags&openPath != 0:
			return 0, syscall.EBADF
		}
		return h(f, c)
	})
}

func (s *system) openat(c *call) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	flags := c.int32(2)
	mode := uint32(c.int(3))
	if flags&openPath != 0 { // it ignores the other flags
		flags &= openPath | syscall.O_DIRECTORY | syscall.O_NOFOLLOW | syscall.O_CLOEXEC
	}
	switch {
	case s.outOfDescriptors():
		return 0, syscall.EMFILE
	case flags&openTmpfile != 0 && !s.rules.Has(semantics.QuietTmpfile):
		return s.refuse("open with O_TMPFILE", syscall.EOPNOTSUPP)
	case flags&openTmpfile != 0: // as on the file systems that lack it, so libraries do without
		return 0, syscall.EOPNOTSUPP
	}
	n, created, e := s.findOrCreate(dirfd, pathname, flags, mode)
	switch {
	case e != 0:
		return 0, e
	case flags&syscall.O_DIRECTORY != 0 && !n.isDir():
		return 0, syscall.ENOTDIR
	case n.isSymlink() && flags&openPath == 0:
		return 0, syscall.ELOOP
	case n.isDir() && flags&(syscall.O_ACCMODE|syscall.O_CREAT|syscall.O_TRUNC) != 0:
		return 0, syscall.EISDIR
	case n.device != nil:
		return s.install(*n.device, flags)
	case n.readOnly && flags&(syscall.O_ACCMODE|syscall.O_TRUNC) != 0:
		return 0, syscall.EROFS
	case flags&openPath == 0:
		n.notify(syscall.IN_OPEN)
	}
	if !created {
		s.noteOpening(n, flags)
	}
	switch {
	case flags&syscall.O_TRUNC != 0 && !created:
		s.truncate(n, 0) // needs no space
	case flags&syscall.O_ACCMODE != 0:
		s.copyUp(n)
	}
	if e := s.copyContent(n); e != 0 {
		return 0, e
	}
	n.uses++
	return s.install(&openFile{s: s, node: n, flags: flags}, flags)
}

func (s *system) findOrCreate(at int, path string, flags int, perm uint32) (n *inode, created bool, e errno) {
	if flags&syscall.O_CREAT == 0 {
		how := 0
		if flags&syscall.O_NOFOLLOW != 0 {
			how = atNoFollow
		}
		n, e = s.existing(at, path, how)
		return n, false, e
	}
	if flags&syscall.O_DIRECTORY != 0 {
		return nil, false, syscall.EINVAL
	}
	follow := followToCreate
	if flags&(syscall.O_NOFOLLOW|syscall.O_EXCL) != 0 {
		follow = followNever
	}
	l, e := s.locate(at, path, follow)
	if flags&syscall.O_EXCL != 0 || e != 0 { // otherwise it has looked only once it reads
		s.noteSought(&l)
	}
	switch {
	case e != 0:
		return nil, false, e
	case l.slash && !l.special():
		return nil, false, syscall.EISDIR
	case l.node != nil && flags&syscall.O_EXCL != 0:
		return nil, false, syscall.EEXIST
	case l.node != nil:
		return l.node, false, 0
	}
	n, e = s.create(&l, syscall.S_IFREG|perm&0o7777&^s.umask, "")
	return n, true, e
}
