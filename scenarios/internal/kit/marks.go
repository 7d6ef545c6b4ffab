package kit

import (
	"distsim/internal/hunt/engine"
)

// Marked adds what the servers and clients of a scenario come to, by their own names for it, to
// all that it declares.
func Marked(s *engine.Scenario, marks ...string) *engine.Scenario {
	declare := s.Declare
	s.Declare = func(v engine.Values) engine.Declaration {
		d := declare(v)
		d.Marks = append(d.Marks, marks...)
		return d
	}
	return s
}
