package reorder

import (
	"slices"

	"distsim/internal/run/reenact"
)

// anneal tries random changes until so many for each step have gained nothing.
func (s *search) anneal(patience int) {
	for !s.exhausted() && s.Runs-s.gained < patience*len(s.current.steps) {
		s.wander()
	}
}

// wander tries a random change, and keeps it if it costs no more, or little more.
func (s *search) wander() {
	if n := len(s.current.steps); n > 2*tiny && (n < s.inspected/3*2 || n > s.inspected*2) {
		s.inspect()
	}
	r := &s.Random
	m, list := s.anyManner(), s.copy()
	mutates := true
	switch {
	case s.rate >= reenact.StepCost && s.current.debt > 0 && r.OneIn(4):
		debt := int32(r.Intn(s.current.debt))
		at, _ := slices.BinarySearchFunc(list, debt+1, func(x reenact.Step, d int32) int { return int(x.Debt - d) })
		m.StrictFrom, m.StrictTo = at+1-r.Size(at+1), at+r.Size(len(list)+1)
		mutates = r.OneIn(2)
	case s.current.owed != 0 && r.OneIn(2+3*reenact.StepCost/s.rate):
		m.StrictTimers = r.SomeOf(s.current.owed)
		m.Hasty, mutates = false, r.OneIn(2)
	case s.rate == legal && r.OneIn(2):
		m.StrictTo = reenact.Unlimited
	}
	if mutates {
		list = s.propose(&m)
	}
	s.try(list, m, min(r.Exponential(heat), s.lowest*3/2-s.totalOf(&s.current)))
}

// propose applies some moves to the current steps. The longer those are, and the more recent the last gain, the more
// it must remove to be worth a run.
func (s *search) propose(m *reenact.Manner) (list []reenact.Step) {
	n := len(s.current.steps)
	least := (n - 3*tiny) / (4 + (s.Runs-s.gained)/2)
	for range 8 {
		list = s.mutate(s.copy(), m)
		for s.Random.OneIn(4) {
			list = s.mutate(list, m)
		}
		if least <= 0 || n-len(list) >= least {
			break
		}
	}
	return list
}

func (s *search) anyManner() reenact.Manner {
	r := &s.Random
	m := reenact.Manner{
		Exact:  r.OneIn(3),
		Hasty:  r.OneIn(3 + len(s.current.steps)/100),
		Wild:   r.OneIn(2),
		Drive:  r.OneIn(2),
		Novel:  r.OneIn(4 + len(s.current.steps)/25),
		Redraw: r.OneIn(2),
		Quit:   !r.OneIn(4),
	}
	m.Lossy = s.LosesByChance() && r.OneIn(2)
	if r.OneIn(2) && (!s.Whole || r.OneIn(4)) {
		m.Tail = r.Size(60)
	}
	return m
}

// copy returns the current steps, for a change.
func (s *search) copy() []reenact.Step {
	s.buffer = append(s.buffer[:0], s.current.steps...)
	return s.buffer
}

// try makes a schedule the current one if it fails, and its total is at most so much more. If only its debts are too
// many, it tries to get rid of them first.
func (s *search) try(list []reenact.Step, m reenact.Manner, slack int) bool {
	m.Limit = s.totalOf(&s.current) + slack
	if !s.Fails(list, m) {
		return false
	}
	c := s.candidate()
	borrows := c.cost < s.current.cost-reenact.StepCost/2 && c.debt > s.current.debt
	if len(c.steps) < longSchedule && (borrows || s.Random.OneIn(4) && (c.debt > 0 || s.Random.OneIn(4))) {
		s.repay(&c, m.Limit)
	}
	if s.totalOf(&c) > m.Limit || !s.consider(c) {
		return false
	}
	s.current = c
	if s.totalOf(&c) < s.lowest {
		s.lowest, s.gained = s.totalOf(&c), s.Runs
	}
	return true
}

// repay tries to lower the total of the candidate that has just run: by other times, and by meeting all obligations.
func (s *search) repay(c *candidate, limit int) {
	if s.Fails(s.retimed(c.steps, s.Random.OneIn(5)), reenact.Manner{Exact: true, Limit: limit}) && s.Cost+s.rate*s.Debt <= s.totalOf(c) {
		*c = s.candidate()
	}
	if c.debt == 0 || c.cost+reenact.StepCost > min(s.best.cost, s.pending.cost) && s.rate < reenact.StepCost || !s.Random.OneIn(2) {
		return
	}
	m := s.anyManner()
	m.Hasty, m.StrictTo, m.Limit = false, reenact.Unlimited, max(limit, min(s.best.cost, s.pending.cost, 4*c.cost))
	if s.Fails(c.steps, m) {
		if strict := s.candidate(); s.consider(strict) && s.totalOf(&strict) <= s.totalOf(c) {
			*c = strict
		}
	}
}
