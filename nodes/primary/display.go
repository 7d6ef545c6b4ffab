package primary

import (
	"time"

	"distsim/sim"
)

// Display shows the store in the player, and how long a backup will still wait for a heartbeat of its primary.
func (s *Server) Display(d *sim.Display) {
	for _, e := range s.store {
		d.Value(e.Key, e.Value)
	}
	for _, p := range s.peers {
		if p.id == s.primary {
			d.Countdown("waits for "+p.id.String(), s.givesUpAt(p))
		}
	}
}

// givesUpAt is the first check at which a peer will have been silent for too long.
func (s *Server) givesUpAt(p peer) time.Duration {
	checks := (p.heard+s.cfg.DeadAfter-s.lastBeat)/s.cfg.HeartbeatEvery + 1
	return s.lastBeat + checks*s.cfg.HeartbeatEvery
}
