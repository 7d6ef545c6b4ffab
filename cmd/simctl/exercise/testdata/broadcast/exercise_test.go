package broadcast

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// config injects the standard faults for a second, except crashes: these servers have no disk.
func config() simtest.Config {
	cfg := simtest.Standard().Without("crash")
	cfg.Seeds = 200
	cfg.Chaos, cfg.Quiet = time.Second, 2*time.Second
	cfg.Faults.Delay, cfg.Faults.Window = 200*time.Millisecond, 200*time.Millisecond
	cfg.Check = allKnow
	return cfg
}

func TestBroadcast(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) {
		for range 5 {
			w.AddServer(func() sim.Node { return &server{} })
		}
		w.AddClient(sim.Go(client))
		w.AddClient(sim.Go(client))
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(2 * time.Second) })) // a second of faults, and one without
	})
}

// client sends five texts to random servers.
func client(p *sim.Proc) {
	for n := 1; n <= 5; n++ {
		add := Add{fmt.Sprintf("text %d of %v", n, p.ID())}
		to := sim.Server(1 + p.Intn("server", 5))
		added := p.Invoke(p.NextOp(), add)
		if answer, ok := sim.Call[Added](p, to, add, 50*time.Millisecond); ok {
			added.OK(answer)
		} else {
			added.Unknown("no response")
		}
		p.Sleep(p.Duration("pause", sim.Uniform(0, 200*time.Millisecond)))
	}
}

// allKnow checks that every server has every acknowledged text.
func allKnow(w *sim.World) error {
	for _, op := range w.History() {
		text := op.Input.(Add).Text
		for _, id := range w.Servers() {
			if op.Outcome == history.OK && !w.Node(id).(*server).known[text] {
				w.Report(sim.Violation{Property: "broadcast", Nodes: []sim.NodeID{id},
					Detail: fmt.Sprintf("%v does not have %q, which was acknowledged", id, text)})
				return nil
			}
		}
	}
	return nil
}

// View shows the server in summaries and HTML reports.
func (s *server) View(v *sim.View) { v.Int("known", int64(len(s.known))) }
