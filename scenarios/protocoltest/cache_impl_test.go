package protocoltest_test

import (
	"maps"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// A store in which n1 keeps the data and grants a lease. The holder is a cache: it answers reads by itself, and
// passes writes on to n1. That server never crashes.

const cacheLease = 500 * time.Millisecond

type (
	cacheRequest struct {
		ID history.ID
		Op ops.Op
	}
	cacheReply struct {
		OK     bool
		Result ops.Result
	}

	// askLease renews the lease, and may carry a write.
	askLease struct {
		Boot   uint32
		Sent   time.Duration
		Write  cacheRequest
		Client sim.ReplyTo
	}
	grantLease struct {
		askLease
		Until   time.Duration
		Version int
		Data    map[string]string
	}
	renewalDue struct{}
)

type cacheServer struct {
	monotonic bool          // each server measures the lease for itself; otherwise they compare wall clocks
	margin    time.Duration // by which the holder ends its lease early

	env     *sim.Env
	holder  sim.NodeID
	until   time.Duration
	data    map[string]string
	version int
	written map[history.ID]bool
}

func (s *cacheServer) now() time.Duration {
	if s.monotonic {
		return s.env.Elapsed()
	}
	return time.Duration(s.env.Now())
}

func (s *cacheServer) readsLocally() bool {
	return s.env != nil && s.env.ID() != sim.Server(1) && s.until != 0 && s.now()+s.margin < s.until
}

func (s *cacheServer) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	ask := func() askLease { return askLease{Boot: env.Incarnation(), Sent: s.now()} }
	switch m := m.(type) {
	case sim.Boot:
		s.env, s.data, s.written = env, map[string]string{}, map[history.ID]bool{}
		env.Logf("booted at %d", env.Now())
		if env.ID() != sim.Server(1) {
			env.Arm(renewalDue{}, time.Millisecond)
		}
	case renewalDue:
		env.Send(sim.Server(1), ask())
		env.Arm(m, cacheLease/20)
	case askLease:
		s.grant(from, m)
	case grantLease:
		s.accept(m)
	case cacheRequest:
		switch {
		case !s.readsLocally():
			env.Reply(env.ReplyTo(), cacheReply{})
		case m.Op.Kind == ops.Get:
			value, found := s.data[m.Op.Key]
			env.Reply(env.ReplyTo(), cacheReply{true, ops.Result{Value: value, Found: found}})
		default:
			write := ask()
			write.Write, write.Client = m, env.ReplyTo()
			env.Send(sim.Server(1), write)
		}
	}
}

func (s *cacheServer) grant(to sim.NodeID, m askLease) {
	if to != s.holder && s.now() <= s.until {
		return
	}
	s.holder, s.until = to, max(s.until, s.now()+cacheLease)
	if w := m.Write; w.Op.Kind == ops.Put && !s.written[w.ID] {
		s.data[w.Op.Key], s.written[w.ID] = w.Op.Value, true
	}
	s.env.Send(to, grantLease{m, s.until, len(s.written), maps.Clone(s.data)})
}

func (s *cacheServer) accept(m grantLease) {
	if m.Boot != s.env.Incarnation() {
		return
	}
	if s.monotonic {
		m.Until = m.Sent + cacheLease
	}
	s.until = max(s.until, m.Until)
	if m.Version > s.version {
		s.version, s.data = m.Version, m.Data
	}
	if m.Write.Op.Kind == ops.Put {
		s.env.Reply(m.Client, cacheReply{true, ops.Result{OK: true}})
	}
}
