package shrink

import (
	"fmt"
	"slices"
	"strings"

	"distsim/faults"
)

// searcher is a search under way.
type searcher struct {
	System
	o          SearchOptions
	best       Found
	limited    bool // a failure shows in a run that ends soon after it
	quick      bool // and at first sight
	starved    bool // the budget has ended a series of leaps
	tried      map[string]bool
	minimal    map[string]bool   // plans of which nothing single can go
	ahead      map[string]Answer // results of truncated runs of the plans that may be tried next
	trusted    []Found           // the best plans since the last that has run whole, which is the first
	maxRunCost uint64            // the most that one run is charged to the budget; 0 if runs are not costly
	lightest   int               // the weight last reported as better
	runs       int
	spent      uint64 // records
	until      uint64 // so many may be
	gained     uint64 // so many were when the pass began, or last found a smaller failure
	patience   uint64 // so many more may be after that; 0: any number
}

func (s *searcher) over() bool {
	return s.spent >= s.until || s.patience > 0 && s.spent >= s.gained+s.patience || s.o.Stop != nil && s.o.Stop()
}

// share is a percentage of the remaining budget, in records.
func (s *searcher) share(percent uint64) uint64 {
	return (s.until - min(s.spent, s.until)) / 100 * percent
}

// within runs a pass on at most so many records of the budget, and reports whether they were enough.
func (s *searcher) within(records uint64, pass func()) bool {
	end := s.until
	defer func() { s.until = end }()
	s.until = min(end, s.spent+records)
	pass()
	return !s.over()
}

// whileGaining is within for a pass that also ends when it has found nothing for so many records.
func (s *searcher) whileGaining(records, patience uint64, pass func()) {
	s.gained, s.patience = s.spent, max(patience, 1)
	s.within(records, pass)
	s.patience = 0
}

// limit is how many records a run may have that is to be smaller than the best.
func (s *searcher) limit() uint64 {
	records := s.best.Seen.Records
	if s.ownWorkload() { // with fewer faults the system gets more done by the time of its failure
		return records + records/2 + 50
	}
	return records + records/8 + 50
}

func (s *searcher) ask(p faults.Plan, a Ask) (Seen, bool) {
	seen, fails := s.Run(p.Clone(), a)
	s.count(seen)
	return seen, fails
}

// runCost is what a run costs beside its records.
const runCost = 20

func (s *searcher) count(seen Seen) {
	s.runs++
	cost := seen.Took + runCost
	if s.maxRunCost > 0 {
		cost = min(cost, s.maxRunCost)
	}
	s.spent += cost
}

// clamped is a candidate whose faults are within the bounds.
func (s *searcher) clamped(p faults.Plan) faults.Plan {
	if p.Faults != nil {
		p.Faults = s.Bounds.Clamp(p.Faults, s.best.Plan.Faults)
	}
	return p
}

// try runs a candidate, and keeps it if it fails and weighs less, or no more than slack above the best.
func (s *searcher) try(p faults.Plan, slack int) bool { return s.tryUpTo(p, slack, s.most()) }

// first tries candidates until one is kept.
func (s *searcher) first(candidates []faults.Plan, slack int) bool {
	for i, p := range candidates {
		if i%s.o.Width == 0 {
			s.foresee(candidates[i:], s.most())
		}
		if s.try(p, slack) {
			return true
		}
	}
	return false
}

// tryUpTo tries a candidate under its own seed, for at most limit records; 0: any number.
func (s *searcher) tryUpTo(p faults.Plan, slack int, limit uint64) bool {
	if s.over() {
		return false
	}
	p = s.clamped(p)
	name := fingerprint(p)
	if s.tried[name] {
		return false
	}
	s.tried[name] = true
	seen, fails := s.glance(p, limit)
	f := Found{Plan: p, Seen: seen}
	if !fails {
		return false
	}
	shorter := cut(p, seen)
	f.Plan = shorter
	if s.weight(&f) >= s.weight(&s.best)+slack {
		return false
	}
	if seen.Final && (p.Quotas == nil || slices.Equal(p.Quotas, shorter.Quotas)) { // a client that ends sooner may change the run
		f = s.withoutLater(Found{Plan: p, Seen: seen}, shorter.Faults, limit)
		better := len(f.Plan.Faults) == len(shorter.Faults) || s.weight(&f) < s.weight(&s.best)+slack
		if better {
			s.trust(f)
		}
		return better
	}
	for _, p := range []faults.Plan{shorter, p} { // what came later may have kept the run going
		seen, fails := s.ask(p, Ask{})
		if f := (Found{Plan: p, Seen: seen}); fails && s.weight(&f) < s.weight(&s.best)+slack {
			s.trusted = nil
			s.keep(f)
			return true
		}
	}
	return false
}

// withoutLater leaves a failure only its earlier faults, if it does without the others. Those can matter to a
// checker that blames an operation for what followed it, such as a grant for a holder that goes on too long.
func (s *searcher) withoutLater(f Found, earlier []faults.Entry, limit uint64) Found {
	if len(earlier) == len(f.Plan.Faults) {
		return f
	}
	p := f.Plan
	p.Faults = earlier
	if seen, fails := s.glance(p, limit); fails {
		return Found{Plan: p, Seen: seen}
	}
	return f
}

// trust keeps a failure that was seen only in a truncated run.
func (s *searcher) trust(f Found) {
	s.trusted = append(s.trusted, s.best)
	s.keep(f)
}

// confirm runs the best plan whole if that has not been done, and goes back to earlier ones until one fails.
// It reports whether the best plan has stayed.
func (s *searcher) confirm() (stayed bool) {
	for i, earlier := range slices.Backward(s.trusted) {
		if seen, fails := s.ask(s.best.Plan, Ask{}); fails {
			s.best.Seen = seen
			return i == len(s.trusted)-1
		}
		s.best = earlier
		if s.o.Stop != nil && s.o.Stop() { // the first needs no rerun
			s.best = s.trusted[0]
			break
		}
	}
	return len(s.trusted) == 0
}

func (s *searcher) keep(f Found) {
	better := s.weight(&f) < s.lightest || s.maxRunCost > 0 && len(f.Plan.Faults) < len(s.best.Plan.Faults)
	s.best, s.lightest, s.gained = f, min(s.lightest, s.weight(&f)), s.spent
	if better && s.o.Better != nil {
		s.o.Better(f.Plan.Clone(), f.Seen, s.runs)
	}
}

// cut drops what comes after a failure.
func cut(p faults.Plan, seen Seen) faults.Plan {
	p = p.Clone()
	p.Faults = slices.DeleteFunc(p.Faults, func(e faults.Entry) bool { return e.After.Subject == 0 && e.At > seen.At })
	if p.Workload != nil {
		p.Workload.Calls = slices.DeleteFunc(p.Workload.Calls, func(c faults.Call) bool { return c.At > seen.At })
		return p
	}
	p.Quotas = seen.Asked
	return p
}

// fingerprint tells candidates apart by the parts that shrinking changes.
func fingerprint(p faults.Plan) string {
	var b strings.Builder
	for _, e := range p.Faults {
		fmt.Fprintln(&b, e)
	}
	for _, o := range p.Overrides {
		fmt.Fprintln(&b, o, o.ID.Copy)
	}
	if p.Workload != nil {
		fmt.Fprintln(&b, p.Workload.Calls)
	}
	fmt.Fprintln(&b, p.Seed, p.Calm, p.Quotas, p.Params)
	return b.String()
}
