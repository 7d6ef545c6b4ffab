package certify

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/plan/near"
	"distsim/internal/plan/settings"
	"distsim/internal/report/cause"
	"distsim/internal/shrink/reduce"
)

// Verdict is what a change has done to a bug.
type Verdict string

// What became of a bug.
const (
	Fixed Verdict = "fixed" // neither the plan nor any beside it breaks the promise
	Moved Verdict = "moved" // the plan keeps it, but others beside it do not, or cannot tell
	There Verdict = "still there"
)

// Certificate is what Check has found out.
type Certificate struct {
	Verdict  Verdict      `json:"verdict"`
	Property string       `json:"property"`
	Before   faults.Near  `json:"before"` // the change; none: the plan does not say
	After    faults.Near  `json:"after"`
	Enough   int          `json:"enough"` // plans to be sure; 0: no number is
	Idle     []string     `json:"idle"`   // parts of the plan that have no effect, and are not in its Expect.Idle
	Example  *faults.Plan `json:"-"`      // one that still breaks the promise

	// Unpinned says that the plan itself passes, and that all else here is about the one in its Expect.Unpinned.
	Unpinned bool `json:"unpinned,omitempty"`

	Futures *Futures `json:"futures,omitempty"` // nil: the plan records none, or they were not needed
	Seeds   *Seeds   `json:"seeds,omitempty"`   // nil: the plan records none, or another run has failed first

	// Retimed counts runs with the plan's own seed and its faults and operations aimed at other events.
	Retimed   faults.Near `json:"retimed"`
	Undecided bool        `json:"undecided,omitempty"` // the checker reached no verdict on the plan itself

	// Lost says why the runs that pass are no evidence: the test has lost a check, a witness or an operation that it had
	// before the change. It is "" if they have lost nothing.
	Lost string `json:"lost,omitempty"`

	// Cause is the one that the plan records for the property; "": none, so every violation of it counts.
	Cause     string     `json:"cause,omitempty"`
	Otherwise *Otherwise `json:"otherwise,omitempty"` // nil: no run had another cause
}

// Options bound the work.
type Options struct {
	Stop func() bool     // asked between runs; nil: never
	Ran  func(n, of int) // called after each with the runs so far, and about how many there will be; may be nil

	// Width is how many processors Check uses, with up to two runs for each; 0: one. The result is the same.
	Width int
}

const (
	measured = 100  // perturbed plans that Measure runs, and Check without a baseline
	most     = 2000 // passes that a verdict may need
	margin   = 3    // times as many plans may run as it needs, since traces may repeat
	telling  = 10   // failures, after which more runs add little

	longRun = 100_000 // records, as a stall with a generous bound has
)

// Measure runs perturbed versions of a plan, and counts the distinct traces and those that violate a property.
func Measure(s reduce.Subject, p faults.Plan, property string, o Options) faults.Near {
	p, _ = cause.Unpinned(p)
	x, err := newSampler(s, p, property, o)
	if err != nil {
		return faults.Near{}
	}
	plans := sample{plan: perturbed(p), runs: measured}
	x.expected, x.baseline = measured, true
	if hasRecipe(p) { // its seeds need some of the budget
		plans.broken, plans.patience = telling/2, 4
	} else if x.result.Cost().Costly {
		plans.broken = 2 * telling
	} else if cost(x.result) > longRun || x.result.Verdict() == checker.Stalled { // each stall gets minutes of extra time
		plans.broken = telling
	}
	share, _ := x.count(plans)
	return share
}

// Enough is how many perturbed plans must pass after a change, given what Measure counted before it.
// It is 0 if the counts cannot support the verdict Fixed.
//
// It is at least 20, and grows as fewer have failed: 36 after 3 of 5, 891 after 3 of 100, and no number is enough
// after 1 or 2 of 100. A bug that keeps its failure rate passes in less than 1 case of 1,000, whatever that rate, or
// in less than 2 if Measure was stopped early.
func Enough(before faults.Near) int { return passesNeeded(before, most) }

// Suffices reports whether a baseline has enough failures for a check to tell a fix from luck. e may be nil.
func Suffices(e *faults.Expect) bool { return e != nil && Enough(e.Near)+EnoughSeeds(e.Seeds) > 0 }

// perturbed gives each variation of a plan its own seed. With the plan's seed they would share the rare
// draws that made it fail, and a change that only renames a draw would make all of them pass.
func perturbed(p faults.Plan) func(i int) faults.Plan {
	return func(i int) faults.Plan {
		q := near.Beside(p, uint64(i))
		q.Seed, q.Calm = p.Seed+1+uint64(i), p.Calm && i%2 == 0
		return withOwnBoot(q)
	}
}

// withOwnBoot has a plan's boots follow its seed, since the rare draws may be among theirs.
func withOwnBoot(p faults.Plan) faults.Plan {
	p.Params = slices.Clone(p.Params)
	for i := range p.Params {
		if p.Params[i].Name == settings.BootSeedParam {
			p.Params[i].Value = strconv.FormatUint(p.Seed, 10)
		}
	}
	return p
}

// Check runs a plan that used to violate a property, and variations of it.
func Check(s reduce.Subject, p faults.Plan, property string, o Options) (*Certificate, error) {
	e := &examiner{property: property}
	e.enough = func(examined int) bool { return examined >= examinedAfter || e.all != nil && e.lost(p) == "" }
	next := &ahead{run: s.Run, width: o.Width}
	x, err := newSampler(e.watch(reduce.Subject{Sizes: s.Sizes, Run: next.Run}), p, property, o)
	if err != nil {
		return nil, err
	}
	x.ahead = next
	c := &Certificate{Verdict: Moved, Property: property, Cause: cmp.Or(x.causes...), Idle: newlyIdle(x.result, p.Expect), Undecided: x.judge.Open(x.result)}
	if p.Expect != nil {
		c.Before = p.Expect.Near
	}
	c.Enough = Enough(c.Before)
	own := x.outcome(p, x.result)
	x.others.Plan = x.others.Runs > 0
	switch own {
	case failsAsBefore:
		c.Verdict, c.After, c.Example = There, faults.Near{Broken: 1, Of: 1}, &p
	case passes:
		if unpinned, ok := cause.Unpinned(p); ok {
			return checkUnpinned(s, unpinned, property, o)
		}
		sure := x.confirm(p, c)
		if !x.violated {
			c.Lost = x.seekLost(e, p)
		}
		if sure && c.Lost == "" {
			c.Verdict = Fixed
		}
	}
	if x.others.Runs > 0 {
		c.Otherwise = &x.others
	}
	return c, nil
}

// checkUnpinned follows a minimized plan that passes. Almost any change makes it and its variations pass, so they are no evidence.
func checkUnpinned(s reduce.Subject, p faults.Plan, property string, o Options) (*Certificate, error) {
	c, err := Check(s, p, property, o)
	if err != nil {
		return nil, fmt.Errorf("unpinned: %v", err) // without the place of the error, which would be one in the outer plan
	}
	c.Unpinned = true
	return c, nil
}

// confirm runs all variations of a plan that passes, and reports whether they show a fix.
func (s *sampler) confirm(p faults.Plan, c *Certificate) bool {
	wider := s.editedStalls(p)
	s.expected = 1 + (1+len(wider))*cmp.Or(c.Enough, measured) + s.searchRuns(p) + futureRuns(p, c.Enough)
	s.expected += s.seedRuns(s.withSeeds(p), c.Enough == 0 && futureRuns(p, c.Enough) == 0 || len(c.Idle) > 0)
	s.ran()
	sure := s.vary(p, c)
	if len(wider) > 0 && !s.violated && !s.stopped() {
		sure = s.varyStalls(wider, c)
	}
	sure = sure && len(c.Idle) == 0
	if p = s.withSeeds(p); p.Expect != nil && p.Expect.Seeds != nil && !s.violated && !s.stopped() {
		c.Seeds, c.Example = s.checkSeeds(p, !sure)
		sure = sure || c.Seeds.Enough > 0 && c.Seeds.After.Of >= c.Seeds.Enough
	}
	return sure && !s.violated && !s.cutShort && !c.Undecided
}

// vary runs the variations of a plan until one fails, and reports whether enough have passed.
func (s *sampler) vary(p faults.Plan, c *Certificate) (sure bool) {
	c.After, c.Example = s.count(s.evidence(p, c.Enough))
	if !s.violated {
		c.Retimed, c.Example = s.search(p)
	}
	sure = c.Enough > 0 && c.After.Of >= c.Enough
	if !sure && !s.violated && p.Expect != nil && p.Expect.Futures.Of > 0 {
		c.Futures, c.Example = s.checkFutures(p)
		sure = c.Futures.Enough > 0 && c.Futures.After.Of >= c.Futures.Enough
	}
	return sure
}

// evidence is the sample of perturbed plans that ends as soon as enough have been counted.
func (s *sampler) evidence(p faults.Plan, enough int) sample {
	return sample{plan: perturbed(p), runs: max(measured, margin*enough), enough: enough, broken: s.failures()}
}

// failures is after how many a sample of Check ends. The first decides the verdict, so only cheap runs go on to show a rate.
func (s *sampler) failures() int {
	if s.result.Cost().Costly {
		return 1
	}
	return telling
}
