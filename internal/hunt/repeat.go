package hunt

import (
	"cmp"
	"errors"
	"slices"

	"distsim/faults"
	"distsim/internal/guests"
	"distsim/internal/plan/settings"
	"distsim/internal/report/cause"
	"distsim/internal/run"
)

// RepeatedSeeds is how many of a hunt's first seeds run again by default.
const RepeatedSeeds = 3

// repeatWork is what repeating seeds with guests may cost by default, unless the cheapest alone costs more.
const repeatWork = 2_000_000

// A RepeatRule says which runs a hunt repeats. One that takes another course after other runs shows that the code is
// not deterministic. The zero value repeats none.
type RepeatRule struct {
	Count        uint64 // of the first seeds
	After        uint64 // how many seeds must have run
	AfterFailure uint64 // likewise, once one has failed; 0: none is repeated if that ends the hunt
	AtEnd        bool   // a hunt that passes with fewer seeds than After repeats some too
	OfHandlers   uint64 // the most that are repeated of runs without guests; 0: Count
	Cheapest     bool   // only as far as their guests stay within a limit of work
}

// Repeats reports whether a numbered seed is one of the first.
func (s *Session) Repeats(seed uint64) bool { return seed >= s.From && s.index(seed) < s.Repeat.Count }

// keep keeps a run that has no new violation, if it is to be repeated.
func (s *Session) keep(r Result) {
	isFirst := s.Repeats(r.Seed)
	if s.Drawn {
		isFirst = s.ran <= s.Repeat.Count
	}
	if r.Run == nil {
		return
	}
	if most := s.Repeat.OfHandlers; most > 0 && !s.Drawn && !r.Run.Cost().Costly {
		isFirst = isFirst && s.index(r.Seed) < most
	}
	hasNone := s.Repeat.AtEnd && len(s.first) == 0 && !s.repeated && s.Batch == 1 // the test has skipped the first
	if isFirst || hasNone {
		s.first = append(s.first, r)
	}
}

// WantsRepeat reports whether enough seeds have run for that.
func (s *Session) WantsRepeat() bool {
	after := s.Repeat.After
	if s.Stopped() || s.failed && s.Repeat.AfterFailure > 0 {
		after = s.Repeat.AfterFailure
	}
	if s.ended && s.Repeat.AtEnd && !s.failed && !s.halted && !s.TooSlow() {
		after = 1
	}
	return !s.repeated && after > 0 && max(s.ran-s.extra, s.offered) >= after
}

// RepeatIsDue reports, once, that it is time to call Retrace. Drive asks after each job of seeds.
func (s *Session) RepeatIsDue() bool {
	if len(s.first) == 0 || !s.WantsRepeat() {
		return false
	}
	s.repeated = true
	s.Unrepeated = !s.affordsRepeat()
	if s.Repeat.Cheapest {
		s.dropExpensive()
	}
	return !s.Unrepeated
}

func (s *Session) dropExpensive() {
	slices.SortFunc(s.first, func(a, b Result) int {
		return cmp.Or(cmp.Compare(a.Run.GuestWork, b.Run.GuestWork), cmp.Compare(a.Seed, b.Seed))
	})
	var work uint64
	for i, r := range s.first {
		work += r.Run.GuestWork
		if i > 0 && (work > repeatWork || sharesBoot(r)) {
			s.first = s.first[:i]
			return
		}
	}
}

// RepeatIsCostly reports whether Retrace takes long enough for a user to wonder.
func (s *Session) RepeatIsCostly() bool { return slices.ContainsFunc(s.first, sharesBoot) }

// sharesBoot reports whether the work of a run leaves out a costly boot, which a repetition really makes.
func sharesBoot(r Result) bool {
	_, shares := r.Run.Plan.Param(settings.BootSeedParam)
	return shares
}

// Retrace carries out a job to repeat. It runs the highest seed first: what earlier runs have left behind then differs
// from the first time. It returns the first run that does not repeat, which fails the hunt, or nil.
func (s *Session) Retrace(again func(faults.Plan, run.Options) (*run.Result, error)) (*run.Result, *run.Unsteady, error) {
	defer func() { s.first = nil }() // their worlds would make collections more frequent
	slices.SortFunc(s.first, func(a, b Result) int { return cmp.Compare(a.Seed, b.Seed) })
	for i, first := range slices.Backward(s.first) {
		plan := first.Plan
		if c := first.Run.Coverage; c != nil && c.Matrix != nil { // the seed may take several runs, and a limit may have ended it early
			plan = first.Run.Plan
		}
		shown, unsteady, err := s.retrace(first.Run, i == 0, func(opt run.Options) (*run.Result, error) { return again(plan, opt) })
		if unsteady != nil || err != nil {
			s.failed, s.halted = true, true
			s.overTime, s.violated = s.overTime || errors.As(err, new(guests.Trouble)), s.violated || unsteady != nil
			return shown, unsteady, err
		}
	}
	return nil, nil, nil
}

// retrace repeats one run, and returns the one whose plan shows what is wrong. The second run also checks that nodes
// share no messages, and that failure can be known.
func (s *Session) retrace(first *run.Result, closely bool, again func(run.Options) (*run.Result, error)) (*run.Result, *run.Unsteady, error) {
	var second *run.Result
	unsteady, err := run.Retrace(first, func(opt run.Options) (*run.Result, error) {
		r, err := again(opt)
		if err != nil || !opt.Shortcuts.Messages || !r.Evidence().Memory {
			return r, err
		}
		second = r
		if r.Coverage != nil {
			s.doubts.Add(r.Coverage.Raised()...)
		}
		isNew := func(c cause.Cause) bool { return s.Known.Find(c.Names) == nil }
		if len(r.Findings) > len(first.Findings) && !slices.ContainsFunc(cause.Of(r, nil), isNew) {
			for _, c := range cause.Of(r, nil) {
				if !slices.Contains(s.Known.Find(c.Names).Seeds, r.Plan.Seed) {
					s.Known.CountSeed(r.Plan.Seed, []cause.Names{c.Names})
				}
			}
			opt.Shortcuts.Messages = false
			return again(opt)
		}
		return r, nil
	}, closely)
	if unsteady != nil && unsteady.Property != run.DeterministicProperty {
		first = cmp.Or(second, first)
	}
	return first, unsteady, err
}

// AddDoubts adds those that only the repeated runs have, since they are watched more closely.
func (s *Session) AddDoubts(c *run.Coverage) {
	for _, d := range s.doubts {
		if _, known := c.Doubts.Find(d); !known && d.Runs > 0 {
			c.Doubts.Add(d)
		}
	}
}
