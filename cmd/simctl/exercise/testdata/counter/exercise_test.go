package counter

import (
	"fmt"
	"testing"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// config injects the standard faults for a second, except duplicates: an Add that arrives twice would count twice.
func config() simtest.Config {
	cfg := simtest.Standard().Without("duplicate")
	cfg.Seeds = 200
	cfg.Chaos, cfg.Quiet = time.Second, 2*time.Second
	cfg.Faults.Delay, cfg.Faults.Window = 200*time.Millisecond, 200*time.Millisecond
	cfg.Check = allAgree
	return cfg
}

// Each server counts while it is cut off from the others for five seconds.
func TestServersCountAlone(t *testing.T) {
	cfg := situationConfig(16 * time.Second)
	cfg.Check = allAgree
	runFewSeeds(t, cfg, func(w *sim.World) {
		addAllServers(w)
		addCountingClient(w)
		addIdleClient(w, 15*time.Second)
		w.At(0, func(w *sim.World) {
			ids := w.Servers()
			stagePartition(w, 5*time.Second, ids[:1], ids[1:2], ids[2:])
		})
	})
}

func TestCounter(t *testing.T) { runAllSeeds(t, config(), buildCluster) }

func TestMessagesStayUnchanged(t *testing.T) { runWithFrozenMessages(t, config(), buildCluster) }

func addAllServers(w *sim.World) {
	for range 3 {
		w.AddServer(func() sim.Node { return &server{} })
	}
}

func buildCluster(w *sim.World) {
	addAllServers(w)
	w.AddClient(sim.Go(client))
	w.AddClient(sim.Go(client))
	addIdleClient(w, 2*time.Second) // a second of faults, and one without
}

// addCountingClient adds a client that sends a few increments, which must all be acknowledged.
func addCountingClient(w *sim.World) {
	w.AddClient(sim.Go(func(p *sim.Proc) {
		for range 1 + p.Intn("increments", 6) {
			to := sim.Server(1 + p.Intn("server", 3))
			added := p.Invoke(p.NextOp(), Add{})
			answer, ok := sim.Call[Added](p, to, Add{}, 50*time.Millisecond)
			if !ok {
				reportViolation(w, "acknowledged", "%v did not reply to an Add with an Added within 50 ms; it must not wait for other servers", to)
				return
			}
			added.OK(answer)
		}
	}))
}

// client adds one, ten times.
func client(p *sim.Proc) {
	for range 10 {
		to := sim.Server(1 + p.Intn("server", 3))
		added := p.Invoke(p.NextOp(), Add{})
		if answer, ok := sim.Call[Added](p, to, Add{}, 50*time.Millisecond); ok {
			added.OK(answer)
		} else {
			added.Unknown("no response") // it may have been counted, or not
		}
		p.Sleep(p.Duration("pause", sim.Uniform(0, 100*time.Millisecond)))
	}
}

// allAgree checks that all servers have the same value, and that it includes every acknowledged Add.
func allAgree(w *sim.World) error {
	counts := history.Count(w.History())
	least, most := counts.OK, counts.OK+counts.Unknown
	first := w.Node(sim.Server(1)).(*server).value()
	for _, id := range w.Servers() {
		detail := ""
		switch got := w.Node(id).(*server).value(); {
		case got < least:
			detail = fmt.Sprintf("%v counts %d, fewer than the %d acknowledged", id, got, least)
		case got > most:
			detail = fmt.Sprintf("%v counts %d, more than the %d sent", id, got, most)
		case got != first:
			detail = fmt.Sprintf("%v counts %d, but n1 counts %d", id, got, first)
		default:
			continue
		}
		w.Report(sim.Violation{Property: "counter", Nodes: []sim.NodeID{id}, Detail: detail})
		return nil
	}
	return nil
}

// View shows the server in summaries and HTML reports.
func (s *server) View(v *sim.View) { v.Int("value", int64(s.value())) }
