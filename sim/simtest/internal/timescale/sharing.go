package timescale

import (
	"fmt"
	"slices"
	"strconv"
	"time"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/schedule"
	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
)

// controlSeed is that of the runs that measure, and the boot seed of the first seeds.
const controlSeed = 1

// Seeds that begin alike vary less, so they do only if the boots of native programs cost about a second.
const leastSharedWork = 1_000_000

// SharesBoots reports whether seeds begin alike.
func (c Cost) SharesBoots() bool { return c.NativeBoots >= leastSharedWork }

// Shared is the work that the cache of boots then spares a seed.
func (c Cost) Shared() uint64 {
	if !c.SharesBoots() {
		return 0
	}
	return guests.Spared(c.NativeBoots)
}

// Sharing is what a seed with a recipe has in common with others.
func (c Control) Sharing(r schedule.Recipe) (bootSeed uint64, warmUp time.Duration) {
	if !c.Cost.SharesBoots() {
		return 0, 0
	}
	if r.WarmUp {
		warmUp = c.WarmUp
	}
	return r.BootSeed, warmUp
}

// warmUpOf is when each client of a run has had a success. It is 0 if that would leave too few operations for the faults.
func warmUpOf(r *run.Result) time.Duration {
	first := map[int]time.Duration{}
	var workload []history.Op
	for _, op := range r.Operations {
		if op.Setup {
			continue
		}
		if op.Input != (guests.ProbeRun{}) {
			workload = append(workload, op)
		}
		if _, known := first[op.ID.Client]; !known && op.Outcome == history.OK {
			first[op.ID.Client] = op.ReturnedAt
		}
	}
	var end time.Duration
	for _, at := range first {
		end = max(end, at)
	}
	const grain = 10 * time.Millisecond
	length := (end - time.Duration(r.Plan.Start)).Truncate(grain) + 2*grain
	later := slices.DeleteFunc(slices.Clone(workload), func(op history.Op) bool { return sim.Time(op.InvokedAt-length) < r.Plan.Start })
	if len(first) == 0 || 4*len(later) < 3*len(workload) {
		return 0
	}
	return length
}

func (s *Scale) setSharing(p faults.Param) (err error) {
	if p.Name == settings.BootSeedParam {
		if s.BootSeed, err = strconv.ParseUint(p.Value, 10, 64); err != nil {
			return fmt.Errorf("the plan's parameter %s is %q; it must be a whole number, as a seed is", p.Name, p.Value)
		}
		return nil
	}
	if s.FastRestarts = p.Value; p.Value != guests.AllNodes && p.Value != guests.OnlyClients {
		return fmt.Errorf("the plan's parameter %s is %q; it must be %s or %s", p.Name, p.Value, guests.AllNodes, guests.OnlyClients)
	}
	return nil
}
