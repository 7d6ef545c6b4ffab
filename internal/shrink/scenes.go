package shrink

import (
	"slices"

	"distsim/faults"
)

// A run of the scenes planner has dozens of faults, timed to the microsecond, and removing one moves all
// that follows. But few of its scenes cause the failure, and those can be played again at the start of a
// run with another seed.

// fewFaults is how many faults single removals can deal with.
const fewFaults = 8

// crowded reports whether the best plan has more than a few faults.
func (s *searcher) crowded() bool { return len(s.best.Plan.Faults) > fewFaults }

// excerpts looks for a smaller failure in excerpts of the scenes that generated the best plan, if any did.
func (s *searcher) excerpts() {
	if !s.crowded() {
		return
	}
	base := s.best.Plan.Clone()
	base.Faults, base.Quotas = nil, nil
	seen, fails := s.Run(base.Clone(), Ask{})
	if !fails || seen.Scenes == 0 || seen.At != s.best.Seen.At {
		return
	}
	s.count(seen)
	seed, scenes := base.Seed, make([]int, seen.Scenes)
	for i := range scenes {
		scenes[i] = i + 1
	}
	perScene := seen.Records / uint64(seen.Scenes)
	for d := dice(seed); s.crowded() && !s.over(); {
		x := &faults.Excerpt{Seed: seed, Scenes: varied(scenes, &d)}
		p := base.Clone()
		p.Seed = uint64(1 + d.below(100_000))
		for s.Smaller != nil && d.below(3) == 0 {
			if worlds := s.Smaller(p.Params); len(worlds) > 0 {
				p.Params = worlds[d.below(len(worlds))]
			}
		}
		ask := Ask{Quick: s.quick, Excerpt: x}
		if s.limited {
			ask.Records = min(s.limit(), 200+perScene*uint64(len(x.Scenes)+1+d.below(4)))
		}
		seen, fails := s.ask(p, ask)
		if !fails {
			continue
		}
		p.Faults = seen.Faults
		if s.tryUpTo(p, 0, 0) && seen.Scenes > 0 {
			base.Params, scenes = p.Params, x.Scenes[:min(seen.Scenes, len(x.Scenes))]
		}
	}
}

// varied is a short part of a list of scenes, mostly its end, with some left out or replaced.
func varied(scenes []int, d *dice) []int {
	end := len(scenes)
	if d.below(4) == 0 {
		end -= d.below(end)
	}
	part := slices.Clone(scenes[max(0, end-2-d.below(4<<d.below(3))):end])
	switch d.below(4) {
	case 0:
		if i := d.below(len(part)); len(part) > 1 {
			part = slices.Delete(part, i, i+1)
		}
	case 1:
		part[d.below(len(part))] = 1 + d.below(100_000)
	case 2:
		for i := range part { // only the style is kept
			part[i] = 1 + d.below(100_000)
		}
	}
	return part
}
