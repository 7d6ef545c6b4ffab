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

// Without faults, every text is acknowledged and reaches all servers.
func TestWithoutFaults(t *testing.T) {
	runFewSeeds(t, oneTextConfig(time.Second), func(w *sim.World) {
		addAllServers(w)
		addOneTextClient(w, serverOfSeed(w), time.Second)
	})
}

func TestBroadcast(t *testing.T) { runAllSeeds(t, config(), buildCluster) }

// One server is cut off for ten seconds.
func TestLongPartition(t *testing.T) {
	cfg := oneTextConfig(30 * time.Second)
	cfg.Seeds = 5
	runFewSeeds(t, cfg, func(w *sim.World) {
		addAllServers(w)
		alone := serverOfSeed(w)
		others := serversExcept(w, alone)
		addOneTextClient(w, others[0], 30*time.Second)
		w.At(0, func(w *sim.World) { stagePartition(w, 10*time.Second, []sim.NodeID{alone}, others) })
	})
}

func TestMessagesStayUnchanged(t *testing.T) { runWithFrozenMessages(t, config(), buildCluster) }

func addAllServers(w *sim.World) {
	for range 5 {
		w.AddServer(func() sim.Node { return &server{} })
	}
}

func buildCluster(w *sim.World) {
	addAllServers(w)
	w.AddClient(sim.Go(client))
	w.AddClient(sim.Go(client))
	addIdleClient(w, 2*time.Second) // a second of faults, and one without
}

func oneTextConfig(wait time.Duration) simtest.Config {
	cfg := situationConfig(wait + time.Second)
	cfg.Check = allKnow
	return cfg
}

// addOneTextClient adds a client that sends a random text, which must be acknowledged, and then waits.
func addOneTextClient(w *sim.World, to sim.NodeID, wait time.Duration) {
	w.AddClient(sim.Go(func(p *sim.Proc) {
		id := p.NextOp()
		add := Add{Text: fmt.Sprintf("text %d", p.Intn("text", 1_000_000))}
		added := p.Invoke(id, add)
		answer, ok := sim.Call[Added](p, to, add, 50*time.Millisecond)
		if !ok {
			reportViolation(w, "acknowledged", "%v did not reply to an Add with an Added within 50 ms", to)
			return
		}
		added.OK(answer)
		p.Sleep(wait)
	}))
}

// client sends five texts to random servers.
func client(p *sim.Proc) {
	for n := 1; n <= 5; n++ {
		add := Add{Text: fmt.Sprintf("text %d of %v", n, p.ID())}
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
