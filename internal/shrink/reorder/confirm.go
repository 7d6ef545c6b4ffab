package reorder

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run/reenact"
	"distsim/sim"
)

// A candidate is a schedule that fails.
type candidate struct {
	steps      []reenact.Step
	cost, debt int
	owed       uint64 // as in the player
	usual      bool   // as in its manner
}

func (s *search) candidate() candidate { return candidate{s.Kept(), s.Cost, s.Debt, s.Owed, s.Usual} }

// replay is the manner in which a candidate without debts runs as it has.
func (c *candidate) replay() reenact.Manner {
	return reenact.Manner{Exact: true, Usual: c.usual, StrictTo: reenact.Unlimited, Limit: reenact.Unlimited}
}

// confirm compiles a candidate, and reports whether its plan fails under the ordinary scheduler.
func (s *search) confirm(c *candidate) (r result, ok bool) {
	plan, moved, ok := s.Compiled(c.steps, c.replay())
	if !ok {
		return r, false
	}
	r, ok = s.measure(plan, moved)
	return r, ok && r.steps*reenact.StepCost <= c.cost+c.cost/4+3*reenact.StepCost // or else it fails in some other way
}

// A result is a plan that fails.
type result struct {
	plan  faults.Plan
	steps int

	moved  map[sim.Identity]uint64 // the origins of its overridden draws
	reused int                     // how often it has used one again before it fails
}

const fullPatience = 20 // the caller confirms the result with the whole bound

// measure runs a plan under the ordinary scheduler.
func (s *search) measure(plan faults.Plan, moved map[sim.Identity]uint64) (r result, fails bool) {
	var c counter
	v := s.RunPlan(&plan, &reenact.How{Patience: fullPatience, Observer: &c, Begin: func(reenact.Stage) { c = counter{moved: moved, origins: reenact.Origins{}} }, Chooser: c.watch})
	if v.Stalled {
		v.Record = c.endOfFaults
	}
	steps, _ := slices.BinarySearch(c.steps, v.Record+1)
	reused, _ := slices.BinarySearch(c.reuses, v.Record+1)
	return result{plan, steps, moved, reused}, v.Fails && !(c.lateFault && s.Whole)
}

// A counter is an observer that lists the records of deliveries, timers, crashes and restarts.
type counter struct {
	steps       []uint64
	endOfFaults uint64
	healed      bool
	lateFault   bool // an override has lost or delayed something after the fault phase

	moved   map[sim.Identity]uint64 // as in a result
	origins reenact.Origins         // nil before the fault phase
	latest  uint64                  // record
	reuses  []uint64                // the records after which a draw has had the origin of an earlier one
}

// watch implements How.Chooser.
func (c *counter) watch(ofPlan sim.Chooser) sim.Chooser {
	if ofPlan == nil {
		return nil
	}
	return sim.ChooserFunc(func(id sim.Identity, o sim.Outcomes, drawn int64) int64 {
		v := ofPlan.Choose(id, o, drawn)
		c.lateFault = c.lateFault || c.healed && v > drawn && id.Purpose != sim.ForValue
		if c.origins != nil && id.Purpose == sim.ForValue && id.Subject == sim.OfNode {
			c.noteDraw(id, v != drawn)
		}
		return v
	})
}

func (c *counter) noteDraw(id sim.Identity, overridden bool) {
	origin := reenact.OriginOf(id)
	if overridden {
		origin = c.moved[id]
	}
	if c.origins.Reuses(origin) {
		c.reuses = append(c.reuses, c.latest)
	}
}

func (c *counter) Record(seq uint64, r *sim.Core) {
	if r.Kind == sim.KindDeliver || r.Kind == sim.KindTimer || r.Kind == sim.KindCrash || r.Kind == sim.KindBoot && r.Inc > 1 {
		c.steps = append(c.steps, seq)
	}
	c.latest = seq
	c.healed = c.healed || r.Kind == sim.KindPhase
	if !c.healed {
		c.endOfFaults = seq
	}
}

func (*counter) BeginStep(uint64, sim.Node, sim.Message) bool { return true }
func (*counter) Send(sim.NodeID, sim.Message, bool)           {}
func (*counter) EndStep(bool)                                 {}
