package certify

import (
	"cmp"
	"slices"
	"time"

	"distsim/faults"
	"distsim/internal/plan/near"
	"distsim/internal/run"
	"distsim/sim"
)

// Limits of the search for a bug that has moved.
const (
	mostRetimed   = 600
	searchRecords = 3_000_000
	farthest      = sim.Time(10 * time.Second) // that faults and operations move
	lookAhead     = 2000                       // records, beyond the length of the plan's own run
)

// search looks for the bug in plans that keep the seed and aim their faults and operations elsewhere.
// These runs share the luck of the seed, so a failure is proof but passes are no evidence.
func (s *sampler) search(p faults.Plan) (faults.Near, *faults.Plan) {
	rest := s.expected - s.searchRuns(p)
	p = p.Clone()
	p.Expect = nil
	plans := renumbered(p)
	times := plannedTimes(p)
	for i := range min(len(times), 1) * measured / 2 {
		plans = append(plans, near.ShiftedAfter(p, 0, uint64(i)))
	}
	for i, from := range times[:min(len(times), mostRetimed)] {
		earliest := sim.Time(0)
		if i > 0 {
			earliest = times[i-1]
		}
		gaps := s.gaps(p, earliest, from)
		for _, to := range gaps[:min(len(gaps), max(1, mostRetimed/len(times)))] {
			plans = append(plans, retimed(p, from, to-from))
		}
	}
	s.expected = rest + min(len(times), mostRetimed) + s.affordable(len(plans))
	return s.count(sample{plan: func(i int) faults.Plan { return plans[i] }, runs: len(plans), broken: s.failures(), records: searchRecords})
}

// searchRuns guesses how many runs search takes: one for the gaps of each time, and the plans that it can afford.
func (s *sampler) searchRuns(p faults.Plan) int {
	const usualGaps = 25
	times, plans := len(plannedTimes(p)), len(renumbered(p))
	if times > 0 {
		plans += measured/2 + min(usualGaps*times, mostRetimed)
	}
	return min(times, mostRetimed) + s.affordable(plans)
}

// affordable is about how many of some plans search has the records for.
func (s *sampler) affordable(plans int) int {
	return min(plans, int(searchRecords/max(cost(s.result), 1))+1)
}

// plannedTimes lists when a plan's faults begin and end and its operations start, in order.
func plannedTimes(p faults.Plan) []sim.Time {
	var times []sim.Time
	for _, f := range p.Faults {
		if f.After.Subject == 0 {
			times = append(times, f.At, f.At+sim.Time(f.For))
		}
	}
	if p.Workload != nil {
		for _, c := range p.Workload.Calls {
			times = append(times, c.At)
		}
	}
	slices.Sort(times)
	return slices.Compact(times)
}

// retimed moves everything that a plan schedules from a time on.
func retimed(p faults.Plan, from, by sim.Time) faults.Plan {
	move := func(t sim.Time) sim.Time {
		if t < from {
			return t
		}
		return t + by
	}
	p = p.Clone()
	for i := range p.Faults {
		if f := &p.Faults[i]; f.After.Subject == 0 {
			f.At, f.For = move(f.At), time.Duration(move(f.At+sim.Time(f.For))-move(f.At))
		}
	}
	if p.Workload != nil {
		for i := range p.Workload.Calls {
			p.Workload.Calls[i].At = move(p.Workload.Calls[i].At)
		}
	}
	return p
}

// gaps lists a time between each two events that occur after earliest if the plan is put off from a
// time on, the nearest to that time first. A bug's window opens and closes with events, so one of
// these lies inside it, however narrow it is.
func (s *sampler) gaps(p faults.Plan, earliest, from sim.Time) []sim.Time {
	if s.stopped() {
		return nil
	}
	r, err := s.subject.Run(retimed(p, from, farthest), run.Options{Property: s.property, Records: true, MaxRecords: s.result.Trace.Len + lookAhead})
	s.ran()
	if err != nil {
		return nil
	}
	var times []sim.Time
	last := earliest
	for _, record := range r.Trace.Records() {
		if at := record.At; at > last+1 && at <= from+farthest {
			times, last = append(times, last+(at-last)/2), at
		}
	}
	slices.SortStableFunc(times, func(a, b sim.Time) int { return cmp.Compare(max(a-from, from-a), max(b-from, from-b)) })
	return times
}

// renumbered lists plans whose overrides and triggers name an earlier or later event of the same kind,
// as they must after a message was added or removed: each one alone, and all together.
func renumbered(p faults.Plan) []faults.Plan {
	var plans []faults.Plan
	n := len(anchors(&p))
	for _, by := range []int64{1, -1, 2, -2, 3, -3} {
		for only := -min(n, 1); only < min(n, measured); only++ {
			q := p.Clone()
			for i, id := range anchors(&q) {
				if only < 0 || i == only {
					id.K = uint64(max(1, int64(id.K)+by))
				}
			}
			plans = append(plans, q)
		}
	}
	return plans
}

// anchors lists the events that a plan names by their number.
func anchors(p *faults.Plan) []*sim.Identity {
	var ids []*sim.Identity
	for i := range p.Faults {
		if f := &p.Faults[i]; f.After.Subject != 0 {
			ids = append(ids, &f.After)
		}
	}
	for i := range p.Overrides {
		ids = append(ids, &p.Overrides[i].ID)
	}
	return ids
}
