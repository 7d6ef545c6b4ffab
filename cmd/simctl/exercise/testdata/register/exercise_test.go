package register

import (
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/simtest"
)

// config injects the standard faults, which then heal.
func config() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 500
	cfg.Judge = simtest.Linearizable(spec.Register(0))
	cfg.Check = simtest.ClientsDone
	return cfg
}

func TestRegister(t *testing.T) { runAllSeeds(t, config(), buildCluster) }

// One server crashes, and stays down.
func TestOneServerDown(t *testing.T) {
	cfg := situationConfig(time.Minute)
	cfg.Judge = config().Judge
	runFewSeeds(t, cfg, func(w *sim.World) {
		buildCluster(w)
		down := serverOfSeed(w)
		w.At(sim.Time(20*time.Millisecond), func(w *sim.World) { stageCrash(w, down) })
		w.At(sim.Time(30*time.Second), func(w *sim.World) {
			if !w.ClientsDone() {
				reportViolation(w, "available", "a client still waits after 30 seconds, although only %v is down", down)
				w.Stop()
			}
		})
	})
}

// The clocks of the nodes disagree.
func TestDifferentClocks(t *testing.T) {
	cfg := situationConfig(time.Minute)
	cfg.Judge = config().Judge
	runFewSeeds(t, cfg, func(w *sim.World) {
		buildCluster(w)
		w.At(0, func(w *sim.World) {
			w.FaultBegins("clock_drift: the clocks of all nodes differ")
			for _, id := range append(w.Servers(), w.Clients()...) {
				w.Drift(id, int64(id.Ordinal()-2)*400_000)
				w.StepWall(id, time.Duration(id.Ordinal())*time.Second)
			}
		})
	})
}

func TestMessagesStayUnchanged(t *testing.T) { runWithFrozenMessages(t, config(), buildCluster) }

func buildCluster(w *sim.World) {
	for range 3 {
		w.AddServer(func() sim.Node { return &server{} })
	}
	for range 3 {
		w.AddClient(sim.Go(client))
	}
	w.AddInvariant(sim.ObserveSends(func(w *sim.World, from, to sim.NodeID, _ sim.Message) {
		if from.IsServer() == to.IsServer() {
			reportViolation(w, "clients-and-servers", "%v sent a message to %v, but messages may only go between a client and a server", from, to)
		}
	}))
}

// client reads and writes; its third write is 103 for c1, and 203 for c2.
func client(p *sim.Proc) {
	for n := 1; n <= 12; n++ {
		id := p.NextOp()
		if p.Chance("write", 250_000) {
			value := 100*p.ID().Ordinal() + n
			op := p.Invoke(id, spec.RegisterOp[int]{Access: spec.Write, Value: value})
			write(p, value)
			op.OK(spec.RegisterResult[int]{OK: true})
		} else {
			op := p.Invoke(id, spec.RegisterOp[int]{Access: spec.Read})
			op.OK(spec.RegisterResult[int]{Value: read(p)})
		}
		p.Sleep(p.Duration("pause", sim.Uniform(0, 10*time.Millisecond)))
	}
}
