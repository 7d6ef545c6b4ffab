package reorder

import (
	"slices"

	"distsim/faults"
	"distsim/internal/run/reenact"
)

// tiny is up to how many steps a fault weighs more than a step.
const tiny = 20

// fewerFaults lowers the number of losses, delays and pauses of the best schedule.
func (s *search) fewerFaults() {
	s.settle()
	if s.best.steps == nil || len(s.best.steps) > longSchedule {
		return
	}
	patience := 5
	s.FaultPrice = max(s.FaultPrice, 1)
	if s.result.steps <= tiny {
		s.FaultPrice, patience = max(s.FaultPrice, reenact.FaultCost), 60
	}
	if !s.Fails(s.best.steps, s.best.replay()) {
		return
	}
	if s.Cost == s.best.cost {
		patience /= 5
	}
	s.best.cost = s.Cost
	s.until = s.Spent + s.ask.Budget/10
	s.restart(s.best, legal)
	s.anneal(patience)
	for try := 0; try < 3 && s.settle() && s.hasSeveralFaults() && !s.exhausted(); try++ {
		s.current = s.first
		s.reprice()
		s.descend(reenact.StepCost / 2)
	}
}

// hasSeveralFaults reports whether the best schedule is tiny, and costs more than its steps and one fault.
func (s *search) hasSeveralFaults() bool {
	return s.result.steps <= tiny && s.best.cost >= s.result.steps*reenact.StepCost+2*(reenact.CrashCost-reenact.StepCost)
}

// polish gives the best schedule the usual latencies, and removes from its plan what makes it no shorter.
func (s *search) polish() {
	s.settle()
	if s.best.steps == nil {
		return
	}
	s.until = s.Spent + s.ask.Budget/20
	for _, m := range []reenact.Manner{{Usual: true, Hasty: true}, {Usual: true}} {
		m.Exact, m.StrictTo, m.Limit = true, reenact.Unlimited, s.best.cost
		if s.exhausted() || !s.Fails(s.best.steps, m) || s.Debt > 0 {
			continue
		}
		c := s.candidate()
		if r, ok := s.confirm(&c); ok && r.steps <= s.result.steps {
			s.result = r
			break
		}
	}
	s.until = min(s.until, s.Spent+s.Spent/2)
	for i := len(s.result.plan.Faults) - 1; i >= 0 && !s.exhausted(); i-- {
		// Another fault may be what lets an override happen, and what repairs its damage.
		if plan := s.result.plan.Clone(); plan.Faults[i].Fault.Kind() == "pause" {
			plan.Faults = slices.Delete(plan.Faults, i, i+1)
			s.accept(plan)
		}
	}
	prune(s, func(p *faults.Plan) *[]faults.Override { return &p.Overrides })
	if s.result.plan.Workload != nil {
		prune(s, func(p *faults.Plan) *[]faults.Call { return &p.Workload.Calls })
	}
	s.better(s.result.plan)
}

// prune removes the elements of one of the result's lists that its failure does not need, the last ones first.
func prune[T any](s *search, list func(*faults.Plan) *[]T) {
	end := len(*list(&s.result.plan))
	for size := end; end > 0 && !s.exhausted(); {
		size = min(size, end)
		plan := s.result.plan.Clone()
		*list(&plan) = slices.Delete(*list(&plan), end-size, end)
		switch {
		case s.accept(plan):
			end -= size
			size *= 2
		case size == 1:
			end--
		default:
			size = 1
		}
	}
}

// accept makes a plan the result if it fails after no more steps. Without its override, a draw may get a value of
// the seed that another one has taken. Once is no streak.
func (s *search) accept(plan faults.Plan) bool {
	r, fails := s.measure(plan, s.result.moved)
	if !fails || r.steps > s.result.steps || r.reused > max(s.result.reused, 1) {
		return false
	}
	s.result = r
	return true
}
