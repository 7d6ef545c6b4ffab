package story_test

import (
	"math/rand/v2"
	"time"

	"distsim/checker"
	"distsim/checker/spec"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
)

// A replicated register with the bugs and habits of a first attempt: no quorum, no disk, no
// Summary methods, and a sender that reuses the memory of its messages.
type (
	request  = spec.RegisterOp[int]
	response = spec.RegisterResult[int]
	update   struct {
		Values []int
		Client sim.ReplyTo
		origin *sim.NodeID
	}
	replica struct {
		value  int
		strict bool // panics when an update is older than its value
	}
)

// poison is what a replica writes into a message after it has sent it.
const poison = 987654321

func (s *replica) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case update:
		if s.strict && m.Values[0] != s.value+1 {
			panic("an update is missing")
		}
		s.value = m.Values[0]
	case request:
		if m.Access == spec.Read {
			env.Reply(env.ReplyTo(), response{Value: s.value})
			return
		}
		u := update{[]int{m.Value, 0}, env.ReplyTo(), &from}
		for _, id := range env.Servers() {
			env.Send(id, u)
		}
		u.Values[1] = poison
		env.Reply(env.ReplyTo(), response{OK: true})
	}
}

func (s *replica) View(v *sim.View) { v.Int("value", int64(s.value)) }

// visit is a client that alternates writes and reads, and goes round the servers.
func visit(p *sim.Proc, servers int) {
	for i := range 2 * servers {
		in := request{Access: spec.Read}
		if i%2 == 0 && p.ID() == sim.Client(1) {
			in = request{Access: spec.Write, Value: 1 + i/2}
		}
		p.Sleep(100 * time.Millisecond)
		op := p.Invoke(p.NextOp(), in)
		if out, ok := sim.Call[response](p, sim.Server(1+(i+p.ID().Ordinal()-1)%servers), in, 50*time.Millisecond); ok {
			op.OK(out)
		} else {
			op.Unknown("no answer")
		}
	}
}

func register(servers, clients int, strict bool) *run.System {
	return &run.System{
		World: sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 3*time.Millisecond)}},
		Build: func(s *run.Setup) {
			for range servers {
				s.World.AddServer(func() sim.Node { return &replica{strict: strict} })
			}
			for i := range clients {
				s.World.AddClient(sim.Go(func(p *sim.Proc) {
					p.Sleep(time.Duration(i) * 20 * time.Millisecond)
					visit(p, servers)
				}))
			}
			s.Judge = func() ([]checker.Result, error) {
				return checker.Linearizable(s.World.History(), spec.Register(0), 0)
			}
		},
		Chaos: 2 * time.Second,
	}
}

// randomFaults are one to three faults for five servers and two clients, mostly cuts of all shapes.
func randomFaults(seed uint64) (entries []faults.Entry) {
	random := rand.New(rand.NewPCG(seed, 0))
	for range 1 + random.IntN(3) {
		var n []sim.NodeID
		for _, i := range random.Perm(5) {
			n = append(n, sim.Server(1+i))
		}
		one, c1, c2 := faults.On(n[0]), sim.Client(1), sim.Client(2)
		shapes := []faults.Fault{
			faults.Partition{Groups: [][]sim.NodeID{n[:2], n[2:]}},
			faults.Partition{Groups: [][]sim.NodeID{{n[0], n[1], c1}, {n[2], n[3], n[4], c2}}},
			faults.Partition{Groups: [][]sim.NodeID{{n[0], c1}, n[1:4]}},
			faults.Partition{Groups: [][]sim.NodeID{n[:1], n[1:2]}},
			faults.Partition{Groups: [][]sim.NodeID{n[:1], n[1:3], n[3:]}},
			faults.Partition{Groups: [][]sim.NodeID{{c1}, n[:2]}},
			faults.Partition{Target: one},
			faults.PartitionOneWay{Scope: faults.Scope{Target: one, Way: faults.Out}},
			faults.PartitionOneWay{Scope: faults.Scope{Target: one, Way: faults.In, Peers: []sim.NodeID{n[1], c1}}},
			faults.Isolate{Target: one, Clients: random.IntN(2) == 0},
			faults.Bridge{Target: one},
			faults.MajoritiesRing{Order: n},
			faults.Flap{Down: 70 * time.Millisecond, Up: 40 * time.Millisecond, Scope: faults.Scope{Target: one}},
			faults.Crash{Target: one},
			faults.Pause{Target: one},
			faults.Duplicate{PPM: 500_000},
			faults.Loss{PPM: 300_000},
		}
		entries = append(entries, faults.Entry{Fault: shapes[random.IntN(len(shapes))],
			At: sim.Time(random.IntN(4)) * sim.Time(150*time.Millisecond), For: time.Duration(1+random.IntN(8)) * 110 * time.Millisecond})
	}
	return entries
}
