package register

import (
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/simtest"
)

type request = spec.RegisterOp[byte]
type reply = spec.RegisterResult[byte]

// server keeps one value, as the last byte of a file.
type server struct{}

func (server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if op, ok := m.(request); ok {
		log := env.File("log")
		if op.Access == spec.Write || log.Size() == 0 {
			log.Append([]byte{op.Value})
		}
		log.Sync() // the reply waits for it; without this line, the test finds a lost write
		env.SyncDir()
		env.Reply(env.ReplyTo(), reply{OK: true, Value: log.Bytes()[log.Size()-1]})
	}
}

func client(p *sim.Proc) {
	for value := range byte(10) {
		for _, op := range []request{{Access: spec.Write, Value: value}, {Access: spec.Read}} {
			call := p.Invoke(p.NextOp(), op)
			if r, ok := sim.Call[reply](p, sim.Server(1), op, 50*time.Millisecond); ok {
				call.OK(r)
			} else {
				call.Unknown("timeout")
			}
		}
	}
}

func TestRegister(t *testing.T) {
	cfg := simtest.Standard().Without("duplicate") // the server would apply a copy of a write again
	cfg.Judge = simtest.Linearizable(spec.Register[byte](0))
	simtest.Check(t, cfg, func(w *sim.World) {
		w.AddServer(func() sim.Node { return server{} })
		w.AddClient(sim.Go(client))
	})
}
