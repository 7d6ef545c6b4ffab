package resource

import "distsim/sim"

// Display shows the latest accepted write in the player, with its token and the highest one of its lock.
func (s *Server) Display(d *sim.Display) {
	if len(s.accepted) == 0 {
		return
	}
	last := s.accepted[len(s.accepted)-1]
	v := s.values[last.Lock]
	d.Value(last.Lock, v.text)
	d.Value("token", last.Token)
	d.Value("highest", v.highest.Token)
}
