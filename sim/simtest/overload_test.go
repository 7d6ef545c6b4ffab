package simtest

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/sim"
	"distsim/sim/history/ops"
)

type served struct{}

// queue answers requests in order, each after a service time. If it prefers some clients, it
// drops the requests of others as long as those keep it busy.
type queue struct {
	service   time.Duration
	preferred int // the first so many clients; 0: all are equal
	waiting   []sim.ReplyTo
}

func (q *queue) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m.(type) {
	case ops.Op:
		if q.preferred > 0 && from.Ordinal() > q.preferred && len(q.waiting) > 0 {
			return
		}
		if q.waiting = append(q.waiting, env.ReplyTo()); len(q.waiting) == 1 {
			env.Arm(served{}, q.service)
		}
	case served:
		env.Reply(q.waiting[0], ops.Result{OK: true})
		if q.waiting = q.waiting[1:]; len(q.waiting) > 0 {
			env.Arm(served{}, q.service)
		}
	}
}

// retryUntilAnswered has a timeout of 50 ms.
func retryUntilAnswered(p *sim.Proc) {
	get := ops.Op{Kind: ops.Get, Key: "k"}
	record := p.Invoke(p.NextOp(), get)
	for {
		if r, ok := sim.Call[ops.Result](p, sim.Server(1), get, 50*time.Millisecond); ok {
			record.OK(r)
			return
		}
	}
}

func TestOverloadIsNotAStall(t *testing.T) {
	const ms = time.Millisecond
	cfg := Config{Net: sim.NetConfig{Latency: sim.Fixed(ms)}, Chaos: 200 * ms, Live: &Live{Servers: 1, Bound: 3 * time.Second, Probe: retryUntilAnswered}}
	for _, c := range []struct {
		name    string
		server  queue
		clients int
		want    checker.Verdict
	}{
		{"within capacity", queue{service: 10 * ms}, 3, checker.Holds},
		{"retries outrun the server", queue{service: 10 * ms}, 10, checker.Unknown},
		{"too slow for a single client", queue{service: 60 * ms}, 10, checker.Stalled},
		{"other clients starve the probe", queue{service: 10 * ms, preferred: 3}, 3, checker.Stalled},
	} {
		o := Try(cfg, 1, func(w *sim.World) {
			w.AddServer(func() sim.Node { q := c.server; return &q })
			for range c.clients {
				w.AddClient(sim.Go(func(p *sim.Proc) {
					for p.Elapsed() < 10*time.Second {
						retryUntilAnswered(p)
					}
				}))
			}
		})
		if got := o.Result.Verdict(); got != c.want || o.Failed() != (c.want != checker.Holds) {
			t.Fatalf("%s: got %v (%v), want %v", c.name, got, o, c.want)
		}
		if c.want == checker.Unknown {
			contains(t, o.Report(), "progress inconclusive", "overload: the liveness request did not complete within 3s", "replies after their timeouts")
		}
	}
}
