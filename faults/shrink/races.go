package shrink

import (
	"path"
	"slices"
	"time"

	"distsim/faults"
	"distsim/sim"
)

// A Race is a line at which a node was delayed shortly before it crashed.
type Race struct {
	Line  string // without its folders, as store.go:41
	Node  sim.NodeID
	Crash sim.Time
}

// races tries plans that have only a stall at one suspected line and crashes, each under a new seed. Unlike amplify,
// it need not guess the line among the hundreds that a plan can list.
func (s *searcher) races() {
	const suspects, rounds = 6, 8
	if s.Races == nil || s.Bounds.Script || !slices.ContainsFunc(s.best.Plan.Faults, isStall) {
		return
	}
	from, d := s.best.Plan, dice(s.runs)
	all := s.Races(from.Clone(), s.best.Seen)
	s.count(s.best.Seen)
	for range rounds {
		for _, race := range all[:min(len(all), suspects)] {
			if p, ok := racing(from, race, &d); ok && s.tryUpTo(p, s.best.weight(), 2*s.most()) {
				return
			}
		}
	}
}

// racing is a plan that stalls every visit of a race's line, and repeats its crash at up to three times.
func racing(from faults.Plan, race Race, d *dice) (p faults.Plan, ok bool) {
	stalls := only(from.Faults, isStall)
	crashes := only(from.Faults, func(e faults.Entry) bool {
		return e.Fault.Kind() == "crash" && e.After.Subject == 0 && e.At <= race.Crash
	})
	stall, ok := atLine(stalls, race.Line)
	if !ok || len(crashes) == 0 {
		return p, false
	}
	p = from.Clone()
	p.Seed, p.Overrides, p.Reseed, p.Quotas = uint64(1+d.below(100_000)), nil, nil, nil
	p.Faults = []faults.Entry{widest(stall, stalls)}
	crash := crashes[len(crashes)-1]
	step := race.Crash / 6 // the first half of the time is left to the boot
	for i := sim.Time(handful - 2); i >= 0; i-- {
		e := crash
		e.At = race.Crash - i*step + sim.Time(d.below(1000))*sim.Time(grain) // into another phase of periodic work
		if i > 0 {
			e.Fault = faults.Retarget(e.Fault, faults.On(race.Node)) // a system that loses each new leader does no work
			e.For = min(e.For, time.Duration(step/2))
		}
		if i == 0 || e.For > 0 {
			p.Faults = append(p.Faults, e)
		}
	}
	return p, true
}

// atLine is the first of some stalls that lists a line, without its other lines.
func atLine(stalls []faults.Entry, line string) (faults.Stall, bool) {
	for _, e := range stalls {
		f := e.Fault.(faults.Stall)
		f.Lines = slices.DeleteFunc(slices.Clone(f.Lines), func(full string) bool { return path.Base(full) != line })
		if len(f.Lines) > 0 {
			return f, true
		}
	}
	return faults.Stall{}, false
}
