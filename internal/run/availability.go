package run

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/internal/plan/recovery"
	"distsim/internal/text/english"
	"distsim/sim"
	"distsim/sim/history"
)

// neverServedAgain reports whether the run ends with an outage that its faults do not excuse. After the last success,
// clients must have tried for longer than an ordinary fault lasts, and in vain also while no fault was in force.
func (t *attempt) neverServedAgain() bool {
	h, now := t.world.PeekHistory(), time.Duration(t.world.Now())
	var served time.Duration
	for i := range h {
		if h[i].Outcome == history.OK {
			served = max(served, h[i].ReturnedAt)
		}
	}
	patience, healed := cmp.Or(t.model.Most, 3*time.Second), time.Duration(t.overtime.healed)
	if healed >= served && now-healed > patience && t.result.Unfinished && clientWaits(h, now) {
		return true
	}
	first := slices.IndexFunc(h, func(op history.Op) bool { return op.Outcome != history.OK && op.InvokedAt >= served })
	if first < 0 || h[len(h)-1].InvokedAt-h[first].InvokedAt <= patience {
		return false
	}
	spans := t.installed.Internals().Spans()
	return slices.ContainsFunc(h[first:], func(op history.Op) bool {
		from, to := sim.Time(op.InvokedAt), sim.Time(cmp.Or(op.ReturnedAt, now))
		disturbs := func(f recovery.Episode) bool { return f.From <= to && from <= min(f.To, t.overtime.healed) }
		return !slices.ContainsFunc(spans, disturbs)
	})
}

// outages counts the runs that never served again.
func (c *Coverage) outages() []string {
	if _, vacuous := c.Vacuous(); vacuous || c.NeverServedAgain == 0 || c.Runs == 1 {
		return nil
	}
	return []string{fmt.Sprintf("%s of %s never served again after a fault", english.Thousands(c.NeverServedAgain), english.Amount(c.Runs, "run"))}
}
