package network

import (
	"maps"
	"slices"
	"time"

	"distsim/internal/guests"
)

// Sockets describes the connections, by the guest's numbers for them.
func (s *Stack) Sockets() map[int64]*guests.Socket {
	all := map[int64]*guests.Socket{}
	for _, id := range slices.Sorted(maps.Keys(s.conns)) {
		c := s.conns[id]
		all[id] = &guests.Socket{Peer: uint32(c.peer), Port: c.port, PeerPort: c.peerPort, KeepAlive: time.Duration(c.timeouts.Idle) * time.Second}
	}
	return all
}
