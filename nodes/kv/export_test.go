package kv

// Store is the state machine, for tests that look behind the service.
func (s *Server) Store() *Store { return s.store }
