package election

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/simtest"
)

// config injects the standard faults for two seconds.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 1000
	cfg.Chaos, cfg.Quiet = 2*time.Second, 3*time.Second
	cfg.Faults.Delay, cfg.Faults.Window = 200*time.Millisecond, 200*time.Millisecond
	cfg.Check = oneLeader
	return cfg
}

func TestElection(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) {
		for range 3 {
			w.AddServer(func() sim.Node { return &server{} })
		}
		w.AddClient(sim.Go(func(p *sim.Proc) { p.Sleep(4 * time.Second) })) // two seconds of faults, and two without
		w.AddInvariant(oncePerTerm())
	})
}

// oncePerTerm records the leader of each term. It is checked after every event.
func oncePerTerm() sim.Invariant {
	leaders := map[int]sim.NodeID{}
	return sim.Assert("one-leader-per-term", func(w *sim.World, node sim.NodeID) error {
		s, up := w.Node(node).(*server)
		if !up || s.role != leader {
			return nil
		}
		if first := leaders[s.term]; first != 0 && first != node {
			return fmt.Errorf("%v and %v both lead term %d", first, node, s.term)
		}
		leaders[s.term] = node
		return nil
	})
}

// oneLeader checks that the servers agree at the end: one leads, and all others are in its term.
func oneLeader(w *sim.World) error {
	leaders := 0
	first := w.Node(sim.Server(1)).(*server)
	detail := ""
	for _, id := range w.Servers() {
		s := w.Node(id).(*server)
		if s.role == leader {
			leaders++
		}
		if s.term != first.term {
			detail = fmt.Sprintf("n1 is in term %d, but %v is in term %d", first.term, id, s.term)
		}
	}
	if leaders != 1 {
		detail = fmt.Sprintf("there are %d leaders, two seconds after the last fault", leaders)
	}
	if detail != "" {
		w.Report(sim.Violation{Property: "elected", Detail: detail})
	}
	return nil
}

// View shows the server in summaries and HTML reports.
func (s *server) View(v *sim.View) {
	v.Text("role", s.role)
	v.Int("term", int64(s.term))
}
