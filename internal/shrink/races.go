package shrink

import (
	"cmp"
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
	from, d := s.best.Plan, dice(s.runs)
	if s.Races == nil || s.Bounds.Script || s.over() || !slices.ContainsFunc(from.Faults, isStall) || !slices.ContainsFunc(from.Faults, isTimedCrash) {
		return
	}
	all := s.Races(from.Clone(), s.best.Seen)
	s.count(s.best.Seen)
	for round := range rounds {
		crashes := handful - 1
		if round%2 == 1 { // the fault model may forbid short or frequent crashes
			crashes = 1
		}
		for _, race := range all[:min(len(all), suspects)] {
			if p, ok := racing(from, race, crashes, &d); ok && s.tryUpTo(p, s.weight(&s.best), 2*s.most()) {
				return
			}
		}
	}
}

func isTimedCrash(e faults.Entry) bool { return e.Fault.Kind() == "crash" && e.After.Subject == 0 }

// racing is a plan that stalls every visit of a race's line, and has its crash n times.
func racing(from faults.Plan, race Race, n int, d *dice) (p faults.Plan, ok bool) {
	stalls := only(from.Faults, isStall)
	crashes := only(from.Faults, func(e faults.Entry) bool {
		crash, _ := e.Fault.(faults.Crash)
		victims := crash.Target.Known()
		return isTimedCrash(e) && e.At <= race.Crash && (len(victims) == 0 || slices.Contains(victims, race.Node))
	})
	stall, ok := atLine(stalls, race.Line)
	if !ok || len(crashes) == 0 {
		return p, false
	}
	p = from.Clone()
	p.Seed, p.Overrides, p.Reseed, p.Quotas = uint64(1+d.below(100_000)), nil, nil, nil
	p.Faults = []faults.Entry{widest(stall, stalls)}
	crash := slices.MaxFunc(crashes, func(a, b faults.Entry) int { return cmp.Compare(a.At, b.At) })
	step := race.Crash / 6 // an earlier crash might fall into the boot
	phases := int(min(1000, 1+step/2/sim.Time(grain)))
	for i := sim.Time(n - 1); i >= 0; i-- {
		e := crash
		e.At = race.Crash - i*step + sim.Time(d.below(phases))*sim.Time(grain) // into another phase of periodic work
		if i > 0 {
			// The copies name their node: if each hit the leader, the system would do no work.
			e.Fault, e.For = faults.Retarget(e.Fault, faults.On(race.Node)), min(e.For, time.Duration(step/2))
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
