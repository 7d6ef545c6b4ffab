package hunt

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/text/english"
)

const (
	toleratedOneIn = 20 // runs may be out of budget in a hunt that passes
	hopelessFrom   = 20 // undecided runs end a hunt that reports them, if they are
	hopelessOneIn  = 4  // runs or more
)

// Undecideds are the seeds that have no violation, and a check without a verdict.
type Undecideds struct {
	Count       uint64
	OutOfBudget uint64   // those of them that a checker could decide with a larger budget
	Seeds       []uint64 // the lowest of the latter
}

// Add adds those of other runs.
func (u *Undecideds) Add(other Undecideds) {
	u.Count += other.Count
	u.OutOfBudget += other.OutOfBudget
	for _, seed := range other.Seeds {
		u.Seeds = inserted(slices.Clip(u.Seeds), seed)
	}
	u.Seeds = u.Seeds[:min(len(u.Seeds), cause.NamedSeeds)]
}

// AreTooMany reports whether they make a hunt inconclusive. Another reason than a budget does so at once: an audit
// that could not run, for example, may be the only sign of a bug.
func (u Undecideds) AreTooMany(ran uint64) bool {
	return u.Count > u.OutOfBudget || u.Count*toleratedOneIn > ran
}

// Describe is the line of a summary on those that are out of budget.
func (u Undecideds) Describe(ran uint64) string {
	return fmt.Sprintf("%s of %s exceeded a checker's budget (seed %s) and may hide a bug; more than 1 in %d make a test inconclusive",
		english.Thousands(u.OutOfBudget), english.Plural(int(ran), "run"), cause.FirstSeeds(u.Seeds, u.OutOfBudget), toleratedOneIn)
}

// OutOfBudget is the value of Result.OutOfBudget for a run.
func OutOfBudget(r *run.Result) (some bool) {
	for _, f := range r.Findings {
		if f.Verdict == checker.Unknown && !f.Evidence.OutOfBudget {
			return false
		}
		some = some || f.Verdict == checker.Unknown
	}
	return some
}

func (s *Session) enterUndecided(r Result) {
	u := &s.Undecided
	if u.Count == 0 || r.Seed < s.doubtful.Seed {
		s.doubtful = r.Plan
	}
	u.Count++
	if r.OutOfBudget {
		u.Add(Undecideds{OutOfBudget: 1, Seeds: []uint64{r.Seed}})
	}
	if s.FailsUndecided && u.Count >= hopelessFrom && u.Count*hopelessOneIn >= max(s.ran, s.offered) {
		s.halted = true
	}
}
