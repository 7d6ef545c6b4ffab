//go:build linux && (amd64 || arm64)

package linux

import "distsim/sim/guest/internal/system/wire"

// Each node has its own copy of a volume that services share. The simulator is told what a program looks for there, and
// knows whether another node has written it.

// noteSought follows the search for a path. A directory that the node has is no news.
func (s *system) noteSought(l *location) {
	if s.hasShared && l.dir != nil && (l.node == nil || !l.node.isDir()) {
		s.tellSought(l.dir, l.name, false)
	}
}

// noteRead precedes the reading of a file or a directory.
func (s *system) noteRead(n *inode, lasting bool) {
	switch {
	case !s.hasShared || n.links == 0:
	case n.isDir():
		s.tellSought(n, "", lasting)
	case n.parent != nil:
		s.tellSought(n.parent, n.name, lasting)
	}
}

func (s *system) tellSought(dir *inode, name string, lasting bool) {
	for top := dir; top != s.root && top != nil; top = top.parent {
		if top.shared {
			s.emit(&wire.Message{Kind: wire.Sought, Name: s.pathOf(dir) + "/" + name, N: int64(when(lasting, 1))})
			return
		}
	}
}
