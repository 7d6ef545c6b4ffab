package primary

import "distsim/sim"

// Display shows the store in the player.
func (s *Server) Display(d *sim.Display) {
	for _, e := range s.store {
		d.Value(e.Key, e.Value)
	}
}
