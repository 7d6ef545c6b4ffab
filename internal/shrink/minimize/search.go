package minimize

import (
	"cmp"
	"slices"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/internal/resources/overrun"
	"distsim/sim"
)

// Search looks for a plan of few steps that fails as one with listed faults does. It calls better with each that
// it finds. Unless it is stopped, they depend only on its arguments.
func Search(system System, plan faults.Plan, ask *evidence.Minimize, better func(faults.Plan)) evidence.Minimized {
	s := &search{judge: judge{system: system, ask: ask, guard: overrun.Resume(ask.Allowance)}, better: better, until: ask.Budget}
	s.random, s.harm = random(ask.Salt), map[uint64]int{}
	s.best.cost, s.pending.cost = unlimited, unlimited
	s.faultPrice = ask.FaultPrice * stepCost
	converged := true
	if s.begin(plan) {
		converged = s.minimize()
		s.fewerFaults()
		s.polish()
	}
	return evidence.Minimized{Converged: converged, Runs: s.runs, Work: s.spent, Overrun: s.guard.Reason()}
}

// A search lowers the cost of a failing schedule.
type search struct {
	judge
	better func(faults.Plan)
	until  uint64 // the work at which the running stage ends

	latencies map[topic]odds // the streaks of those that the failing run has drawn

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
	buffer, spare []step
	marks         []bool
}

const (
	legal = 1000 // a price at which no debt is accepted
	heat  = 6    // the median of how much worse a change may make a schedule
)

func (s *search) exhausted() bool {
	return s.spent >= s.until || s.ask.Stop != nil && s.ask.Stop() || s.guard.Ends()
}

func (s *search) totalOf(c *candidate) int { return c.cost + s.rate*c.debt }

// begin records the failing run, and finds the cheapest way in which the player repeats its failure.
func (s *search) begin(plan faults.Plan) bool {
	plan.Expect = nil
	r, v := record(s.system, &plan, s.ask)
	s.count(v)
	if !v.Fails || r.world == nil {
		return false
	}
	s.limits, s.start, s.base = r.limits, r.start, plan
	s.latencies = r.luck.allowance().streaks
	s.base.Faults, s.base.Overrides, s.base.Reseed, s.base.MaxChaos = []faults.Entry{}, nil, nil, 0
	s.how = How{Chooser: func(sim.Chooser) sim.Chooser { return &s.player }, Direct: s.direct, Patience: 1}
	repeats := func(steps int) bool { return s.repeats(r.steps[:steps], plan.Calm) }
	before, _ := slices.BinarySearch(r.records, v.Record+1)
	if !v.Stalled && !v.OfEnd && repeats(before) {
		return true
	}
	s.whole = true
	s.endsFaults = !s.isTooEarly()
	for _, s.losesRest = range []bool{true, false} {
		for i, steps := range r.phases {
			if (i == 0 || steps <= before) && repeats(steps) {
				return true
			}
		}
	}
	return false
}

// repeats starts from a recorded schedule, if that fails under some rules. Where single messages cannot be lost, it prefers
// those under which all arrive: otherwise debts would take the place of the partitions that the failure needs.
func (s *search) repeats(list []step, wasCalm bool) bool {
	under := func(calm, skipsMessages bool) bool {
		s.base.Calm, s.skipsMessages = calm, skipsMessages
		return s.fails(list, manner{exact: true, lucky: true, limit: unlimited})
	}
	s.allowBackgroundLoss(false)
	switch {
	case under(true, false):
	case !wasCalm && under(false, false):
	case !wasCalm && s.allowBackgroundLoss(true) && under(false, false):
	case !s.hasDeadlines() || !under(wasCalm, true):
		return false
	}
	s.allowLuck()
	s.restart(s.candidate(), 0)
	s.consider(s.current)
	return true
}

// allowLuck follows the first replay of the failing run.
func (s *search) allowLuck() {
	s.tolerated, s.allowed = s.luck.allowance(), s.luck.allowance()
	for _, x := range s.luck.series {
		if topic := x.key.topic; topic.purpose == sim.ForLatency {
			s.allowed.streaks[topic] = s.latencies[topic]
		}
	}
	if s.luck.exceeds(&s.allowed, s.most) {
		s.debt += 2
	}
}

// isTooEarly reports whether a run without faults fails only if its fault phase ends at once, as one with a slow start does.
func (s *search) isTooEarly() bool {
	early := s.base
	early.MinChaos, early.MaxChaos = 0, 1
	if _, fails := s.measure(early, nil); !fails {
		return false
	}
	_, fails := s.measure(s.base, nil)
	return !fails
}

// restart goes on from a candidate, with a price for debts.
func (s *search) restart(c candidate, rate int) {
	s.current, s.rate = c, rate
	s.lowest, s.gained = s.totalOf(&c), s.runs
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
	s.pending.cost = unlimited
	if c.cost >= s.best.cost {
		return true
	}
	r, ok := s.confirm(&c)
	if !ok {
		s.wary = true
		s.how.Patience = min(2*s.how.Patience, fullPatience)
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
		descent = cmp.Or(descent, s.spent)
		idle++
		if s.best.cost < before-before/20 {
			idle = 0
		}
		if s.best.steps != nil && idle >= s.patience() {
			return true
		}
		stuck := s.current.debt >= 2*len(s.current.steps)                                  // with debts that no small change repays
		if stuck || (idle%2 == 1 || s.current.debt > 0) && s.spent+descent*3/2 < s.until { // another path may end lower
			s.current = s.first
		}
		s.skipsMessages = round%2 == 1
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
	for rate := stepCost / 2; rate < dear && s.current.debt > 0; rate *= 2 {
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
		unset(list, func(x *step) *bool { return &x.quits })
		m.exact, m.novel, m.quit, m.strictTo, m.limit = false, s.random.oneIn(2), false, unlimited, limit
		m.tail = s.random.intn(len(list) + 1)
		if s.fails(list, m) {
			s.consider(s.candidate())
		}
	}
}

// hasRoom reports whether another round begins. The second half of the budget is for a search without a readable result.
func (s *search) hasRoom() bool {
	return !s.exhausted() && (s.spent < s.until/2 || s.best.cost > 100*stepCost && s.spent < s.until/10*9)
}

// reprice runs the current schedule under rules that have changed, and reports whether it still fails.
func (s *search) reprice() bool {
	fails := s.fails(s.current.steps, manner{exact: true, limit: unlimited})
	if fails {
		s.current = s.candidate()
	}
	return fails
}

// learnHarm follows a descent that has kept some debts. Later ones pay more for overtaking the same timers.
func (s *search) learnHarm() {
	s.fails(s.current.steps, manner{exact: true, limit: unlimited})
	slices.Sort(s.overtaken)
	for _, typ := range slices.Compact(s.overtaken) {
		s.harm[typ] += 5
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
	s.until = s.spent + (until-min(until, s.spent))/100*percent
	stage()
	s.until = until
}
