package simtest_test

import (
	"distsim/checker/spec"
	"distsim/sim"
	"distsim/sim/simtest"
)

// volatile is a register without a disk.
type volatile struct{ value byte }

func (r *volatile) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	op, ok := m.(spec.RegisterOp[byte])
	switch {
	case !ok:
	case op.Access == spec.Write:
		r.value = op.Value
		env.Reply(env.ReplyTo(), spec.RegisterResult[byte]{OK: true})
	default:
		env.Reply(env.ReplyTo(), spec.RegisterResult[byte]{Value: r.value})
	}
}

func init() { simtest.UsersRegister = func() sim.Node { return &volatile{} } }
