package lock

import (
	"maps"
	"slices"
	"time"

	"distsim/sim"
)

// Display shows the leases of the locks in the player. Only the leader times them.
func (s *Server) Display(d *sim.Display) {
	d.Value("node", "lock service")
	if s.raft == nil {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(s.table.locks)) {
		l := s.table.locks[name]
		if lease := s.leases.of(l.owner); lease != nil {
			s.cfg.Clock.display(d, Grant{Session: l.owner, Lock: name, Token: l.token}, lease.ends)
		}
	}
}

// Display shows in the player which locks the session believes that it holds.
func (s *Session) Display(d *sim.Display) {
	for _, g := range s.held {
		s.cfg.Clock.display(d, g, s.ends)
	}
}

// display shows a lease whose end is a reading of this clock.
func (c Clock) display(d *sim.Display, g Grant, ends int64) {
	if c == Wall {
		d.Lease(g.Lock, g.Session.Client, g.Token, ends)
	} else {
		d.MonotonicLease(g.Lock, g.Session.Client, g.Token, time.Duration(ends))
	}
}

// Describe labels a command of the log in the player.
func (*Table) Describe(command []byte) string {
	r, err := readCommand(command)
	if err != nil {
		return ""
	}
	return r.Verb.String() + " " + r.Session.Client.String()
}
