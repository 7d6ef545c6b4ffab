package minimize

import (
	"slices"

	"distsim/faults"
	"distsim/internal/evidence"
	"distsim/sim"
)

// Search looks for a plan of few steps that fails as one with listed faults does. It calls better with each that
// it finds. Unless it is stopped, they depend only on its arguments.
func Search(system System, plan faults.Plan, ask *evidence.Minimize, better func(faults.Plan)) evidence.Minimized {
	s := &search{judge: judge{system: system, ask: ask}, better: better, until: ask.Budget}
	s.random, s.harm = random(ask.Salt), map[uint64]int{}
	s.best.cost, s.pending.cost = unlimited, unlimited
	converged := true
	if s.begin(plan) {
		converged = s.minimize()
		s.fewerFaults()
		s.polish()
	}
	return evidence.Minimized{Converged: converged, Runs: s.runs}
}

// A search lowers the cost of a failing schedule.
type search struct {
	judge
	better func(faults.Plan)
	until  uint64 // the work at which the running stage ends

	current candidate
	rate    int  // the price of a debt; at legal, none is accepted
	lowest  int  // the lowest total at that price
	gained  int  // the run that has found it
	wary    bool // the scheduler has refuted the player, so each gain is confirmed

	pending candidate // the best without debts, if that is not confirmed yet
	best    candidate // that is confirmed
	result  result    // its plan

	// Memory for edits.
	edit          edit
	buffer, spare []step
	marks         []bool
}

const legal = 1000

func (s *search) exhausted() bool { return s.spent >= s.until || s.ask.Stop != nil && s.ask.Stop() }

func (s *search) totalOf(c *candidate) int { return c.cost + s.rate*c.debt }

// begin records the failing run, and finds the cheapest way in which the player repeats its failure.
func (s *search) begin(plan faults.Plan) bool {
	plan.Expect = nil
	r, v := record(s.system, &plan, s.ask)
	if s.first = s.count(v); !v.Fails || r.world == nil {
		return false
	}
	s.limits, s.start, s.base = r.limits, r.start, plan
	s.base.Faults, s.base.Overrides, s.base.Reseed, s.base.MaxChaos = []faults.Entry{}, nil, nil, 0
	s.how = How{Chooser: func(sim.Chooser) sim.Chooser { return &s.player }, Direct: s.direct, Patience: 1}
	s.skipsMessages = true
	repeats := func(steps int) bool {
		for _, calm := range slices.Compact([]bool{true, plan.Calm}) {
			if s.base.Calm = calm; s.fails(r.steps[:steps], manner{exact: true, limit: unlimited}) {
				c := s.candidate()
				s.restart(c, 0)
				s.consider(c)
				return true
			}
		}
		return false
	}
	before, _ := slices.BinarySearch(r.records, v.Record+1)
	if !v.Stalled && !v.OfEnd && repeats(before) {
		return true
	}
	s.whole = true
	for _, s.losesRest = range []bool{true, false} {
		for i, steps := range r.phases {
			if (i == 0 || steps <= before) && repeats(steps) {
				return true
			}
		}
	}
	return false
}

// restart goes on from a candidate, with a price for debts.
func (s *search) restart(c candidate, rate int) {
	s.current, s.rate = c, rate
	s.lowest, s.gained = s.totalOf(&c), s.runs
}

// copy returns the current steps, for a change.
func (s *search) copy() []step {
	s.buffer = append(s.buffer[:0], s.current.steps...)
	return s.buffer
}

// try makes a schedule the current one if it fails, and its total is at most so much more. If only its debts are too
// many, it tries to get rid of them first.
func (s *search) try(list []step, m manner, slack int) bool {
	m.limit = s.totalOf(&s.current) + slack
	if !s.fails(list, m) {
		return false
	}
	c := s.candidate()
	if c.debt > 0 && len(c.steps) < longSchedule && (c.cost < s.current.cost-stepCost/2 && c.debt > s.current.debt || s.random.oneIn(4)) {
		s.repay(&c, m.limit)
	}
	if s.totalOf(&c) > m.limit || !s.consider(c) {
		return false
	}
	if s.current = c; s.totalOf(&c) < s.lowest {
		s.lowest, s.gained = s.totalOf(&c), s.runs
	}
	return true
}

// repay tries to lower the total of the candidate that has just run: by other times, and by meeting all obligations.
func (s *search) repay(c *candidate, limit int) {
	if s.fails(s.retimed(c.steps, s.random.oneIn(5)), manner{exact: true, limit: limit}) && s.cost+s.rate*s.debt <= s.totalOf(c) {
		*c = s.candidate()
	}
	if c.debt == 0 || c.cost+stepCost > min(s.best.cost, s.pending.cost) && s.rate < stepCost || !s.random.oneIn(2) {
		return
	}
	m := s.anyManner()
	m.hasty, m.strictTo, m.limit = false, unlimited, max(limit, min(s.best.cost, s.pending.cost, 4*c.cost))
	if s.fails(c.steps, m) {
		if strict := s.candidate(); s.consider(strict) && s.totalOf(&strict) <= s.totalOf(c) {
			*c = strict
		}
	}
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
	if s.pending.cost = unlimited; c.cost >= s.best.cost {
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

// minimize alternates between descents with debts and without. It reports whether it has ended before its budget.
func (s *search) minimize() bool {
	// Where single messages cannot be lost, debts would take the place of the partitions that the failure needs.
	if s.skipsMessages = false; !s.loses && !s.reprice() {
		s.skipsMessages = true
	}
	s.simplify()
	first := s.current
	for round, idle := 1, 0; !s.exhausted() && s.spent < s.until/10*9; round++ {
		before := s.best.cost
		s.restart(s.current, 2)
		s.within(60, func() { s.anneal(5) })
		for rate := 2*s.rate + 1; rate < 100 && s.current.debt > 0; rate *= 2 {
			s.restart(s.current, rate)
			s.within(30, func() { s.anneal(4) })
		}
		if s.current.debt > 0 {
			s.learnHarm()
		}
		if s.settle(); s.current.debt > 0 && s.best.cost < min(before, 3*s.current.cost) {
			s.current = s.best
		}
		if s.current.debt == 0 {
			s.restart(s.current, legal)
			s.anneal(10)
		}
		s.settle()
		if idle++; s.best.cost < before-before/20 {
			idle = 0
		}
		if s.best.steps != nil && idle >= s.patience() {
			return true
		}
		if (idle%2 == 1 || s.current.debt > 0) && s.spent < s.until/3*2 { // another descent may end lower
			s.current = first
		}
		s.skipsMessages = round%2 == 1
		s.reprice()
	}
	return false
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

// patience is after how many rounds without a gain the search ends. The shorter a result is, the less there is to gain.
func (s *search) patience() int {
	switch {
	case s.result.steps <= 40:
		return 0
	case s.result.steps <= 50:
		return 1
	}
	return 3
}

// anneal tries random changes until so many for each step have gained nothing.
func (s *search) anneal(patience int) {
	for !s.exhausted() && s.runs-s.gained < patience*len(s.current.steps) {
		s.wander()
	}
}

// wander tries a random change, and keeps it if it costs no more, or little more.
func (s *search) wander() {
	r := &s.random
	m, list := s.anyManner(), s.copy()
	mutates := true
	switch {
	case s.rate >= stepCost && s.current.debt > 0 && r.oneIn(4):
		debt := int32(r.intn(s.current.debt))
		at, _ := slices.BinarySearchFunc(list, debt+1, func(x step, d int32) int { return int(x.debt - d) })
		m.strictFrom, m.strictTo = at+1-r.size(at+1), at+r.size(len(list)+1)
		mutates = r.oneIn(2)
	case s.current.owed != 0 && r.oneIn(2+30/s.rate):
		m.strictTimers = r.someOf(s.current.owed)
		m.hasty, mutates = false, r.oneIn(2)
	case s.rate == legal && r.oneIn(2):
		m.strictTo = unlimited
	}
	if mutates {
		list = s.propose(&m)
	}
	s.try(list, m, min(r.exponential(6), s.lowest*3/2-s.totalOf(&s.current)))
}

// propose applies some moves to the current steps. The longer those are, and the more recent the last gain, the more
// it must remove to be worth a run.
func (s *search) propose(m *manner) (list []step) {
	n := len(s.current.steps)
	least := (n - 60) / (4 + (s.runs-s.gained)/2)
	for range 8 {
		list = s.mutate(s.copy(), m)
		for s.random.oneIn(4) {
			list = s.mutate(list, m)
		}
		if least <= 0 || n-len(list) >= least {
			break
		}
	}
	return list
}

func (s *search) anyManner() manner {
	r := &s.random
	m := manner{
		exact:  r.oneIn(4),
		hasty:  r.oneIn(3 + len(s.current.steps)/100),
		wild:   r.oneIn(2),
		drive:  r.oneIn(2),
		novel:  r.oneIn(4),
		redraw: r.oneIn(2),
		quit:   !r.oneIn(4),
	}
	if r.oneIn(2) && (!s.whole || r.oneIn(4)) {
		m.tail = r.size(60)
	}
	return m
}

// within gives a stage a share of the remaining budget.
func (s *search) within(percent uint64, stage func()) {
	until := s.until
	s.until = s.spent + (until-min(until, s.spent))/100*percent
	stage()
	s.until = until
}
