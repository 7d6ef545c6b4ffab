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

func TestRegister(t *testing.T) {
	simtest.Run(t, config(), func(t *testing.T, w *sim.World) {
		for range 3 {
			w.AddServer(func() sim.Node { return &server{} })
		}
		for range 3 {
			w.AddClient(sim.Go(client))
		}
	})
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
