//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"
	"unsafe"

	"distsim/internal/guests/system/wire"
)

func (s *system) initDirectories() {
	s.onFile(syscall.SYS_GETDENTS64, syscall.ENOTDIR, (*openFile).getdents)
	s.calls[syscall.SYS_GETCWD] = s.getcwd
	s.onPath(syscall.SYS_CHDIR, func(n *inode, _ *call) (int, errno) { return 0, s.chdir(n) })
	s.calls[syscall.SYS_FCHDIR] = func(c *call) (int, errno) {
		n, e := s.inodeAt(c.fd(0), syscall.ENOTDIR)
		if e == 0 {
			e = s.chdir(n)
		}
		return 0, e
	}
}

func (s *system) chdir(n *inode) errno {
	if !n.isDir() {
		return syscall.ENOTDIR
	}
	s.noteAccess(n, mayExecute)
	s.cwd = n
	return 0
}

func (s *system) getcwd(c *call) (int, errno) {
	size := c.int(1)
	if s.cwd.links == 0 {
		return 0, syscall.ENOENT
	}
	path := s.pathOf(s.cwd)
	if len(path) >= size {
		return 0, syscall.ERANGE
	}
	return copy(c.bytes(0), path+"\x00"), 0
}

func (s *system) pathOf(dir *inode) (path string) {
	for ; dir != s.root; dir = dir.parent {
		path = "/" + dir.name + path
	}
	if path == "" {
		return "/"
	}
	return path
}

// getdents lists a directory by name. The offset counts the entries so far, from "." and "..".
func (f *openFile) getdents(c *call) (int, errno) {
	switch {
	case !f.node.isDir():
		return 0, syscall.ENOTDIR
	case f.node.links == 0:
		return 0, syscall.ENOENT
	}
	f.s.noteUse(f.node, wire.SoughtContent)
	if f.node.provider != nil && f.offset == 0 {
		f.node.provider.list(f.node)
	}
	b, n := c.bytes(1), 0
	for e, ok := f.nextEntry(); ok; e, ok = f.nextEntry() {
		size := putDirent(b[n:], e, f.offset+1)
		if size == 0 && n == 0 {
			return 0, syscall.EINVAL
		}
		if size == 0 {
			break
		}
		n += size
		f.offset++
		if f.offset > 2 {
			f.listed = e.name
		}
	}
	return n, 0
}

// nextEntry goes on after the last name, so that changes of the directory neither skip nor repeat the others.
func (f *openFile) nextEntry() (dirEntry, bool) {
	dir, i := f.node, f.offset-2
	switch {
	case f.offset == 0:
		return dirEntry{".", dir}, true
	case f.offset == 1:
		return dirEntry{"..", dir.parent}, true
	case f.listed != "":
		var found bool
		i, found = dir.search(f.listed)
		if found {
			i++
		}
	}
	if i >= len(dir.allEntries()) {
		return dirEntry{}, false
	}
	return dir.entries[i], true
}

// putDirent encodes an entry, and returns its size; 0 if it does not fit.
func putDirent(b []byte, e dirEntry, next int) int {
	const header = int(unsafe.Offsetof(syscall.Dirent{}.Name))
	size := (header + len(e.name) + 8) &^ 7
	if size > len(b) {
		return 0
	}
	d := syscall.Dirent{
		Ino: uint64(e.node.shownNumber()), Off: int64(next), Reclen: uint16(size), Type: uint8(e.node.mode >> 12),
	}
	clear(b[:size])
	copy(b, unsafe.Slice((*byte)(unsafe.Pointer(&d)), header))
	copy(b[header:], e.name)
	return size
}
