package examples

import (
	"testing"
	"time"

	"distsim/nodes/wal"
	"distsim/scenarios/protocoltest"
	"distsim/sim"
	"distsim/sim/simtest"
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

type lockServer struct {
	disk    wal.Journal[uint64]
	token   uint64
	expires time.Duration
}

func (s *lockServer) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	now, ok := env.Elapsed(), false
	switch m := m.(type) {
	case sim.Boot:
		s.disk.Open(env, "log", func(token uint64) { s.token = token })
		s.expires = now + leaseTime // a client may still have a lease from before a crash
		return
	case acquire:
		if ok = now >= s.expires; ok {
			s.token++
			s.expires = now + leaseTime
			s.disk.Save(s.token)
		}
	case renew:
		if ok = m.Token == s.token; ok {
			s.expires = now + leaseTime
		}
	case release:
		if ok = m.Token == s.token; ok {
			s.expires = now
		}
	}
	env.Reply(env.ReplyTo(), lockAnswer{s.token, ok})
}

var myLock = protocoltest.Lock{
	Server: func() sim.Node { return &lockServer{} },
	Lease:  leaseTime,
	Client: func(p *sim.Proc) protocoltest.LockClient { return &lockClient{p: p} },
}

type lockClient struct {
	p     *sim.Proc
	token uint64
	until time.Duration
}

func (c *lockClient) Acquire() (uint64, bool) {
	ok := c.lease(acquire{})
	return c.token, ok
}

func (c *lockClient) Renew() bool { return c.lease(renew{c.token}) }
func (c *lockClient) Valid() bool { return c.p.Elapsed() < c.until }

func (c *lockClient) Release() bool {
	c.until = 0
	reply, ok := sim.Call[lockAnswer](c.p, sim.Server(1), release{c.token}, leaseTime/2)
	return ok && reply.OK
}

func (c *lockClient) lease(request sim.Message) bool {
	sent := c.p.Elapsed()
	reply, ok := sim.Call[lockAnswer](c.p, sim.Server(1), request, leaseTime/2)
	if ok && reply.OK {
		c.token, c.until = reply.Token, sent+leaseTime*9/10
	}
	return ok && reply.OK
}

func TestMyLock(t *testing.T) {
	cfg := myLock.Config().WithClockSkew(50_000, time.Second)
	cfg.Seeds = 300
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { myLock.Build(w) })
}
