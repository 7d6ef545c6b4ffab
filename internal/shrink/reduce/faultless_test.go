package reduce_test

import (
	"testing"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/explain/account"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/sim"
)

// echo answers each number with itself, or with one less if it is faulty.
type echo struct{ faulty bool }

func (e echo) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if n, ok := m.(int); ok && e.faulty {
		env.Reply(env.ReplyTo(), n-1)
	} else if ok {
		env.Reply(env.ReplyTo(), n)
	}
}

// counting has a client that counts to five.
func counting(faulty bool, setUp func(*run.Setup)) *run.System {
	return &run.System{Chaos: time.Second, Build: func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return echo{faulty} })
		s.World.AddClient(sim.Go(func(p *sim.Proc) {
			for n := 1; n <= 5; n++ {
				op := p.Invoke(p.NextOp(), n)
				answer, _ := sim.Call[int](p, sim.Server(1), n, time.Second)
				op.OK(answer)
			}
		}))
		setUp(s)
	}}
}

func TestAJudgeThatExpectsAllWorkKeepsTheOperations(t *testing.T) {
	judged := func(s *run.Setup) {
		s.Judge = func() ([]checker.Result, error) {
			if h := s.World.History(); len(h) > 0 && h[len(h)-1].Output == 5 {
				return []checker.Result{{Property: "total", Verdict: checker.Holds}}, nil
			}
			return []checker.Result{{Property: "total", Verdict: checker.Violated, Detail: "the total is not five"}}, nil
		}
	}
	buggy := counting(true, judged)
	failed, err := buggy.Run(faults.Plan{Version: faults.Version, Seed: 1, Faults: []faults.Entry{}}, run.Options{Records: true})
	if err != nil {
		t.Fatal(err)
	}
	small, err := reduce.Minimize(reduce.Subject{Run: buggy.Run}, failed, "total", account.CountFaults, reduce.Options{Budget: 50_000})
	if err != nil {
		t.Fatal(err)
	}
	if r, err := counting(false, judged).Run(small.Plan, run.Options{}); err != nil || len(r.Findings) > 0 {
		t.Errorf("the shrunk plan %v fails without the bug: %v", small.Plan, err)
	}
}
