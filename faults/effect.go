package faults

import (
	"slices"

	"distsim/sim"
)

// effect records whether an injected fault changed anything. A fault that does not observe its
// effect, such as a crash, always has one.
type effect struct {
	observed bool
	hit      bool          // set by the kernel
	checks   []func() bool // evaluated when the run is over
	lines    []string      // at which a stall has delayed a goroutine, sorted
}

func (e *effect) occurred() bool {
	return !e.observed || e.hit || slices.ContainsFunc(e.checks, func(check func() bool) bool { return check() })
}

// hit returns the flag for the Hit field of the rules of the fault that is being applied. It is nil
// for a fault that is in no plan.
func (s *arena) hit() *bool {
	if s.effect == nil {
		return nil
	}
	s.effect.observed = true
	return &s.effect.hit
}

// observe gives the fault that is being applied an effect if a count of its nodes grows before
// stop is called, or else before the run ends.
func (s *arena) observe(nodes []sim.NodeID, count func(sim.Activity) uint64) (stop func()) {
	hit := s.hit()
	if hit == nil {
		return func() {}
	}
	total := func() (n uint64) {
		for _, id := range nodes {
			n += count(s.world.Activity(id))
		}
		return n
	}
	before, stopped := total(), false
	grew := func() bool { return !stopped && total() > before }
	s.effect.checks = append(s.effect.checks, grew)
	return func() { *hit, stopped = *hit || grew(), true }
}

// onEachObserved is onEach for a fault that has an effect if a count grows while it is in force.
func (s *arena) onEachObserved(nodes []sim.NodeID, count func(sim.Activity) uint64, strike func(sim.NodeID) func()) (heal func()) {
	stop := s.observe(nodes, count)
	return inTurn([]func(){stop, onEach(nodes, strike)})
}

// onEachClock is onEach for a fault that changes the rate of clocks. It affects the timers that run
// meanwhile and, since the clocks stay off afterwards, every later reading.
func (s *arena) onEachClock(nodes []sim.NodeID, strike func(sim.NodeID) func()) (heal func()) {
	s.observe(nodes, func(a sim.Activity) uint64 { return a.ClockReads })
	return s.onEachObserved(nodes, func(a sim.Activity) uint64 { return a.Timers }, strike)
}

func wallReads(a sim.Activity) uint64 { return a.WallReads }

// needsView reports whether a fault aims at a role while no running server has a View to show one.
func (s *arena) needsView(f Fault) bool {
	byRole := false
	f.visit(aims(func(t *Target) {
		byRole = byRole || slices.ContainsFunc([]Who{t.Who, t.With}, func(w Who) bool { return w == Leader || w == Candidate || w == Follower })
	}))
	if !byRole {
		return false
	}
	up := s.up(s.world.Servers())
	return len(up) > 0 && !slices.ContainsFunc(up, func(id sim.NodeID) bool {
		_, ok := s.world.Node(id).(sim.Viewer)
		return ok
	})
}
