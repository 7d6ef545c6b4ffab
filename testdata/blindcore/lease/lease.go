// Package lease is a lock server with leases and fencing tokens, and its client.
// Each clock may drift by 5%; wall clocks are not used, so any offset is tolerated.
package lease

import (
	"time"

	"distsim/sim"

	"example.com/blindcore/internal/bug"
	"example.com/blindcore/internal/journal"
)

const (
	maxDriftPPM = 50_000
	leaseTime   = 500 * time.Millisecond
	// trustTime ends on the slowest clock before leaseTime does on the fastest.
	trustTime   = leaseTime*(1e6-maxDriftPPM)/(1e6+maxDriftPPM) - time.Millisecond
	callTimeout = leaseTime / 4
)

type (
	acquire struct{}
	renew   struct{ Token uint64 }
	release struct{ Token uint64 }
	answer  struct {
		OK    bool
		Token uint64
	}
)

// grant is the latest grant, and the log record.
type grant struct {
	Token uint64
	Held  bool // not released
}

type server struct {
	journal journal.Journal[grant]
	grant   grant
	expires time.Duration
}

func newServer() sim.Node { return &server{} }

func (s *server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	now := env.Elapsed()
	held := s.grant.Held && now < s.expires
	switch m := m.(type) {
	case sim.Boot:
		s.journal.Open(env, func(g grant) { s.grant = g })
		s.expires = now + leaseTime // renewals are not logged, so assume one just now
	case acquire:
		if !held { // a grant that reaches nobody just expires
			g := grant{Token: s.grant.Token + 1, Held: true}
			if bug.On("lease/grant-not-synced") {
				s.journal.WriteLazily(g)
			} else {
				s.journal.Write(g)
			}
			s.expires = now + leaseTime
		}
		env.Reply(env.ReplyTo(), answer{!held, s.grant.Token})
	case renew:
		ok := held && (m.Token == s.grant.Token || bug.On("lease/renew-ignores-owner"))
		if ok {
			s.expires = now + leaseTime
		}
		env.Reply(env.ReplyTo(), answer{ok, m.Token})
	case release:
		ok := held && m.Token == s.grant.Token
		if ok {
			s.journal.Write(grant{Token: m.Token})
		}
		env.Reply(env.ReplyTo(), answer{ok, m.Token})
	default:
		s.journal.Handle(m)
	}
}

type client struct {
	p      *sim.Proc
	server sim.NodeID
	token  uint64
	until  time.Duration
}

// Acquire tries to take the lock, and returns its fencing token.
func (c *client) Acquire() (uint64, bool) {
	if !c.extend(acquire{}) {
		return 0, false
	}
	return c.token, true
}

// Renew tries to extend the lease.
func (c *client) Renew() bool { return c.extend(renew{c.token}) }

// Release stops relying on the lease, and then tells the server.
func (c *client) Release() bool {
	c.until = 0
	a, ok := sim.Call[answer](c.p, c.server, release{c.token}, callTimeout)
	return ok && a.OK
}

// Valid reports whether the client may rely on its lease now.
func (c *client) Valid() bool { return c.p.Elapsed() < c.until }

// extend asks for a lease, which counts from before the request was sent.
func (c *client) extend(request sim.Message) bool {
	sent := c.p.Elapsed()
	a, ok := sim.Call[answer](c.p, c.server, request, callTimeout)
	if !ok || !a.OK {
		return false
	}
	c.token, c.until = a.Token, sent+trustTime
	if bug.On("lease/counted-from-reply") {
		c.until = c.p.Elapsed() + trustTime
	}
	if bug.On("lease/no-drift-margin") {
		c.until = sent + leaseTime
	}
	return true
}
