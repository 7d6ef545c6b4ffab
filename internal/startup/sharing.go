package startup

import "time"

// Sharing says what a run has in common with those of other seeds, so that the cache of boots can serve them all.
type Sharing struct {
	Cached bool // the run may use the cache; no plan has this, as it changes nothing but the cost

	// BootSeed takes the place of the plan's seed until the runs part, and in the prelude of each later start of a native
	// program. The run has nothing in common with others if it is 0.
	BootSeed uint64

	// WarmUp is for how long the clients run before the runs part, and before the first fault.
	WarmUp time.Duration

	// FastRestarts says whose preludes have the same clocks in every run. Those are wrong, so a failure must show without them too.
	FastRestarts string // "": nobody's
}

// The values of FastRestarts. Probes and audits count as clients.
const AllNodes, OnlyClients = "all", "clients"

// The names of its fields in plans.
const (
	BootSeedParam     = "boot_seed"
	WarmUpParam       = "warm_up"
	FastRestartsParam = "fast_restarts"
)
