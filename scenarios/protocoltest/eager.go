package protocoltest

import (
	"time"

	"distsim/nodes/client"
	"distsim/nodes/kv"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// In a run with handovers, a wrong answer is possible only for a moment after a write or a takeover. So the clients
// share one key, follow each write with a read at once, and choose a random server for each operation.

// eagerOps is how many operations each such client has.
const eagerOps = 150

// An eagerMix chooses the operations of such a client, and its pauses. It is for handlers and guests.
type eagerMix struct {
	mix     kv.Mix
	timeout time.Duration
	wrote   bool
}

// next gets a function that draws a number below another. Pauses of all magnitudes are equally likely, since the length of
// the moment is not known.
func (e *eagerMix) next(below func(name string, n int) int) (pause time.Duration, of kv.Mix) {
	const octaves, steps = 9, 64
	if !e.wrote || below("at once", 3) == 0 {
		least := e.timeout >> (3 + below("octave", octaves))
		pause = least + least/steps*time.Duration(below("think", steps))
	}
	e.wrote = !e.wrote && below("writes", 2) == 0
	if !e.wrote {
		return pause, kv.Mix{Get: 1}
	}
	of = e.mix
	of.Get = 0
	return pause, of
}

// race is the work of an eager client.
func (s Store) race(p *sim.Proc) {
	mix, seen := eagerMix{mix: s.Mix, timeout: s.Timeout}, kv.Seen{}
	for range eagerOps {
		id := p.NextOp()
		pause, kinds := mix.next(p.Intn)
		if pause > 0 {
			p.Sleep(pause)
		}
		op := seen.Complete(kinds.Draw(p, 1), id)
		if result, ok := s.callAny(p, id, op); ok {
			seen.Answered(op, result)
		}
	}
}

// callAny records an operation, and tries it at one server after another. It pauses only when all have refused it.
func (s Store) callAny(p *sim.Proc, id history.ID, op ops.Op) (_ ops.Result, ok bool) {
	servers := client.NewServers(p.Servers(), p.Intn("server", len(p.Servers())))
	attempts := client.Begin(p, id, op, 10*s.Timeout)
	for n := 1; attempts.Next(); n++ {
		if result, ok := s.Call(p, servers.Target, id, op); ok {
			attempts.OK(result)
			return result, true
		}
		servers.Next()
		if n%len(servers.All) == 0 {
			p.Sleep(s.Timeout / 50)
		}
	}
	return ops.Result{}, false
}
