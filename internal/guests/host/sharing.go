package host

import (
	"math/rand/v2"
	"time"

	"distsim/internal/guests"
	"distsim/internal/guests/bootcache"
	"distsim/internal/guests/system/wire"
	"distsim/internal/guests/tracer"
	"distsim/internal/semantics"
)

// shares is what an incarnation has in common with those of other runs; see settings.Settings.BootSeed.
type shares struct {
	boot   bool  // it has begun before the runs part, and has yet to get a seed of its own
	lag    int64 // of its wall clock, until its prelude ends
	lagged bool  // it has had one
}

// share completes an incarnation that has drawn its seed.
func (n *node) share(in *Incarnation) (err error) {
	s := &n.account.Shared
	switch {
	case n.account.BootSeed == 0:
	case !s.Diverged:
		n.shares.boot = true
		in.Records = tracer.RecordShared
	case n.rules().Has(semantics.IndependentRestarts) && n.account.FastRestarts == "":
	case n.native() && n.spec.Console == nil && (in.Number > 1 || n.account.Auditing):
		n.givePrelude(in)
	}
	if s.RecordsAll {
		in.Records = tracer.RecordAll
	}
	if n.account.Cached && n.native() {
		in.Cache, err = bootcache.Open()
	}
	return err
}

// givePrelude is only for released plans. It uses one seed and one time for each number of an incarnation, so that no two of a run make the same random ids.
func (n *node) givePrelude(in *Incarnation) {
	const apart = 100 * time.Millisecond
	s := &n.account.Shared
	in.Prelude = &tracer.Prelude{Seed: in.Seed}
	in.Seed = rand.NewPCG(n.account.BootSeed+s.Salt<<32, uint64(in.ID)<<32|uint64(in.Number)).Uint64()
	fast := n.account.FastRestarts == guests.AllNodes || n.account.FastRestarts == guests.OnlyClients && in.ID.IsClient()
	if lag := n.kernel.Now() - time.Duration(in.Number)*apart; fast && lag > 0 {
		in.Prelude.Lag, in.Records = int64(lag), tracer.RecordShared
		n.shares.lag, n.shares.lagged, s.Lagged = int64(lag), true, true
	}
}

// tellParting gives a process that other runs have had too a seed of its own. It is called before a step, and never causes one.
func (n *node) tellParting() {
	if n.shares.boot && n.account.Shared.Diverged {
		n.shares.boot = false
		n.stalls.seed = n.proc.Uint64(guests.SeedDraw)
		n.tell(&wire.Message{Kind: wire.Reseed, N: int64(n.stalls.seed)})
	}
}

// isShared reports whether the cache can spare most runs what the guest does now.
func (n *node) isShared() bool { return n.native() && (n.shares.boot || n.shares.lag != 0) }
