package resilience

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/checker"
	"distsim/internal/plan/recovery"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// A promise is something that a healed service does again.
type promise struct {
	property string
	ends     string        // completes a sentence about a late recovery, such as "all requests are answered"
	grace    time.Duration // that it needs even without faults

	kept      func() bool
	prompt    func(until sim.Time) bool // gives the service another chance, and reports whether the run goes on; may be nil
	violation func() sim.Violation
	overdue   func() (goOn, settled bool) // is called when its time is up, and may settle the matter; may be nil
}

// await gives a promise the time of a recovery phase, and then that of any late work. It reports whether the run goes on.
func (c *Checker) await(p promise) bool {
	w := c.World
	if len(w.Violations()) > 0 || c.Worn {
		return true
	}
	resume := c.pursue(p)
	if !resume(max(c.since+sim.Time(c.Quiet+p.grace), w.Now())) {
		if !w.RunUntil(w.Now()) || len(w.Violations()) > 0 {
			return w.RunUntil(w.Now())
		}
		if p.overdue != nil {
			if goOn, settled := p.overdue(); settled {
				return goOn
			}
		}
		v := p.violation()
		v.Property, v.Stalled = p.property, true
		if !p.kept() && !c.Overdue(&v, p.ends, resume) {
			return false
		}
	}
	c.Find(checker.Result{Property: p.property, Verdict: checker.Holds})
	return true
}

// pursue returns a function that runs until a promise is kept, and reports whether it is. It prompts the service at growing
// intervals, and for the last time when its time is up.
func (c *Checker) pursue(p promise) func(until sim.Time) bool {
	const leastPause = sim.Time(100 * time.Millisecond)
	w, from := c.World, c.World.Now()
	due := from + sim.Time(p.grace)
	return func(until sim.Time) bool {
		for !p.kept() {
			last := w.Now() >= until
			if p.prompt != nil && (w.Now() >= due || last) {
				if !p.prompt(until) {
					return false
				}
				due = w.Now() + max(leastPause, 2*(w.Now()-from))
			}
			if last || p.kept() {
				return p.kept()
			}
			if !w.RunUntil(min(w.Now()+max(leastPause, (w.Now()-from)/4), until)) {
				return false
			}
		}
		return true
	}
}

// blame says how long ago the faults have healed, given the time in which a check knows the damage to have been done. It
// names an episode only if no other has had an effect in that time. It also enters that time into the violation.
func (c *Checker) blame(v *sim.Violation, damage span) string {
	suspects := slices.DeleteFunc(slices.Clone(c.Episodes), func(e recovery.Episode) bool { return len(e.Kinds) == 0 || e.From > damage.To })
	for len(suspects) > 1 && suspects[0].To < damage.From {
		suspects = suspects[1:]
	}
	since, healed := "the last faults healed", c.healed
	if len(suspects) > 0 {
		v.Evidence.SuspectFrom, v.Evidence.SuspectTo = time.Duration(suspects[0].From), time.Duration(damage.To)
	}
	if len(suspects) == 1 {
		e := suspects[0]
		since, healed = fmt.Sprintf("the end of the faults that began at %s (%s)", phrase.Seconds(e.From), strings.Join(e.Kinds, ", ")), e.To
	}
	return fmt.Sprintf("%v after %s", time.Duration(c.World.Now()-healed).Round(time.Second), since)
}
