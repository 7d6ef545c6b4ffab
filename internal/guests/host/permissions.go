package host

import (
	"fmt"
	"path"
	"slices"

	"distsim/internal/guests"
	"distsim/internal/guests/container"
	"distsim/internal/guests/system/wire"
)

// mostCaveats bounds those of one machine, as a program may touch thousands of files.
const mostCaveats = 4

// forbidden handles wire.Forbidden.
func (n *node) forbidden(m *wire.Message) {
	if len(n.machine.Caveats) >= mostCaveats || !n.knowsOwner(m.Name) {
		return
	}
	uid, gid := wire.OwnerIDs(m.N)
	text := fmt.Sprintf("Docker would not let user %d of %s %s %.200q (owner %d:%d, mode %o), but permissions are not enforced here",
		m.ID, n.spec.Name, m.Data, m.Name, uid, gid, m.Time)
	n.machine.Caveats = guests.WithCaveat(n.machine.Caveats, text)
}

// knowsOwner reports whether a path is in the image or in a volume. Owners in a bind mount differ between machines.
func (n *node) knowsOwner(name string) bool {
	for at := name; len(at) > 1; at = path.Dir(at) {
		if _, isBind := n.spec.Tree.Layer[at]; isBind || slices.Contains(n.settings.Unowned, at) {
			return false
		}
		if slices.ContainsFunc(n.volumes(), func(v container.Volume) bool { return v.Target == at }) {
			return true
		}
	}
	return true
}
