package simtest

import (
	"testing"

	"distsim/checker/spec"
	"distsim/internal/hunt"
	"distsim/sim"
)

var outerValue byte

// outerRegister is a register that no crash affects, since it keeps its value in a package variable.
type outerRegister struct{}

func (outerRegister) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if op, ok := m.(ask); ok && op.Access == spec.Read {
		env.Reply(env.ReplyTo(), answer{Value: outerValue})
	} else if ok {
		outerValue = op.Value
		env.Reply(env.ReplyTo(), answer{OK: true})
	}
}

var lazySquares []int

// tabled is a correct register with a table that it builds on first use.
type tabled struct{ memory }

func (r *tabled) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	if lazySquares == nil {
		lazySquares = []int{0, 1, 4}
	}
	r.memory.Step(env, from, m)
}

func init() {
	outer := func(t *testing.T) {
		cfg := storm
		cfg.Judge = Judges(cfg.Judge)
		Run(t, cfg, func(t *testing.T, w *sim.World) {
			t.Cleanup(func() { outerValue = 0 })
			serve(func() sim.Node { return outerRegister{} })(t, w)
		})
	}
	properties["outer state"] = outer
	properties["outer state in a parallel subtest"] = func(t *testing.T) {
		t.Run("a", func(t *testing.T) { t.Parallel(); outer(t) })
	}
	properties["harmless suspect"] = func(t *testing.T) {
		Run(t, storm, func(t *testing.T, w *sim.World) {
			serve(func() sim.Node { return &tabled{memory{durable: true}} })(t, w)
			t.Cleanup(func() {
				if len(w.History()) == 0 {
					t.Error("this world has not run")
				}
			})
		})
	}
}

func TestExperimentsDecideASuspicionInAnyTest(t *testing.T) {
	m := newModule(t)
	m.dir = hunt.StartDir // which has the sources
	m.fails(t, "outer state", "", "ERROR", "outer variable outerValue")
	m.fails(t, "outer state in a parallel subtest", "", "ERROR", "outer variable outerValue")
	m.passes(t, "harmless suspect", "")
}
