// Package semantics names the rules of a run that have changed between releases.
//
// A saved plan must keep its run. For example, close once ignored SO_LINGER, and a plan that was recorded then would no
// longer reproduce its failure if close now waited. So each plan has a version of the semantics, and code asks for the rule:
//
//	if rules.Has(semantics.Linger) {
//
// A rule is only for what changes the events of a run. Verdicts, messages and the masking of secrets have none, so every
// plan gets the current ones. Nor has a check that looks past the end of a run, and is taken back unless it changes the verdict.
// If a rule adds a check, internal/run/lacking.go must name that check for the plans that lack it.
//
// No other package compares versions. To change a rule, add it to rules.go with an unreleased version, and test it under
// [Rule.Before] and [Rule.Since]. A new choice of a planner is a parameter of the plan, and needs no rule.
//
// Guests get a copy of this file and of rules.go in their standard library, so both must import nothing.
package semantics

// The oldest and the newest version.
const (
	First   = 1
	Current = 9
)

// Known reports whether this build has a version.
func Known[N int | uint64](version N) bool { return First <= version && version <= Current }

// A Rule is a behaviour that runs have from some version on. Rules of the same version are equal.
type Rule int

// Since is the first version that has the rule.
func (r Rule) Since() int { return int(r) }

// Before is the last version that lacks the rule.
func (r Rule) Before() int { return int(r) - 1 }

// Rules are the rules of one version. The zero value has the current ones, as a world without a plan does.
type Rules struct {
	behind int // the number of later versions
}

// Of returns the rules of a version. Plans of the first version do not name it, so 0 stands for that.
func Of(version int) Rules { return Rules{behind: Current - max(version, First)} }

// Has reports whether a rule applies.
func (rs Rules) Has(r Rule) bool { return rs.Version() >= r.Since() }

// Version is the number by which plans name the rules.
func (rs Rules) Version() int { return Current - rs.behind }

// AreFirst reports whether a recorded plan gets these rules without naming a version.
func (rs Rules) AreFirst() bool { return rs.Version() == First }

// AreCurrent reports whether all rules apply.
func (rs Rules) AreCurrent() bool { return rs.behind == 0 }
