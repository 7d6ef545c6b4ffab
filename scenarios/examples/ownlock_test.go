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
	ok := c.call(acquire{}, leaseTime*9/10)
	return c.token, ok
}

func (c *lockClient) Renew() bool   { return c.call(renew{c.token}, leaseTime*9/10) }
func (c *lockClient) Release() bool { return c.call(release{c.token}, 0) }
func (c *lockClient) Valid() bool   { return c.p.Elapsed() < c.until }

func (c *lockClient) call(request sim.Message, validFor time.Duration) bool {
	until := c.p.Elapsed() + validFor
	c.until = min(c.until, until) // a release ends the lease at once, even if its reply is lost
	reply, ok := sim.Call[lockAnswer](c.p, sim.Server(1), request, leaseTime/2)
	if ok && reply.OK {
		c.token, c.until = reply.Token, until
	}
	return ok && reply.OK
}

func TestMyLock(t *testing.T) {
	cfg := myLock.Config().WithClockSkew(50_000, time.Second)
	cfg.Seeds = 300
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) { myLock.Build(w) })
}
