package remote_test

import (
	"testing"
	"time"

	"distsim/checker/service"
	"distsim/sim"
	"distsim/sim/history/ops"
	"distsim/sim/simtest"
)

// unlucky is the only seed with which the systems of this file fail. simctl's own tests run it.
const unlucky = 97

// TestLock has an audit that takes a lock. The server refuses it with the unlucky seed.
func TestLock(t *testing.T) {
	const wait = 20 * time.Millisecond
	audit := func(p *sim.Proc) {
		acquire := ops.Lock{Kind: ops.Acquire, Name: "l1", Wait: wait}
		called := p.Invoke(p.NextOp(), acquire)
		for began := p.Elapsed(); p.Elapsed()-began < wait; {
			if granted, _ := sim.Call[bool](p, sim.Server(1), acquire, wait); granted {
				called.OK(ops.LockResult{Answer: ops.Granted, Token: 1})
				return
			}
		}
		called.Unknown("refused")
	}
	cfg := simtest.Config{Seeds: 1, Quiet: wait + wait/2, Audit: sim.Go(audit)}
	cfg.Net.Latency = sim.Uniform(time.Millisecond, 5*time.Millisecond)
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return replier{w.Seed() != unlucky} })
	})
}

// TestOrders has an audit that lists the charged orders. One is missing with the unlucky seed.
func TestOrders(t *testing.T) {
	client := func(p *sim.Proc) {
		for _, id := range []string{"o1", "o2"} {
			called := p.Invoke(p.NextOp(), ops.Submit{ID: id})
			sim.Call[[]string](p, sim.Server(1), id, time.Second)
			called.OK(true)
		}
	}
	audit := func(p *sim.Proc) {
		called := p.Invoke(p.NextOp(), ops.Effects{Of: "charge"})
		charged, _ := sim.Call[[]string](p, sim.Server(1), "list", time.Second)
		called.OK(charged)
	}
	cfg := simtest.Config{Seeds: 1, Audit: sim.Go(audit), Judge: service.ExactlyOnce}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		charged := []string{"o1", "o2"}
		if w.Seed() == unlucky {
			charged = charged[:1]
		}
		w.AddServer(func() sim.Node { return replier{charged} })
		w.AddClient(sim.Go(client))
	})
}

// replier gives the same reply to every request.
type replier struct{ reply sim.Message }

func (r replier) Step(env *sim.Env, from sim.NodeID, _ sim.Message) {
	if from.IsClient() {
		env.Reply(env.ReplyTo(), r.reply)
	}
}
