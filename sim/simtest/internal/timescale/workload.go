package timescale

import (
	"time"

	"distsim/internal/plan/settings"
	"distsim/internal/run"
	"distsim/sim"
)

// The limits of the run that looks for the end of a long workload. That run is all that clients which loop for ever cost.
const (
	longestWorkload      = time.Hour
	longestGuestWorkload = 10 * time.Minute

	workloadRecords = 250_000
	inputRecords    = 50_000 // for one of many inputs
)

// manyOperations make a workload of handlers long, even if it is quick without faults. Under faults, many of them wait
// for a timeout, so the fault phase ends long before the last one.
const manyOperations = 500

// withWorkload completes a scale by what its run without faults shows of the clients. That run is nil after an error.
func (s Scale) withWorkload(test Test, r *run.Result) Scale {
	if r == nil || len(r.Phases) == 0 || r.Verdict().Broken() {
		return s
	}
	switch costly := r.Cost().Costly; {
	case !r.Unfinished:
		if !costly && len(r.Operations) >= manyOperations {
			s.ClientWork = roundedUp(time.Duration(r.Phases[0].To - r.Phases[0].From))
		}
	case costly && (r.Limited || settings.Of(r.World).Scheduler != nil): // test commands end with the faults
	case r.Limited:
		s.Unfinished = true
	default:
		length, ends := s.workloadLength(test, r)
		if s.Unfinished = !ends; ends && (!costly || length > s.Chaos-s.LateWork) {
			s.ClientWork = roundedUp(length)
		}
	}
	return s
}

// workloadLength repeats a run that has cut off its clients, to see for how long they are busy. A failure counts as
// their end, since the seeds must come to it too.
func (s Scale) workloadLength(test Test, cut *run.Result) (length time.Duration, ends bool) {
	system := run.System{World: s.Apply(test.World), Chaos: longestWorkload, Setup: test.Setup, Build: func(s *run.Setup) { test.Build(s.World) }}
	opt := run.Options{MaxRecords: workloadRecords, Hang: test.Hang, Brief: true}
	if test.OneOfMany {
		opt.MaxRecords = inputRecords
	}
	opt.MaxRecords = min(max(opt.MaxRecords, 4*cut.Trace.Len), handlerRecords)
	if cut.Cost().Costly {
		system.Chaos, system.Settings.Cached, opt.MaxRecords = longestGuestWorkload, true, controlRecords
	}
	plan := noFaults()
	plan.Start = cut.Plan.Start
	r, err := system.Run(plan, opt)
	if err != nil || len(r.Phases) == 0 {
		return 0, false
	}
	length = time.Duration(r.Phases[0].To - r.Phases[0].From)
	return length, !r.Unfinished && length < system.Chaos || r.Verdict().Broken()
}

// PointOfWork is how much of a long workload a seed runs before its faults. The start gets as many fault phases as any
// later point, but at least a quarter and at most half of them. Seed 0 stands for all seeds, and has the start.
func (s Scale) PointOfWork(seed uint64) time.Duration {
	const points = 1000
	atStart := min(max(s.Chaos, s.ClientWork/3), s.ClientWork)
	draw := sim.Draw(seed, sim.Identity{Subject: sim.OfPlanner, Name: "point of work"}) % points
	point := (atStart+s.ClientWork)/points*time.Duration(draw) - atStart
	if seed == 0 || point < shortest {
		return 0
	}
	return point.Truncate(shortest)
}

// roundedUp keeps two significant digits.
func roundedUp(d time.Duration) time.Duration {
	unit := shortest
	for unit*100 < d {
		unit *= 10
	}
	return (d + unit - 1).Truncate(unit)
}
