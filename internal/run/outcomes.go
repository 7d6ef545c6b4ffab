package run

import (
	"fmt"

	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/text/english"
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

// Vacuous is the doubt about runs that prove nothing: no operation succeeded in any of them, or none of one client that is
// a guest, and a history without a result satisfies every model. A system without operations has none, since its checker
// may look at the world instead. The services of a Compose file without a checker must also evaluate an assertion, if they
// use the Antithesis SDK.
func (c *Coverage) Vacuous() (_ doubt.Doubt, found bool) {
	switch {
	case !c.NeedsSuccess || c.Operations == 0 || c.Outcomes == nil || c.Abandoned:
		return doubt.Doubt{}, false
	case c.Outcomes.OK > 0:
		if d, found := c.neverServed(); found {
			return d, true
		}
		return c.neverAsserted()
	}
	d := doubt.New(doubt.NoSuccess, advice.RecordSuccess.For(c.Audience), "no operation succeeded")
	if len(c.Errors) > 0 {
		d.Remedy = advice.AwaitSlowStart.For(c.Audience)
	}
	if c.Explained {
		d.Remedy = ""
	}
	return d.With(" in %s (%d failed, %d unknown)%s%s",
		english.Plural(c.Runs, "run"), c.Outcomes.Failed, c.Outcomes.Unknown, advice.CheckerIdle.After(", ", c.Audience), c.mainError(c.Errors)), true
}
