// These tests use packages that import remote. Next to its internal tests, they would make go test compile those a second time.

package remote_test

import (
	"errors"
	"testing"
	"time"

	"distsim/checker/spec"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/simtest"
)

// TestRegister is a system that only this test binary has. simctl's own tests run plans in it;
// by itself it holds for the seeds that it tries.
func TestRegister(t *testing.T) {
	cfg := simtest.Config{
		Seeds: 5, Parallel: true,
		Net:    sim.NetConfig{Latency: sim.Uniform(time.Millisecond, 5*time.Millisecond)},
		Faults: faults.Model{Kinds: []faults.Kind{"crash"}, MaxDown: 1, Least: 10 * time.Millisecond, Most: 40 * time.Millisecond},
		Chaos:  200 * time.Millisecond,
		Judge:  simtest.Linearizable(spec.Register(0)),
	}
	simtest.Run(t, cfg, func(t *testing.T, w *sim.World) {
		if w.Seed() == 98 {
			t.Fatal("no such world")
		}
		w.AddServer(func() sim.Node { return &register{} })
		w.AddClient(sim.Go(func(p *sim.Proc) { client(t, p, w.Seed()) }))
		w.AddInvariant(sim.Assert("small", func(w *sim.World, n sim.NodeID) error {
			if f, ok := w.ViewOf(n).Get("value"); ok && f.Int > 9 {
				return errors.New("the value is large")
			}
			return nil
		}))
	})
}

// FuzzRegister is the same for fuzzing, without faults.
func FuzzRegister(f *testing.F) {
	simtest.Fuzz(f, simtest.Config{}, func(w *sim.World) {
		w.AddServer(func() sim.Node { return &register{} })
		w.AddClient(sim.Go(func(p *sim.Proc) { client(nil, p, w.Seed()) }))
	})
}

type (
	ask    = spec.RegisterOp[int]
	answer = spec.RegisterResult[int]
)

// register forgets its value in a crash.
type register struct{ value int }

func (r *register) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	op, ok := m.(ask)
	switch {
	case !ok:
	case op.Access == spec.Write:
		r.value = op.Value
		env.Reply(env.ReplyTo(), answer{OK: true})
	default:
		env.Reply(env.ReplyTo(), answer{Value: r.value})
	}
}

func (r *register) View(v *sim.View) { v.Int("value", int64(r.value)) }

// client writes and reads, and loses its patience with seed 99.
func client(t *testing.T, p *sim.Proc, seed uint64) {
	for n := 1; n <= 4; n++ {
		for _, op := range []ask{{Access: spec.Write, Value: n}, {Access: spec.Read}} {
			called := p.Invoke(p.NextOp(), op)
			if a, ok := sim.Call[answer](p, sim.Server(1), op, 20*time.Millisecond); ok {
				called.OK(a)
			} else {
				called.Unknown("no answer")
			}
			p.Sleep(10 * time.Millisecond)
		}
		if seed == 99 {
			t.Fatal("enough")
		}
	}
}
