package reorder

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/resources/overrun"
	"distsim/internal/run"
	"distsim/internal/run/reenact"
)

// Search looks for a plan of few steps that fails as one with listed faults does. It is a [run.Search].
// Unless it is stopped, its results depend only on its arguments.
func Search(system reenact.System, plan faults.Plan, ask *run.Minimize, better func(faults.Plan)) run.Minimized {
	s := &search{Judge: reenact.NewJudge(system, ask.Restrictions, overrun.Resume(ask.Allowance)), ask: ask, better: better, until: ask.Budget}
	s.Random, s.Harm = reenact.Random(ask.Salt), map[uint64]int{}
	s.best.cost, s.pending.cost = reenact.Unlimited, reenact.Unlimited
	s.FaultPrice = ask.FaultPrice * reenact.StepCost
	converged := true
	if s.begin(plan) {
		converged = s.minimize()
		s.fewerFaults()
		s.polish()
	}
	return run.Minimized{Converged: converged, Runs: s.Runs, Work: s.Spent, Overrun: s.Guard.Reason()}
}

// A search lowers the cost of a failing schedule.
type search struct {
	*reenact.Judge
	ask    *run.Minimize
	better func(faults.Plan)
	until  uint64 // the work at which the running stage ends

	first     candidate // from which descents start
	current   candidate
	rate      int  // the price of a debt
	lowest    int  // the lowest total at that price
	gained    int  // the run that has found it
	inspected int  // the length of the schedule whose changes were last read
	wary      bool // the scheduler has refuted the player, so each gain is confirmed

	pending candidate // the best without debts, if that is not confirmed yet
	best    candidate // that is confirmed
	result  result    // its plan

	// Memory for edits.
	edit          edit
	buffer, spare []reenact.Step
	marks         []bool
	solver
}

const (
	legal = 1000 // a price at which no debt is accepted
	heat  = 6    // the median of how much worse a change may make a schedule
)

func (s *search) exhausted() bool {
	return s.Spent >= s.until || s.ask.Stop != nil && s.ask.Stop() || s.Guard.Ends()
}

func (s *search) totalOf(c *candidate) int { return c.cost + s.rate*c.debt }

// begin records the failing run, and finds the cheapest way in which the player repeats its failure.
func (s *search) begin(plan faults.Plan) bool {
	r, v := s.Record(plan)
	if r == nil {
		return false
	}
	repeats := func(steps int) bool { return s.repeats(r.Steps[:steps], plan.Calm) }
	before, _ := slices.BinarySearch(r.Records, v.Record+1)
	if !v.Stalled && !v.OfEnd && repeats(before) {
		return true
	}
	s.Whole = true
	s.EndsFaults = !s.isTooEarly()
	for _, s.LosesRest = range []bool{true, false} {
		for i, steps := range r.Phases {
			if (i == 0 || steps <= before) && repeats(steps) {
				return true
			}
		}
	}
	return false
}

// repeats starts from a recorded schedule, if that fails under some rules. Where single messages cannot be lost, it prefers
// those under which all arrive: otherwise debts would take the place of the partitions that the failure needs.
func (s *search) repeats(list []reenact.Step, wasCalm bool) bool {
	under := func(calm, skipsMessages bool) bool {
		s.Base.Calm, s.SkipsMessages = calm, skipsMessages
		return s.Fails(list, reenact.Manner{Exact: true, Lucky: true, Limit: reenact.Unlimited})
	}
	s.AllowBackgroundLoss(false)
	switch {
	case under(true, false):
	case !wasCalm && under(false, false):
	case !wasCalm && s.AllowBackgroundLoss(true) && under(false, false):
	case !s.HasDeadlines() || !under(wasCalm, true):
		return false
	}
	s.AllowLuck()
	s.restart(s.candidate(), 0)
	s.consider(s.current)
	return true
}

// isTooEarly reports whether a run without faults fails only if its fault phase ends at once, as one with a slow start does.
func (s *search) isTooEarly() bool {
	early := s.Base
	early.MinChaos, early.MaxChaos = 0, 1
	if _, fails := s.measure(early, nil); !fails {
		return false
	}
	_, fails := s.measure(s.Base, nil)
	return !fails
}

// restart goes on from a candidate, with a price for debts.
func (s *search) restart(c candidate, rate int) {
	s.current, s.rate = c, rate
	s.lowest, s.gained = s.totalOf(&c), s.Runs
}

// consider keeps a candidate if it is the best one without debts. It reports false if the scheduler refutes it.
func (s *search) consider(c candidate) bool {
	if c.debt > 0 || c.cost >= min(s.pending.cost, s.best.cost) {
		return true
	}
	s.pending = c
	if s.wary || c.cost < s.best.cost/4*3 && len(c.steps) < longSchedule {
		return s.settle()
	}
	return true
}

// settle confirms the pending candidate, if there is one.
func (s *search) settle() bool {
	c := s.pending
	s.pending.cost = reenact.Unlimited
	if c.cost >= s.best.cost {
		return true
	}
	r, ok := s.confirm(&c)
	if !ok {
		s.wary = true
		s.How.Patience = min(2*s.How.Patience, fullPatience)
		return false
	}
	s.best, s.result = c, r
	s.better(r.plan)
	return true
}

// minimize repeats descents while they gain. It reports whether it has ended before its budget.
func (s *search) minimize() bool {
	s.simplify()
	s.first = s.current
	var descent uint64 // the work of the first
	for round, idle := 1, 0; s.hasRoom(); round++ {
		before := s.best.cost
		s.descend(min(2*round, 4))
		descent = cmp.Or(descent, s.Spent)
		idle++
		if s.best.cost < before-before/20 {
			idle = 0
		}
		if s.best.steps != nil && idle >= s.patience() {
			return true
		}
		stuck := s.current.debt >= 2*len(s.current.steps)                                  // with debts that no small change repays
		if stuck || (idle%2 == 1 || s.current.debt > 0) && s.Spent+descent*3/2 < s.until { // another path may end lower
			s.current = s.first
		}
		s.SkipsMessages = round%2 == 1
		s.reprice()
	}
	return false
}

// descend shortens the current schedule while debts are cheap, raises their price, and goes on without any.
func (s *search) descend(cheap int) {
	const dear = 100
	before := s.best.cost
	s.restart(s.current, cheap)
	s.within(60, func() { s.anneal(5) })
	for rate := reenact.StepCost / 2; rate < dear && s.current.debt > 0; rate *= 2 {
		s.restart(s.current, rate)
		s.within(30, func() { s.anneal(4) })
	}
	if s.current.debt > 0 {
		s.learnHarm()
		s.within(50, s.force)
	}
	s.settle()
	if s.current.debt > 0 && s.best.cost < min(before, 3*s.current.cost) {
		s.current = s.best
	}
	if s.current.debt == 0 {
		s.restart(s.current, legal)
		s.anneal(10)
	}
	s.settle()
}

// force runs neighbours of a schedule whose debts cannot be repaid with all obligations met, until one of them fails.
// It may be much longer.
func (s *search) force() {
	const tries = 600
	limit := 3 * s.current.cost
	for i := 0; i < tries && min(s.best.cost, s.pending.cost) > limit/3*2 && !s.exhausted(); i++ {
		m := s.anyManner()
		list := s.mutate(s.copy(), &m)
		unset(list, func(x *reenact.Step) *bool { return &x.Quits })
		m.Exact, m.Novel, m.Quit, m.StrictTo, m.Limit = false, s.Random.OneIn(2), false, reenact.Unlimited, limit
		m.Tail = s.Random.Intn(len(list) + 1)
		if s.Fails(list, m) {
			s.consider(s.candidate())
		}
	}
}

// hasRoom reports whether another round begins. The second half of the budget is for a search without a readable result.
func (s *search) hasRoom() bool {
	return !s.exhausted() && (s.Spent < s.until/2 || s.best.cost > 100*reenact.StepCost && s.Spent < s.until/10*9)
}

// reprice runs the current schedule under rules that have changed, and reports whether it still fails.
func (s *search) reprice() bool {
	fails := s.Fails(s.current.steps, reenact.Manner{Exact: true, Limit: reenact.Unlimited})
	if fails {
		s.current = s.candidate()
	}
	return fails
}

// learnHarm follows a descent that has kept some debts. Later ones pay more for overtaking the same timers.
func (s *search) learnHarm() {
	s.Fails(s.current.steps, reenact.Manner{Exact: true, Limit: reenact.Unlimited})
	slices.Sort(s.Overtaken)
	for _, typ := range slices.Compact(s.Overtaken) {
		s.Harm[typ] += 5
	}
}

// patience is after how many rounds without a gain the search ends.
func (s *search) patience() int {
	switch {
	case s.result.steps <= tiny || s.ask.FaultPrice > 0 && s.result.steps <= 50: // rounds cost next to nothing
		return 2
	case s.result.steps <= 40:
		return 0
	case s.result.steps <= 50:
		return 1
	}
	return 3
}

// within gives a stage a share of the remaining budget.
func (s *search) within(percent uint64, stage func()) {
	until := s.until
	s.until = s.Spent + (until-min(until, s.Spent))/100*percent
	stage()
	s.until = until
}
