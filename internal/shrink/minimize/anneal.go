package minimize

import "slices"

// anneal tries random changes until so many for each step have gained nothing.
func (s *search) anneal(patience int) {
	for !s.exhausted() && s.runs-s.gained < patience*len(s.current.steps) {
		s.wander()
	}
}

// wander tries a random change, and keeps it if it costs no more, or little more.
func (s *search) wander() {
	if n := len(s.current.steps); n > 2*tiny && (n < s.inspected/3*2 || n > s.inspected*2) {
		s.inspect()
	}
	r := &s.random
	m, list := s.anyManner(), s.copy()
	mutates := true
	switch {
	case s.rate >= stepCost && s.current.debt > 0 && r.oneIn(4):
		debt := int32(r.intn(s.current.debt))
		at, _ := slices.BinarySearchFunc(list, debt+1, func(x step, d int32) int { return int(x.debt - d) })
		m.strictFrom, m.strictTo = at+1-r.size(at+1), at+r.size(len(list)+1)
		mutates = r.oneIn(2)
	case s.current.owed != 0 && r.oneIn(2+3*stepCost/s.rate):
		m.strictTimers = r.someOf(s.current.owed)
		m.hasty, mutates = false, r.oneIn(2)
	case s.rate == legal && r.oneIn(2):
		m.strictTo = unlimited
	}
	if mutates {
		list = s.propose(&m)
	}
	s.try(list, m, min(r.exponential(heat), s.lowest*3/2-s.totalOf(&s.current)))
}

// propose applies some moves to the current steps. The longer those are, and the more recent the last gain, the more
// it must remove to be worth a run.
func (s *search) propose(m *manner) (list []step) {
	n := len(s.current.steps)
	least := (n - 3*tiny) / (4 + (s.runs-s.gained)/2)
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
		exact:  r.oneIn(3),
		hasty:  r.oneIn(3 + len(s.current.steps)/100),
		wild:   r.oneIn(2),
		drive:  r.oneIn(2),
		novel:  r.oneIn(4 + len(s.current.steps)/25),
		redraw: r.oneIn(2),
		quit:   !r.oneIn(4),
	}
	m.lossy = s.losesByChance() && r.oneIn(2)
	if r.oneIn(2) && (!s.whole || r.oneIn(4)) {
		m.tail = r.size(60)
	}
	return m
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
	borrows := c.cost < s.current.cost-stepCost/2 && c.debt > s.current.debt
	if len(c.steps) < longSchedule && (borrows || s.random.oneIn(4) && (c.debt > 0 || s.random.oneIn(4))) {
		s.repay(&c, m.limit)
	}
	if s.totalOf(&c) > m.limit || !s.consider(c) {
		return false
	}
	s.current = c
	if s.totalOf(&c) < s.lowest {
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
