package run

import (
	"cmp"
	"fmt"

	"distsim/internal/advice"
)

// Outcomes counts operations by how they ended.
type Outcomes struct {
	OK      int `json:"ok"`
	Failed  int `json:"failed"`
	Unknown int `json:"unknown"`
}

// String is the three counts in words.
func (o Outcomes) String() string {
	return fmt.Sprintf("%d ok, %d failed, %d unknown", o.OK, o.Failed, o.Unknown)
}

// sumOutcomes adds the outcomes of two coverages. It returns nil if either has operations whose
// outcomes were not counted, since a partial sum would be wrong.
func sumOutcomes(a, b *Coverage) *Outcomes {
	var sum Outcomes
	for _, c := range []*Coverage{a, b} {
		switch o := c.Outcomes; {
		case o != nil:
			sum = Outcomes{sum.OK + o.OK, sum.Failed + o.Failed, sum.Unknown + o.Unknown}
		case c.Operations > 0:
			return nil
		}
	}
	return &sum
}

// Vacuous says why the runs prove nothing: no operation succeeded in any of them, or none of one client that is
// a guest, and a history without a result satisfies every model. Otherwise it returns "", also for a system
// without operations, whose checker may look at the world instead. The services of a Compose file without a checker must
// also evaluate an assertion, if they use the Antithesis SDK.
func (c *Coverage) Vacuous() string {
	switch {
	case !c.NeedsSuccess || c.Operations == 0 || c.Outcomes == nil || c.abandoned:
		return ""
	case c.Outcomes.OK > 0:
		return cmp.Or(c.neverServed(), c.neverAsserted())
	}
	remedy := c.mainError(c.Errors)
	if remedy == "" && !c.explained {
		remedy = advice.RecordSuccess.After("; ", c.Audience)
	}
	return fmt.Sprintf("no operation succeeded in %s (%d failed, %d unknown)%s%s",
		plural(c.Runs, "run"), c.Outcomes.Failed, c.Outcomes.Unknown, advice.CheckerIdle.After(", ", c.Audience), remedy)
}
