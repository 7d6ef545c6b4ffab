package faults

import (
	"slices"
	"time"

	"distsim/internal/plan/faultkind"
	"distsim/internal/plan/settings"
	"distsim/sim"
)

// Restarts cost far more than other faults, so the planners limit them. Guests whose boots have been measured share a
// budget, which is a settings.Boots. Other nodes count for the bytes that they have to recover, and only in scenes.

// restarted lists the nodes that a fault restarts. A role stands for the most expensive nodes that may have it.
func restarted(f Fault, w *sim.World) []sim.NodeID {
	if !isOf(f, faultkind.Restarts) {
		return nil
	}
	t, _ := onlyTarget(f)
	if known := t.Known(); len(known) > 0 {
		return known
	}
	candidates := t.Who.among(w)
	if !t.single() || len(candidates) == 0 {
		return candidates
	}
	budget := budgetOf(w)
	return []sim.NodeID{slices.MaxFunc(candidates, func(a, b sim.NodeID) int {
		return budget.Cost(uint32(a)) - budget.Cost(uint32(b))
	})}
}

func budgetOf(w *sim.World) settings.Boots { return settings.Of(w).Boots }

// bootCost is the part of the budget that a fault takes.
func bootCost(f Fault, w *sim.World) (cost int) {
	budget := budgetOf(w)
	if budget == nil {
		return 0
	}
	for _, id := range restarted(f, w) {
		cost += budget.Cost(uint32(id))
	}
	return cost
}

// withinBudget drops restarts from timed faults until the rest are affordable. The seed picks them, so that neither
// early ones nor those of one kind are preferred. One always stays.
func withinBudget(plan []Entry, w *sim.World) []Entry {
	r := stream{seed: w.Seed(), name: "boots"}
	for {
		var restarts []int
		total := 0
		for i, e := range plan {
			if cost := bootCost(e.Fault, w); cost > 0 {
				restarts = append(restarts, i)
				total += cost
			}
		}
		if total <= settings.WholeBudget || len(restarts) == 1 {
			return plan
		}
		i := oneOf(&r, restarts...)
		plan = slices.Delete(plan, i, i+1)
	}
}

// spending is what the scenes planner keeps for its limits on restarts.
type spending struct {
	began sim.Time      // the fault phase
	chaos time.Duration // over which timed faults are spread

	recovered int                // bytes, by the nodes outside the budget that have restarted
	restarts  map[sim.NodeID]int // that recovered includes
}

// affords reports whether the run may have a fault now.
func (s *scenes) affords(f Fault) bool {
	if bootCost(f, s.w) > 0 {
		return s.affordsBoots(f)
	}
	_, crashes := f.(Crash)
	return !crashes || s.recovery == 0 || s.recoveredBytes() < s.recovery
}

// affordsBoots admits a restart while the run has spent less than has been released of its budget, so even the most
// expensive one can be the first. Such a one would block all others for long, so each node also has a small share of its own.
func (s *scenes) affordsBoots(f Fault) bool {
	budget, released := budgetOf(s.w), s.released()
	spent, total := s.spentOnBoots()
	if total+s.facts.Supervised < released {
		return true
	}
	share := released / (2 * len(budget))
	return !slices.ContainsFunc(restarted(f, s.w), func(id sim.NodeID) bool { return spent[id]+budget.Cost(uint32(id)) > share })
}

// released is how much of the budget may have been spent by now: a quarter at once, and the rest evenly over the time
// in which the clients are busy.
func (s *scenes) released() int {
	const atOnce = settings.WholeBudget / 4
	busy := s.spending.chaos
	if s.model.Busy > 0 {
		busy = s.model.Busy - s.timeout() // without its margin
	}
	busy = max(busy, time.Millisecond)
	passed := min(time.Duration(s.w.Now()-s.spending.began), busy)
	thousandths := int(passed / (busy / 1000))
	return atOnce + (settings.WholeBudget-atOnce)/1000*thousandths
}

// spentOnBoots sums up the restarts that have been injected, or still may be. A node that has never synced is not
// expected to come to the moment that a restart waits for.
func (s *scenes) spentOnBoots() (byNode map[sim.NodeID]int, total int) {
	budget := budgetOf(s.w)
	byNode = map[sim.NodeID]int{}
	for i, e := range s.in.entries {
		if slices.ContainsFunc(s.in.skips, func(x Skip) bool { return x.Index == i }) {
			continue
		}
		for _, id := range restarted(e.Fault, s.w) {
			if !s.in.struck[i] && e.Moment.Of == sim.Synced && s.w.Syncs(id) == 0 {
				continue
			}
			cost := budget.Cost(uint32(id))
			byNode[id] += cost
			total += cost
		}
	}
	return byNode, total
}

// recoveredBytes counts each restart so far for the bytes that its node has to recover.
func (s *scenes) recoveredBytes() int {
	x := &s.spending
	if x.restarts == nil {
		x.restarts = map[sim.NodeID]int{}
	}
	for _, id := range slices.Concat(s.w.Servers(), workload(s.w)) {
		if n := int(s.w.Incarnation(id)) - 1; n > x.restarts[id] {
			x.recovered += (n - x.restarts[id]) * s.bootBytes(id)
			x.restarts[id] = n
		}
	}
	return x.recovered
}

// unmeasuredGuest is the bytes of a guest outside the budget. Its files say little, as they may be preallocated.
const unmeasuredGuest = 32 << 10

func (s *scenes) bootBytes(id sim.NodeID) (n int) {
	switch {
	case budgetOf(s.w).Cost(uint32(id)) > 0:
		return 0
	case s.w.Internals().Guest(uint32(id)) != nil:
		return unmeasuredGuest
	}
	for _, file := range s.w.DurableFiles(id) {
		n += len(s.w.Durable(id, file))
	}
	return n
}
