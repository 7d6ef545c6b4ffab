package causal

import (
	"cmp"
	"time"

	"distsim/sim"
)

// Converges returns the invariant replicas-converge for so many servers, for one world: whenever the
// system is quiet, all replicas come to have applied the same updates.
//
// The bound is six rounds, in each of which a replica asks every other one. If the network loses 1 % of
// all messages, six exchanges fail with a chance below 1e-9.
func (c Config) Converges(servers int) sim.Invariant {
	return sim.ReplicasConverge("applied", 6*time.Duration(servers-1)*cmp.Or(c.Exchange, defaultExchange)+200*time.Millisecond)
}
