package availability

import (
	"time"

	"distsim/sim"
)

type (
	request struct{}
	reply   struct{}
	ask     struct{ Round int }
	agree   struct{ Round int }
)

// voter answers a request once a majority of the servers has agreed.
type voter struct {
	waiting []sim.ReplyTo // by round
	votes   [][]sim.NodeID
}

func (s *voter) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case request:
		for _, id := range env.Servers() {
			env.Send(id, ask{len(s.waiting)})
		}
		s.waiting, s.votes = append(s.waiting, env.ReplyTo()), append(s.votes, nil)
	case ask:
		env.Send(from, agree(m))
	case agree:
		if m.Round >= len(s.votes) { // of a round before a restart
			return
		}
		s.votes[m.Round] = append(s.votes[m.Round], from)
		if len(s.votes[m.Round]) == len(env.Servers())/2+1 {
			env.Reply(s.waiting[m.Round], reply{})
		}
	}
}

// client makes 50 requests. After a timeout it waits for backoff, and tries the next server.
func client(timeout time.Duration, backoff func(attempt int) time.Duration) func() sim.Node {
	return sim.Go(func(p *sim.Proc) {
		at := 0
		for range 50 {
			call := p.Invoke(p.NextOp(), request{})
			for attempt := 0; ; attempt++ {
				if _, ok := sim.Call[reply](p, p.Servers()[at], request{}, timeout); ok {
					break
				}
				at = (at + 1) % len(p.Servers())
				p.Sleep(backoff(attempt))
			}
			call.OK(reply{})
			p.Sleep(20 * time.Millisecond)
		}
	})
}

func atOnce(int) time.Duration { return 0 }

func cluster(w *sim.World, servers int, timeout time.Duration) {
	for range servers {
		w.AddServer(func() sim.Node { return &voter{} })
	}
	w.AddClient(client(timeout, atOnce))
}
