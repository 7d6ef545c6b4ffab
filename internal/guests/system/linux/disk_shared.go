//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
)

// Each node has its own copy of a volume that services share. The simulator is told what a program looks for there, and
// knows whether another node has written it.

// noteSought follows the search for a path. A directory that the node has is no news.
func (s *system) noteSought(l *location) {
	switch {
	case !s.hasShared || l.dir == nil:
	case l.node == nil:
		s.tellSought(l.dir, l.name, wire.SoughtInVain)
	case !l.node.isDir():
		s.tellSought(l.dir, l.name, wire.SoughtContent)
	}
}

// noteUse precedes the reading, watching or locking of a file or a directory.
func (s *system) noteUse(n *inode, how int64) {
	switch {
	case !s.hasShared || n.links == 0:
	case n.isDir():
		s.tellSought(n, "", how)
	case n.parent != nil:
		s.tellSought(n.parent, n.name, how)
	}
}

func (f *openFile) noteLock(kind int16) {
	switch kind {
	case syscall.F_RDLCK:
		f.s.noteUse(f.node, wire.SoughtReadLock)
	case syscall.F_WRLCK:
		f.s.noteUse(f.node, wire.SoughtWriteLock)
	}
}

func (s *system) tellSought(dir *inode, name string, how int64) {
	for top := dir; top != s.root && top != nil; top = top.parent {
		if top.shared {
			s.emit(&wire.Message{Kind: wire.Sought, Name: s.pathOf(dir) + "/" + name, N: how})
			return
		}
	}
}
