package protocoltest_test

import (
	"time"

	"distsim/sim"
)

const leaseTime = 500 * time.Millisecond

type (
	acquire    struct{}
	renew      struct{ Token uint64 }
	release    struct{ Token uint64 }
	lockAnswer struct {
		Token uint64
		OK    bool
	}
)

// lockServer persists only its token, so after a restart it assumes that the lock is held.
type lockServer struct {
	bug     string
	disk    journal[uint64]
	token   uint64
	expires time.Duration
}

func (s *lockServer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	ok := false
	switch m := m.(type) {
	case sim.Boot:
		s.onBoot(env)
		return
	case acquire:
		ok = s.onAcquire(env)
	case renew:
		ok = s.expireAt(m.Token, env.Elapsed()+leaseTime)
	case release:
		ok = s.expireAt(m.Token, 0)
	}
	env.Reply(env.ReplyTo(), lockAnswer{s.token, ok})
}

func (s *lockServer) onBoot(env *sim.Env) {
	s.disk.open(env, func(token uint64) { s.token = token })
	if env.Incarnation() > 1 && s.bug != "free after restart" {
		s.expires = env.Elapsed() + leaseTime
	}
}

func (s *lockServer) onAcquire(env *sim.Env) bool {
	if env.Elapsed() < s.expires || s.expires > 0 && s.bug == "never expires" {
		return false
	}
	s.token++
	s.expires = env.Elapsed() + leaseTime
	s.disk.write(s.token, s.bug != "unsynced token")
	return true
}

func (s *lockServer) expireAt(token uint64, at time.Duration) bool {
	if token != s.token && s.bug != "any token" {
		return false
	}
	s.expires = at
	return true
}
