package reorder

import (
	"cmp"
	"slices"

	"distsim/internal/run/reenact"
	"distsim/sim"
)

// Many debts come only from the times and the order that the list gives to independent steps. What the steps need of
// their times is a system of difference constraints. Its least solution is a schedule with the same causes and fewer debts.

// solver is the memory for solving them.
type solver struct {
	times []sim.Time
	after [][]reenact.Bound // by bound.from
	undo  []reenact.Bound   // earlier times, as gaps
}

// retimed returns the steps that have just run, at the earliest times that meet as many deadlines as possible.
// With later, no step happens earlier than it has, for nodes that read their clocks.
func (s *search) retimed(steps []reenact.Step, later bool) []reenact.Step {
	list, margin := slices.Clone(steps), s.Margin()
	end := int32(len(list))
	s.times = append(s.times[:0], make([]sim.Time, len(list)+1)...)
	s.after = slices.Grow(s.after[:0], len(list)+1)[:len(list)+1]
	for i := range s.after {
		s.after[i] = s.after[i][:0]
	}
	for i := range list {
		s.times[i] = list[0].At
		if later {
			s.times[i] = list[i].At
		}
		s.Causes = append(s.Causes, reenact.Bound{From: int32(i), To: end})
	}
	s.orderFaults(list)
	s.orderOperations()
	optional := s.boundWaits(list)
	slices.SortFunc(s.Causes, func(a, b reenact.Bound) int { return int(a.To - b.To) })
	for _, b := range s.Causes {
		b.Gap += margin
		s.times[b.To] = max(s.times[b.To], s.times[b.From]+b.Gap)
		s.after[b.From] = append(s.after[b.From], b)
	}
	s.rank(s.Deadlines)
	s.rank(optional)
	for _, b := range append(s.Deadlines, optional...) {
		b.Gap += margin
		s.impose(b)
	}
	s.markLateTimers(list)
	for i := range list {
		list[i].At = s.times[i]
	}
	slices.SortStableFunc(list, func(a, b reenact.Step) int { return cmp.Compare(a.At, b.At) })
	return list
}

// rank orders deadlines, of which the first win a conflict: mostly those of long timers, which do the most harm.
func (s *search) rank(deadlines []reenact.Bound) {
	for i := range deadlines {
		j := s.Random.Intn(i + 1)
		deadlines[i], deadlines[j] = deadlines[j], deadlines[i]
	}
	if !s.Random.OneIn(4) {
		slices.SortStableFunc(deadlines, func(a, b reenact.Bound) int { return cmp.Compare(a.Gap, b.Gap) })
	}
}

// orderFaults keeps each step on its side of the injected faults, and limited crashes in their order.
func (s *search) orderFaults(list []reenact.Step) {
	barrier, down := int32(0), int32(0)
	for i := int32(s.Boots); i < int32(len(list)); i++ {
		if i > 0 {
			s.Causes = append(s.Causes, reenact.Bound{From: barrier, To: i})
		}
		switch k := list[i].Kind; {
		case k == reenact.Inject || k == reenact.Heal:
			for ; barrier < i; barrier++ {
				s.Causes = append(s.Causes, reenact.Bound{From: barrier, To: i})
			}
		case (k == reenact.Crash || k == reenact.Boot) && s.Model.MaxDown < s.Model.Servers && i > 0:
			s.Causes = append(s.Causes, reenact.Bound{From: down, To: i})
			down = i
		}
	}
}

// orderOperations keeps an operation of the violation after those of them that had returned when it was invoked.
func (s *search) orderOperations() {
	stepOf := func(record uint64) int32 {
		i, _ := slices.BinarySearchFunc(s.Facts, record, func(f reenact.StepFacts, r uint64) int { return cmp.Compare(f.Record, r) })
		return int32(i - 1)
	}
	ops := s.World.PeekHistory()
	if len(s.Blamed) == 0 || s.Random.OneIn(2) {
		ops = s.Blamed
	}
	for i := range ops {
		for j := range ops {
			if r := ops[i].Returned; r != 0 && r < ops[j].Invoked && stepOf(r) != reenact.None && stepOf(r) < stepOf(ops[j].Invoked) {
				s.Causes = append(s.Causes, reenact.Bound{From: stepOf(r), To: stepOf(ops[j].Invoked)})
			}
		}
	}
}

// boundWaits adds the constraints of timers. It returns the deadlines that only spare a pause.
func (s *search) boundWaits(list []reenact.Step) (optional []reenact.Bound) {
	for _, w := range s.Waits {
		switch {
		case w.Step == reenact.None:
			optional = append(optional, reenact.Bound{From: int32(len(list)), To: w.Armed, Gap: -w.Period})
		case w.Fires:
			s.Causes = append(s.Causes, reenact.Bound{From: w.Armed, To: w.Step, Gap: w.Period - s.Margin()})
			onTime := reenact.Bound{From: w.Step, To: w.Armed, Gap: -w.Period - s.Margin()}
			if s.Node(list[w.Step].Node).Pauses {
				optional = append(optional, onTime)
				onTime.Gap = -w.Period - s.Most
			}
			s.Deadlines = append(s.Deadlines, onTime)
		default:
			s.Deadlines = append(s.Deadlines, reenact.Bound{From: w.Step, To: w.Armed, Gap: -w.Period})
		}
	}
	return optional
}

// impose adds a deadline and delays steps to meet it, unless that is impossible.
func (s *search) impose(deadline reenact.Bound) {
	s.undo = s.undo[:0]
	possible := true
	delay := func(b reenact.Bound) {
		if at := s.times[b.From] + b.Gap; at > s.times[b.To] {
			possible = possible && b.To != deadline.From && int(b.To) >= s.Boots
			s.undo = append(s.undo, reenact.Bound{To: b.To, Gap: s.times[b.To]})
			s.times[b.To] = at
		}
	}
	delay(deadline)
	for i := 0; i < len(s.undo) && possible; i++ {
		for _, b := range s.after[s.undo[i].To] {
			delay(b)
		}
	}
	if possible {
		s.after[deadline.From] = append(s.after[deadline.From], deadline)
		return
	}
	for _, old := range slices.Backward(s.undo) {
		s.times[old.To] = old.Gap
	}
}

// markLateTimers lets the timers wait whose steps now come after they are due.
func (s *search) markLateTimers(list []reenact.Step) {
	for _, w := range s.Waits {
		if w.Fires {
			list[w.Step].Late = s.times[w.Step] > s.times[w.Armed]+w.Period
		}
	}
}
