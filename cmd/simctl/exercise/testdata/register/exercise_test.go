package register

import (
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// For half a second, messages are lost or delayed, and one server at a time crashes. Then all faults heal.
var config = simtest.Config{
	Seeds: 500,
	Net:   sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
	Disk:  sim.DiskConfig{Sync: sim.Fixed(2 * time.Millisecond)},
	Faults: faults.Model{
		Kinds: []faults.Kind{"loss", "delay", "crash"}, LossPPM: 500_000, Delay: 50 * time.Millisecond, MaxDown: 1,
		Least: 50 * time.Millisecond, Most: 200 * time.Millisecond,
	},
	Chaos: 500 * time.Millisecond,
	Quiet: 2 * time.Second,
	Judge: simtest.Linearizable(spec.Register(0)),
	Check: simtest.ClientsDone,
}

func TestRegister(t *testing.T) {
	simtest.Run(t, config, func(t *testing.T, w *sim.World) {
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
