//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
)

func (s *system) initNames() {
	s.calls[syscall.SYS_MKDIRAT] = s.mkdirat
	s.calls[syscall.SYS_SYMLINKAT] = s.symlinkat
	s.calls[syscall.SYS_READLINKAT] = s.readlinkat
	s.calls[syscall.SYS_LINKAT] = s.linkat
	s.calls[syscall.SYS_UNLINKAT] = s.unlinkat
	s.calls[syscall.SYS_RENAMEAT] = func(c *call) (int, errno) { return s.renameat(c, 0) }
	s.calls[sysRenameat2] = func(c *call) (int, errno) { return s.renameat(c, c.int32(4)) }
	s.calls[syscall.SYS_MKNODAT] = func(*call) (int, errno) {
		return s.refuse("making a named pipe or a device", syscall.EPERM)
	}
}

// vacant resolves a path that is about to be created.
func (s *system) vacant(at int, path string, isDir bool) (location, errno) {
	l, e := s.locate(at, path, followNever)
	switch {
	case e != 0:
	case l.node != nil:
		e = syscall.EEXIST
	case l.slash && !isDir:
		e = syscall.ENOENT
	}
	return l, e
}

// mayChange returns an error unless a location can get or lose its name.
func (s *system) mayChange(l *location) errno {
	switch {
	case l.dir.links == 0:
		return syscall.ENOENT
	case l.dir == s.devices, l.dir.readOnly, l.node != nil && l.node.readOnly:
		return syscall.EROFS
	case l.node == s.devices:
		return syscall.EBUSY
	}
	s.noteAccess(l.dir, mayWrite)
	return mayChangeLayer(l)
}

// create makes an inode at a vacant location. A symbolic link has a target.
func (s *system) create(l *location, mode uint32, target string) (*inode, errno) {
	e, next := s.mayChange(l), &s.nextInode
	if l.dir.inMemory() {
		next = &s.nextVolatile
	}
	if e != 0 {
		return nil, e
	}
	mode, group := s.inherit(l.dir, mode)
	s.copyUp(l.dir)
	m := wire.NewCreate(l.dir.number, l.name, *next, mode, []byte(target))
	if s.hasImage {
		m.N = wire.Owner(s.user, group)
	}
	if e := s.request(m); e != 0 {
		return nil, e
	}
	n := s.newInode(*next, mode, wallClock())
	n.gid, n.owned = group, s.hasImage
	*next++
	n.store(0, []byte(target))
	l.dir.attach(l.name, n)
	l.dir.modified()
	l.notify(n, syscall.IN_CREATE, 0)
	return n, 0
}

// inherit applies the set-group-ID bit of a directory to a new inode.
func (s *system) inherit(dir *inode, mode uint32) (newMode, group uint32) {
	if !s.hasImage || dir.mode&syscall.S_ISGID == 0 {
		return mode, s.group
	}
	if mode&syscall.S_IFMT == syscall.S_IFDIR {
		mode |= syscall.S_ISGID
	}
	return mode, dir.gid
}

func (s *system) mkdirat(c *call) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	mode := uint32(c.int(2))
	l, e := s.vacant(dirfd, pathname, true)
	if e == 0 {
		_, e = s.create(&l, syscall.S_IFDIR|mode&0o1777&^s.umask, "")
	}
	return 0, e
}

func (s *system) symlinkat(c *call) (int, errno) {
	target := c.text(0)
	newdirfd := c.fd(1)
	linkpath := c.text(2)
	switch {
	case target == "":
		return 0, syscall.ENOENT
	case len(target) > maxPath:
		return 0, syscall.ENAMETOOLONG
	}
	l, e := s.vacant(newdirfd, linkpath, false)
	if e == 0 {
		_, e = s.create(&l, syscall.S_IFLNK|0o777, target)
	}
	return 0, e
}

func (s *system) readlinkat(c *call) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	bufsiz := c.int(3)
	n, e := s.existing(dirfd, pathname, atNoFollow)
	switch {
	case e != 0:
		return 0, e
	case !n.isSymlink() || bufsiz <= 0:
		return 0, syscall.EINVAL
	}
	return copy(c.bytes(2), n.target()), 0
}

func (s *system) linkat(c *call) (int, errno) {
	olddirfd, oldpath := c.fd(0), c.text(1)
	newdirfd, newpath := c.fd(2), c.text(3)
	flags := c.int(4)
	how := flags & atEmptyPath
	if flags&atFollow == 0 {
		how |= atNoFollow
	}
	n, e := s.existing(olddirfd, oldpath, how)
	if e != 0 {
		return 0, e
	}
	l, e := s.vacant(newdirfd, newpath, false)
	if e == 0 {
		e = s.link(n, &l)
	}
	return 0, e
}

func (s *system) link(n *inode, l *location) errno {
	switch e := s.mayChange(l); {
	case e != 0:
		return e
	case n.device != nil, n.readOnly, n.inMemory() != l.dir.inMemory():
		return syscall.EXDEV
	case n.isDir():
		return syscall.EPERM
	case n.links == 0:
		return syscall.ENOENT
	}
	s.copyUp(n)
	s.copyUp(l.dir)
	e := s.request(wire.NewLink(l.dir.number, l.name, n.number))
	if e == 0 {
		l.dir.attach(l.name, n)
		l.dir.modified()
		n.ctime = wallClock()
		n.notifySelf(syscall.IN_ATTRIB)
		l.notify(n, syscall.IN_CREATE, 0)
	}
	return e
}

func (s *system) unlinkat(c *call) (int, errno) {
	dirfd := c.fd(0)
	pathname := c.text(1)
	flags := c.int32(2)
	if flags&^atRemoveDir != 0 {
		return 0, syscall.EINVAL
	}
	l, e := s.locate(dirfd, pathname, followNever)
	s.noteSought(&l)
	switch {
	case e != 0:
	case l.node == nil:
		e = syscall.ENOENT
	case flags == atRemoveDir:
		e = s.mayRemoveDir(&l)
	case l.node.isDir():
		e = syscall.EISDIR
	case l.slash:
		e = syscall.ENOTDIR
	default:
		e = s.mayChange(&l)
	}
	if e != 0 {
		return 0, e
	}
	s.hide(&l)
	if !l.node.isLower() {
		s.record(wire.NewUnlink(l.dir.number, l.name))
	}
	s.removeLink(&l)
	l.notify(l.node, syscall.IN_DELETE, 0)
	return 0, 0
}

func (s *system) mayRemoveDir(l *location) errno {
	switch {
	case l.name == "":
		return syscall.EBUSY
	case l.name == ".":
		return syscall.EINVAL
	case !l.node.isDir():
		return syscall.ENOTDIR
	case l.name == ".." || len(l.node.allEntries()) > 0:
		return syscall.ENOTEMPTY
	}
	return s.mayChange(l)
}

func (s *system) remove(l *location) {
	l.dir.detach(l.name)
	l.dir.modified()
	s.discard(l.node)
}

// removeLink is remove for a name that is not moved.
func (s *system) removeLink(l *location) {
	if !l.node.isDir() {
		l.node.notifySelf(syscall.IN_ATTRIB)
	}
	s.remove(l)
}

const renameNoReplace = 1

func (s *system) renameat(c *call, flags int) (int, errno) {
	olddirfd, oldpath := c.fd(0), c.text(1)
	newdirfd, newpath := c.fd(2), c.text(3)
	if flags&^renameNoReplace != 0 {
		return s.refuse("renameat2 with a flag other than RENAME_NOREPLACE", syscall.EINVAL)
	}
	from, e := s.locate(olddirfd, oldpath, followNever)
	s.noteSought(&from)
	if e != 0 {
		return 0, e
	}
	to, e := s.locate(newdirfd, newpath, followNever)
	if e == 0 {
		e = s.mayRename(&from, &to, flags)
	}
	if e != 0 || from.node == to.node { // two names of one file both stay
		return 0, e
	}
	s.copyUp(from.node)
	s.copyUp(to.dir)
	if to.node != nil { // it must outlive its whiteout, and file systems have rules for a file that replaces another
		s.copyUp(to.node)
	}
	s.hide(&from)
	if to.node != nil && to.node.isDir() {
		s.hide(&to)
	}
	s.record(wire.NewRename(from.dir.number, from.name, to.dir.number, to.name))
	s.lastCookie++
	from.notify(from.node, syscall.IN_MOVED_FROM, s.lastCookie)
	to.notify(from.node, syscall.IN_MOVED_TO, s.lastCookie)
	from.node.notifySelf(syscall.IN_MOVE_SELF)
	if to.node != nil {
		s.removeLink(&to)
	}
	to.dir.attach(to.name, from.node)
	to.dir.modified()
	s.remove(&from)
	return 0, 0
}

// mayRename checks in the order of Linux.
func (s *system) mayRename(from, to *location, flags int) errno {
	switch {
	case from.dir.inMemory() != to.dir.inMemory():
		return syscall.EXDEV
	case from.special(), to.special() && flags == 0:
		return syscall.EBUSY
	case from.node == nil && !to.special():
		return syscall.ENOENT
	case to.node != nil && flags == renameNoReplace:
		return syscall.EEXIST
	case !from.node.isDir() && (from.slash || to.slash):
		return syscall.ENOTDIR
	case from.node.contains(to.dir):
		return syscall.EINVAL
	case to.node == nil:
	case to.node.contains(from.dir):
		return syscall.ENOTEMPTY
	case to.node == from.node:
		return 0
	case from.node.isDir() && !to.node.isDir():
		return syscall.ENOTDIR
	case !from.node.isDir() && to.node.isDir():
		return syscall.EISDIR
	case len(to.node.allEntries()) > 0:
		return syscall.ENOTEMPTY
	}
	if e := s.mayChange(from); e != 0 {
		return e
	}
	if from.node.isDir() && from.node.layer != nil { // as on overlayfs; mv then copies it
		return syscall.EXDEV
	}
	return s.mayChange(to)
}
