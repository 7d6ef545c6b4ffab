package outline_test

import (
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/dev/golden"
	"distsim/internal/run"
	"distsim/sim"
)

type (
	snapshot struct{ Index int }
	progress struct{ Waiting bool }
)

// shipper is a leader on n1, which sends its snapshot only once, and a follower on n2. Both answer requests too late.
type shipper struct {
	ticks int
	peers map[sim.NodeID]progress
}

func (s *shipper) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	n2 := sim.Server(2)
	switch m := m.(type) {
	case sim.Boot:
		s.peers = map[sim.NodeID]progress{n2: {}}
		if env.ID() != n2 {
			env.Arm(timeout{}, 10*ms)
			env.Arm(snapshot{}, 25*ms)
		}
	case timeout:
		s.ticks++
		env.Send(n2, beat{s.ticks})
		env.Arm(timeout{}, 10*ms)
	case snapshot:
		s.peers[n2] = progress{Waiting: true}
		env.Send(n2, snapshot{7})
	case request:
		env.Arm(env.ReplyTo(), 20*ms)
	case sim.ReplyTo:
		env.Reply(m, told{1})
	}
}

func TestAStallShowsItsLastChangeAndItsLastMessage(t *testing.T) {
	s := &run.System{Chaos: 50 * ms, Progress: &run.Progress{Core: faults.AnyOf(2), Bound: time.Second}, Build: func(s *run.Setup) {
		for range 2 {
			s.World.AddServer(func() sim.Node { return &shipper{} })
		}
		s.Probe = func(time.Duration) sim.NodeID {
			return s.World.AddClient(sim.Go(func(p *sim.Proc) {
				p.Invoke(p.NextOp(), "ask")
				for {
					sim.Call[told](p, sim.Server(2), request{}, 10*ms)
					p.Sleep(50 * ms)
				}
			}))
		}
	}}
	cut := faults.Entry{Fault: faults.Crash{Target: faults.On(sim.Server(2))}, At: sim.Time(24 * ms), For: 3 * ms}
	golden.InOrder(t, report(t, s, "progress", cut),
		"n1: peers {n2:{}}→{n2:{Waiting:true}} (on timer snapshot{Index:0}; the last change before the stall)",
		"n1's snapshot{Index:7} to n2 does not arrive (n2 is down; the last new message to n2; n1: peers {n2:{}}→{n2:{Waiting:true}})",
		"n2 gets request from c1 (its last message from c1 before the late reply)",
		"n2's told{N:1} reaches c1 after its call has ended", "✗")
}

// follower appends an entry, cuts its log, and appends another.
type follower struct {
	log   []string
	beats int
}

func (f *follower) View(v *sim.View) { v.Int("beats", int64(f.beats)) }

func (f *follower) Step(_ *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(beat); ok {
		f.beats, f.log = m.N, map[int][]string{1: {"c1#1"}, 3: {"c2#1"}}[m.N]
	}
}

func TestTheStepThatRemovedTheEntryHasARow(t *testing.T) {
	rows, _ := outlineAndSteps(t, func(s *run.Setup) {
		s.World.AddServer(func() sim.Node { return &follower{} })
		s.World.AddServer(sim.Go(beats))
		never(s, "c2#1 is in the place of c1#1", func(f *follower) bool { return f.beats == 3 })
	}, "faults: []\n")
	golden.InOrder(t, rows, `n1: log ["c1#1"]→[] (on beat from n2)`, "✗")
}
