package lock

import (
	"time"

	"distsim/sim"
)

// stay wakes a client once Client.Stays is false. It checks at fixed intervals from the boot on, so that
// neither a longer list of operations nor a longer stay changes the earlier part of a run.
type stay struct{ user *user }

type stayDue struct{}

// Step checks, at the boot and then once a second.
func (s stay) Step(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if s.user.Stays() {
		env.Arm(stayDue{}, time.Second)
		return
	}
	s.user.locks.wake()
}
