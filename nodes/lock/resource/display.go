package resource

import "distsim/sim"

// Display shows in the player whose write was accepted last, with its token and the highest one of its lock.
func (s *Server) Display(d *sim.Display) {
	d.Value("node", "file server")
	if len(s.accepted) == 0 {
		return
	}
	last := s.accepted[len(s.accepted)-1]
	d.Value("last writer", last.By.String())
	d.Value("last token", last.Token)
	d.Value("highest token", s.values[last.Lock].highest.Token)
}
