// Package counter is a scenario with a bug in one line.
package counter

import (
	"fmt"
	"time"

	"distsim/scenarios"
	"distsim/sim"
)

type (
	add    struct{ Token string }
	server struct{ total int64 }
)

func (s *server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m, ok := m.(add); ok {
		s.total += weight(m.Token)
		env.Reply(env.ReplyTo(), s.total)
	}
}

func (s *server) View(v *sim.View) { v.Int("total", s.total) }

func weight(token string) int64 {
	if token[0] == 'z' && token[1] > 'w' { // the bug
		return 0
	}
	return 1
}

func client(w *sim.World, p *sim.Proc) {
	last := int64(0)
	for range 20 {
		token := string([]byte{byte('a' + p.Intn("token", 26)), byte('a' + p.Intn("token", 26))})
		n, ok := sim.Call[int64](p, sim.Server(1), add{token}, time.Second)
		if ok && n <= last {
			w.Report(sim.Violation{Property: "counts-up", Detail: fmt.Sprintf("%d after %d", n, last)})
		}
		last = max(last, n)
	}
}

// Scenario fails in about one seed of twelve.
func Scenario() *scenarios.Scenario {
	return &scenarios.Scenario{
		Name: "counter",
		Declare: func(scenarios.Values) scenarios.Declaration {
			return scenarios.Declaration{Properties: []scenarios.Declared{{Property: "counts-up"}}, Chaos: time.Second, Quiet: time.Second}
		},
		Config: func(scenarios.Values) sim.Config {
			return sim.Config{Net: sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)}}
		},
		Build: func(b *scenarios.Build) {
			b.World.AddServer(func() sim.Node { return &server{} })
			b.World.AddClient(sim.Go(func(p *sim.Proc) { client(b.World, p) }))
		},
	}
}
