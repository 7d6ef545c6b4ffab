//go:build linux

package watch

import (
	"strconv"

	"distsim/internal/guests/system/hooks"
	"distsim/internal/guests/system/wire"
)

// reportNamed sends the described fields of a lab's server if they have changed, or if its term or role has.
func (s *server) reportNamed(newRole bool) {
	if described == nil || s.changedState() == nil && !newRole {
		return
	}
	switch state := string(s.reported); state[:1] {
	case wire.StateError:
		emit("misnamed", s.number, state[1:])
	case wire.StateUnread:
		emit("unread", s.number, state[1:])
	default: // emit would cut a long log
		hooks.Observed([]byte("named\t" + strconv.Itoa(s.number) + "\t" + strconv.Itoa(len(s.locks)) + "\t" + state))
	}
}

// Compacts begins a function that takes or saves a snapshot. Of an empty one it says nothing.
func Compacts(snapshot []byte) {
	if len(snapshot) > 0 && begin() {
		emit("snapshot", 0)
		end()
	}
}
