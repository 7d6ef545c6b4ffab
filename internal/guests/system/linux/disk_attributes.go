//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// These have the same numbers on all architectures.
const sysFaccessat2, sysFchmodat2 = 439, 452

func (s *system) initAttributes() {
	s.onPathAt(sysFstatat, flagsInFourth, func(n *inode, c *call) (int, errno) {
		statbuf := (*syscall.Stat_t)(c.pointer(2))
		n.stat(statbuf)
		return 0, 0
	})
	ofPath := s.calls[sysFstatat]
	s.calls[sysFstatat] = func(c *call) (int, errno) { // the fstat of C libraries, also for pipes and sockets
		dirfd, flags := c.fd(0), c.int(3)
		if d := s.description(dirfd); d != nil && flags&atEmptyPath != 0 && c.text(1) == "" {
			statbuf := (*syscall.Stat_t)(c.pointer(2))
			d.stat(statbuf)
			return 0, 0
		}
		return ofPath(c)
	}
	s.onPath(syscall.SYS_STATFS, func(_ *inode, c *call) (int, errno) { return s.statfs(c) })
	s.onDescriptor(syscall.SYS_FSTATFS, func(_ *description, c *call) (int, errno) { return s.statfs(c) })
	s.onPathAt(syscall.SYS_FACCESSAT, withoutFlags, s.access)
	s.onPathAt(sysFaccessat2, flagsInFourth, s.access)

	chmodAt := func(n *inode, c *call) (int, errno) {
		mode := c.int(2)
		return s.chmod(n, mode)
	}
	s.onPathAt(syscall.SYS_FCHMODAT, withoutFlags, chmodAt)
	s.onPathAt(sysFchmodat2, flagsInFourth, chmodAt)
	s.onFile(syscall.SYS_FCHMOD, 0, func(f *openFile, c *call) (int, errno) {
		mode := c.int(1)
		return s.chmod(f.node, mode)
	})
	s.onPathAt(syscall.SYS_FCHOWNAT, flagsInFifth, func(n *inode, c *call) (int, errno) {
		owner, group := c.int32(2), c.int32(3)
		return s.chown(n, owner, group)
	})
	s.onFile(syscall.SYS_FCHOWN, 0, func(f *openFile, c *call) (int, errno) {
		owner, group := c.int32(1), c.int32(2)
		return s.chown(f.node, owner, group)
	})
	s.calls[syscall.SYS_UTIMENSAT] = s.utimensat
	s.calls[syscall.SYS_UMASK] = func(c *call) (int, errno) {
		mask := c.int(0)
		old := s.umask
		s.umask = uint32(mask) & 0o777
		return int(old), 0
	}
	for trap := syscall.SYS_SETXATTR; trap <= syscall.SYS_FREMOVEXATTR; trap++ {
		s.calls[trap] = s.extendedAttributes
	}
}

// extendedAttributes reports nothing in an image: the sed -i or cp -p of an entrypoint tries to copy an ACL, and does without.
func (s *system) extendedAttributes(*call) (int, errno) {
	if s.hasImage {
		return 0, syscall.EOPNOTSUPP
	}
	return s.refuse("using extended attributes", syscall.EOPNOTSUPP)
}

// statfs shows an ext4 of 1 TiB that is half full, whatever the files, or full while a fault says so.
func (s *system) statfs(c *call) (int, errno) {
	const ext4, blocks, inodes = 0xef53, 1 << 40 / filePage, 1 << 26
	free := uint64(blocks / 2)
	if s.faults&wire.DiskFull != 0 {
		free = 0
	}
	*(*syscall.Statfs_t)(c.pointer(1)) = syscall.Statfs_t{
		Type: ext4, Bsize: filePage, Frsize: filePage, Namelen: maxFileName,
		Blocks: blocks, Bfree: free, Bavail: free, Files: inodes, Ffree: inodes / 2,
	}
	return 0, 0
}

// access denies root only to execute a file that has no x bit.
func (s *system) access(n *inode, c *call) (int, errno) {
	mode := c.int32(2)
	switch {
	case mode&^0o7 != 0:
		return 0, syscall.EINVAL
	case mode&mayWrite != 0 && n.readOnly:
		return 0, syscall.EROFS
	case mode&mayExecute != 0 && !n.isDir() && n.mode&0o111 == 0:
		return 0, syscall.EACCES
	}
	s.noteAccess(n, uint32(mode))
	return 0, 0
}

func (s *system) chmod(n *inode, perm int) (int, errno) {
	if n.isSymlink() {
		return 0, syscall.EOPNOTSUPP
	}
	if n.readOnly {
		return 0, syscall.EROFS
	}
	s.noteChmod(n)
	if n.device == nil {
		s.copyUp(n)
		n.mode, n.ctime = n.mode&syscall.S_IFMT|uint32(perm)&0o7777, wallClock()
		s.recordMode(n)
		n.notify(syscall.IN_ATTRIB)
	}
	return 0, 0
}

func (s *system) recordMode(n *inode) {
	m := wire.NewChmod(n.number, n.mode)
	m.N = s.keepOwner(n)
	s.record(m)
}

// keepOwner returns what the disk is to keep as the owner of an inode.
func (s *system) keepOwner(n *inode) int64 {
	n.owned = s.hasImage
	if !n.owned {
		return 0
	}
	return wire.Owner(n.uid, n.gid)
}

// chown lasts until the process ends, unless the node has an image.
func (s *system) chown(n *inode, uid, gid int) (int, errno) {
	durable := s.hasImage && n.device == nil
	if durable && n.readOnly || n.sealed {
		return 0, syscall.EROFS
	}
	s.noteChown(n, uid, gid)
	before := [...]uint32{n.uid, n.gid}
	if uid != -1 {
		n.uid = uint32(uid)
	}
	if gid != -1 {
		n.gid = uint32(gid)
	}
	n.ctime = wallClock()
	if durable && before != [...]uint32{n.uid, n.gid} {
		s.copyUp(n)
		s.recordMode(n)
	}
	n.notify(syscall.IN_ATTRIB)
	return 0, 0
}

// The nanoseconds that have a meaning for utimensat(2).
const utimeNow, utimeOmit = 1<<30 - 1, 1<<30 - 2

func (s *system) utimensat(c *call) (int, errno) {
	flags := c.int(3)
	times := [2]syscall.Timespec{{Nsec: utimeNow}, {Nsec: utimeNow}}
	if p := c.pointer(2); p != nil {
		times = *(*[2]syscall.Timespec)(p)
	}
	return s.setTimes(c, flags, times)
}

// setTimes changes the file that the first two arguments of a call name, as for utimensat.
func (s *system) setTimes(c *call, flags int, times [2]syscall.Timespec) (int, errno) {
	dirfd, pathname := c.fd(0), c.text(1)
	if c.pointer(1) == nil { // futimens(3)
		flags |= atEmptyPath
	}
	if d := s.description(dirfd); d != nil && pathname == "" && flags&atEmptyPath != 0 && s.rules.Has(semantics.TouchDevices) {
		if _, isFile := d.resource.(*openFile); !isFile { // a device, a pipe or a socket keeps no times
			return 0, 0
		}
	}
	n, e := s.existing(dirfd, pathname, flags)
	if e != 0 || n.device != nil {
		return 0, e
	}
	if n.readOnly {
		return 0, syscall.EROFS
	}
	atime, okA := newTime(times[0], n.atime)
	mtime, okM := newTime(times[1], n.mtime)
	if !okA || !okM {
		return 0, syscall.EINVAL
	}
	s.copyUp(n)
	n.atime = atime
	n.mtime = mtime
	n.ctime = wallClock()
	s.emit(&wire.Message{Kind: wire.Touch, ID: n.number, Time: mtime})
	n.notify(eventOfTimes(times))
	return 0, 0
}

func newTime(t syscall.Timespec, old int64) (nanoseconds int64, valid bool) {
	switch t.Nsec {
	case utimeNow:
		return wallClock(), true
	case utimeOmit:
		return old, true
	}
	return t.Nano(), t.Nsec >= 0 && t.Nsec < 1e9
}

// eventOfTimes is what inotify reports of utimensat.
func eventOfTimes(times [2]syscall.Timespec) uint32 {
	if times[0].Nsec == utimeOmit && times[1].Nsec != utimeOmit {
		return syscall.IN_MODIFY
	}
	return syscall.IN_ATTRIB
}
