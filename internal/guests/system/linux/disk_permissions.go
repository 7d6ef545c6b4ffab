//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"distsim/internal/guests/system/wire"
	"distsim/internal/semantics"
)

// No access is refused because of owners and modes, since those of bind mounts are made up, and files have no ACLs or
// capabilities. In a node with an image, the simulator is told of each access that the bits forbid.

// The bits of a mode for one class of users.
const mayExecute, mayWrite, mayRead = 1, 2, 4

func (s *system) checksPermissions(n *inode) bool {
	return s.hasImage && s.user != 0 && !n.forbidden && n.device == nil && s.rules.Has(semantics.PermissionCaveats)
}

// noteAccess precedes an access that needs some of those bits.
func (s *system) noteAccess(n *inode, needed uint32) {
	if !s.checksPermissions(n) {
		return
	}
	granted := n.mode
	if n.uid == s.user {
		granted >>= 6
	} else if n.gid == s.group || s.native.inGroup(n.gid) {
		granted >>= 3
	}
	switch missing := needed &^ granted; {
	case missing&mayWrite != 0:
		s.tellForbidden(n, "write to")
	case missing&mayRead != 0:
		s.tellForbidden(n, "read")
	case missing != 0 && n.isDir():
		s.tellForbidden(n, "enter")
	case missing != 0:
		s.tellForbidden(n, "execute")
	}
}

// noteOpening precedes that of a file which exists.
func (s *system) noteOpening(n *inode, flags int) {
	switch {
	case flags&openPath != 0:
	case flags&syscall.O_ACCMODE == syscall.O_RDONLY:
		s.noteAccess(n, mayRead)
	case flags&syscall.O_ACCMODE == syscall.O_WRONLY:
		s.noteAccess(n, mayWrite)
	default:
		s.noteAccess(n, mayRead|mayWrite)
	}
}

func (s *system) noteChmod(n *inode) {
	if s.checksPermissions(n) && n.uid != s.user {
		s.tellForbidden(n, "change the mode of")
	}
}

// noteChown takes -1 for an id that stays. An owner can only choose among its own groups.
func (s *system) noteChown(n *inode, uid, gid int) {
	if !s.checksPermissions(n) || uid == -1 && gid == -1 {
		return
	}
	keepsUser := uid == -1 || uint32(uid) == n.uid
	ownGroup := gid == -1 || uint32(gid) == n.gid || uint32(gid) == s.group || s.native.inGroup(uint32(gid))
	if n.uid != s.user || !keepsUser || !ownGroup {
		s.tellForbidden(n, "change the owner of")
	}
}

func (s *system) tellForbidden(n *inode, verb string) {
	if n.links == 0 || n.parent == nil || s.native.privileged() {
		return
	}
	n.forbidden = true
	name := s.pathOf(n)
	s.emit(&wire.Message{
		Kind: wire.Forbidden, Name: name[:min(len(name), maxPath)], Data: []byte(verb),
		ID: int64(s.user), N: wire.Owner(n.uid, n.gid), Time: int64(n.mode & 0o7777),
	})
}
