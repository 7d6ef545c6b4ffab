package hunt

import (
	"distsim/internal/resources/hanglimit"
)

// A SavedPlan is the result of a plan that a team keeps as a regression test.
type SavedPlan struct {
	File   string `json:"file"`
	Result string `json:"result"` // one of the constants below

	// Of its first new cause, or of the property that is undecided.
	Cause    string `json:"cause,omitempty"`
	Narrow   string `json:"narrow_cause,omitempty"`
	Property string `json:"property,omitempty"`
	Detail   string `json:"detail,omitempty"`

	Lacking string `json:"lacking_checks,omitempty"` // the checks that its semantics lack
}

// The results of a saved plan.
const (
	PlanPassed       = "pass"
	PlanKnown        = "known"
	PlanFailed       = "fail"
	PlanInconclusive = "inconclusive"
)

// Fails reports whether the plan has a new cause.
func (p SavedPlan) Fails() bool { return p.Result == PlanFailed }

// OverTime reports whether it fails only because a step has reached its limit of time.
func (p SavedPlan) OverTime() bool { return p.Fails() && hanglimit.Reached(p.Property, p.Detail) }

// Violated reports whether it fails for any other reason.
func (p SavedPlan) Violated() bool { return p.Fails() && !p.OverTime() }

// Undecided reports whether a checker could not decide it.
func (p SavedPlan) Undecided() bool { return p.Result == PlanInconclusive }

func savedPlan(file string, standing Standing, fresh []Symptom) SavedPlan {
	switch standing {
	case IsPassed:
		return SavedPlan{File: file, Result: PlanPassed}
	case IsKnown:
		return SavedPlan{File: file, Result: PlanKnown}
	case IsUndecided:
		return SavedPlan{File: file, Result: PlanInconclusive, Property: fresh[0].Property, Detail: fresh[0].Detail}
	}
	x := fresh[0]
	return SavedPlan{File: file, Result: PlanFailed, Cause: x.Released, Narrow: x.Narrow, Property: x.Property, Detail: x.Detail}
}
