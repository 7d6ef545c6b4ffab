package docexamples_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/nodes/raft"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

var cfg = fewSeeds()

func fewSeeds() simtest.Config {
	cfg := simtest.Standard()
	cfg.Seeds = 40
	cfg.Judge = judge
	return cfg
}

func TestRegister(t *testing.T) {
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.Register(0))
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		w.AddServer(newRegister)
		w.AddClient(sim.Go(client))
	})
}

func TestRegisterUnderAnyPlan(t *testing.T) {
	simtest.Check(t, cfg, cluster)
}

func TestStandard(t *testing.T) {
	t.Setenv("SIM_SEEDS", "20")
	cluster := func(_ *testing.T, w *sim.World) { cluster(w) }
	cfg := simtest.Standard()
	cfg.Judge = simtest.Linearizable(spec.Register(0))
	simtest.Run(t, cfg, cluster)
}

func TestPlans(t *testing.T) {
	cfg := simtest.Config{Faults: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1}, Chaos: time.Second, Judge: judge}
	build := func(w *sim.World) {
		cluster(w)
		w.AddServer(newRegister)
		w.AddServer(newRegister)
	}
	rapid.Check(t, func(t *rapid.T) {
		plan := simtest.Plans(cfg, 3).Draw(t, "plan")
		outcome, err := simtest.Replay(cfg, plan, build)
		if err != nil || outcome.Failed() {
			t.Fatalf("%v %v", outcome, err)
		}
	})
}

func TestWeaken(t *testing.T) {
	cfg := cfg
	cfg.Seeds = 200
	simtest.Weaken(t, cfg, cluster).Want("lying-disk", "erased-disk")
}

func TestCoverage(t *testing.T) {
	cfg := cfg
	cfg.Marks = simtest.MarksIn(".")
	cfg.Demand = []simtest.Demand{{During: "crash"}, {Overlap: true}, {Mark: "snapshot installed"}}
	if !slices.Equal(cfg.Demand, []run.Demand{{During: "crash"}, {Overlap: true}, {Mark: "snapshot installed"}}) {
		t.Error("packages run and simtest show different demands")
	}
	simtest.Run(t, cfg, func(_ *testing.T, w *sim.World) {
		cluster(w)
		w.AddClient(sim.Go(func(p *sim.Proc) {
			call(p, spec.RegisterOp[int]{Access: spec.Read}, read{})
			p.Reached("snapshot installed")
		}))
	})
}

func Example_asserts() {
	var cfg simtest.Config
	cfg.Check = simtest.Asserts(func(t simtest.T, w *sim.World) {
		simtest.History(t, w).Unknown().None()
	})
	fmt.Println(simtest.Try(cfg, 1, cluster).Failed())
	cfg.Net.Loss = 900_000
	fmt.Println(simtest.Try(cfg, 1, cluster).Failed())
	// Output:
	// false
	// true
}

// actor plays a server of the run that the assertions describe.
type actor struct{ *sim.Proc }

func (actor) View(v *sim.View) {
	v.Text("role", "leader")
	v.Epoch("term", 3)
	v.Node("vote", sim.Server(1))
}

func TestAssertions(t *testing.T) {
	n1, n2, c1, c2 := sim.Server(1), sim.Server(2), sim.Client(1), sim.Client(2)
	lead := func(p *sim.Proc) {
		p.Send(n2, &raft.Append{})
		p.Send(n2, &raft.Append{})
	}
	w := simtest.Try(simtest.Config{Records: true, Net: sim.NetConfig{Loss: 1_000_000}}, 1, func(w *sim.World) {
		w.AddServer(func() sim.Node { return actor{sim.NewProc(lead)} })
		w.AddServer(sim.Go(func(p *sim.Proc) {
			must(p.SyncDir())
			p.Send(n1, &raft.VoteReply{})
		}))
		w.AddClient(sim.Go(func(p *sim.Proc) {
			for range 3 {
				p.Invoke(p.NextOp(), "ping").OK("pong")
				p.Sleep(time.Second)
			}
		}))
		w.AddClient(sim.Go(func(p *sim.Proc) {
			p.Invoke(p.NextOp(), "ping").OK("pong")
			p.Invoke(p.NextOp(), "ping").Unknown("timeout")
		}))
	}).World
	simtest.View(t, w, n1).Want("role", "leader", "term", 3)
	simtest.Trace(t, w).Sent("raft.Append").From(n1).Lost().Want(2)
	simtest.History(t, w).By(c1).Unknown().None()
	simtest.View(t, w, n1).Want("role", "leader", "term", 3, "vote", n1)
	simtest.Trace(t, w).Sent("raft.Append").From(n1).Lost().Want(2)
	simtest.Trace(t, w).Of(sim.KindSynced).On(n2).Before(simtest.Trace(t, w).Sent("raft.VoteReply").From(n2))
	simtest.History(t, w).By(c1).OK().Want(3)
	simtest.History(t, w).By(c2).WantOutcomes(history.OK, history.Unknown)
}
