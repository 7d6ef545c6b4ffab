package resilience

import (
	"math/bits"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/sim"
)

// A seed may last longer than the baseline, and a backfill may end or a quota run out in that time. So a check that is
// about to fail asks whether that would also happen in a longer baseline. An attempt never starts another run: it notes
// its question, and the runner repeats the attempt if the answer is yes.

// A question is one that no baseline has answered yet.
type question struct {
	length  recovery.Length
	excuses func(later *recovery.Baseline) bool
}

// withoutFaults reports whether a baseline of some length is known to excuse a failure.
func (c *Checker) withoutFaults(length recovery.Length, excuses func(later *recovery.Baseline) bool) bool {
	if later := c.Longer.Known(length); later != nil {
		return excuses(later)
	}
	c.asked = append(c.asked, question{length, excuses})
	return false
}

// isWhole reports whether what a baseline lacks says anything about the service.
func (c *Checker) isWhole(b *recovery.Baseline) bool { return !c.compares || b.Unfit+b.Ended == "" }

func powerOfTwo(least int) int { return 1 << bits.Len(uint(least-1)) }

// lengthUntil is that of a baseline which has the rounds of this run, and lasts until an instant. It is rounded up, so that
// a few baselines serve all seeds.
func (c *Checker) lengthUntil(at sim.Time) recovery.Length {
	return recovery.Length{Rounds: powerOfTwo(len(c.load.begins)), Age: roundedAge(at), Idle: c.baseline.Idle, Released: !c.compares}
}

func roundedAge(at sim.Time) time.Duration {
	return time.Duration(powerOfTwo(int(at/sim.Time(time.Minute))+1)) * time.Minute
}

// IsExcused follows an attempt. It gets the baselines that the checks have asked for, and reports whether one changes the run.
func (c *Checker) IsExcused() bool {
	return slices.ContainsFunc(c.asked, func(q question) bool { return q.excuses(c.Longer.Get(q.length)) })
}

// ClientsWearOut follows an attempt that the test's own code has failed. It reports whether the clients have run often,
// and fail without faults in as many rounds. They may have used up a stock or a quota.
func (c *Checker) ClientsWearOut() bool {
	const testedRounds = 2
	return c.baseline != nil && c.probe == 0 && len(c.load.begins) > testedRounds && c.Longer.Get(c.lengthUntil(0)).Unfit != ""
}
