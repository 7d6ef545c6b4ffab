package shard

// Map is the latest map that the server has heard of.
func (s *Server) Map() *Map { return s.latest }

// State is what a group holds here, for tests that look behind the service; nil: it has no member
// here.
func (s *Server) State(group int) *State {
	for _, g := range s.groups {
		if g.group == group {
			return g.state
		}
	}
	return nil
}
