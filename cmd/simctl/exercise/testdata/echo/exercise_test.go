package echo

import (
	"fmt"
	"testing"
	"time"

	"distsim/checker"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// config injects the standard faults, which then heal.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 200
	cfg.Judge = echoed
	return cfg
}

func TestEcho(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) {
		w.AddServer(func() sim.Node { return &server{} })
		w.AddClient(sim.Go(client))
		w.AddClient(sim.Go(client))
	})
}

// client sends ten texts, one after the other.
func client(p *sim.Proc) {
	for n := 1; n <= 10; n++ {
		text := fmt.Sprintf("text %d of %v", n, p.ID())
		said := p.Invoke(p.NextOp(), Say{text})
		said.OK(Said{ask(p, text)})
		p.Sleep(p.Duration("pause", sim.Uniform(0, 100*time.Millisecond)))
	}
}

// echoed checks that every text comes back unchanged.
func echoed(h []history.Op) ([]checker.Result, error) {
	for _, op := range h {
		text := op.Input.(Say).Text
		detail := ""
		switch heard, _ := op.Output.(Said); {
		case op.Outcome != history.OK:
			detail = fmt.Sprintf("c%d sent %q and is still waiting, although the network has recovered", op.ID.Client, text)
		case heard.Text == "":
			detail = fmt.Sprintf("c%d sent %q, and ask returned nothing", op.ID.Client, text)
		case heard.Text != text:
			detail = fmt.Sprintf("c%d sent %q and got %q", op.ID.Client, text, heard.Text)
		default:
			continue
		}
		return []checker.Result{{Property: "echo", Verdict: checker.Violated, Detail: detail, Ops: []history.Op{op}}}, nil
	}
	return []checker.Result{{Property: "echo", Verdict: checker.Holds}}, nil
}
