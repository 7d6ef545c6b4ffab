package doubt

import "slices"

// A Verdict is what has become of the doubts about a test.
type Verdict struct {
	Standing List `json:"standing,omitempty"` // keep it from passing; the gravest first
	Accepted List `json:"accepted,omitempty"`
	Notes    List `json:"notes,omitempty"` // statements of scope, and doubts without enough evidence
}

// Judge gives the verdict. A doubt that depends on which seeds have run stands only if proven says so. That function
// may be nil.
func Judge(all List, accepted Accepted, proven func(Doubt) bool) (v Verdict) {
	for _, d := range all {
		switch kind := d.Name.Kind(); {
		case kind.Class == Scope:
			v.Notes = append(v.Notes, d)
		case accepted.Has(d.Name):
			v.Accepted = append(v.Accepted, d)
		case kind.Basis == Certain || proven != nil && proven(d):
			v.Standing = append(v.Standing, d)
		default:
			v.Notes = append(v.Notes, d)
		}
	}
	slices.SortStableFunc(v.Standing, func(a, b Doubt) int { return int(b.Name.Kind().Class - a.Name.Kind().Class) })
	return v
}

// Always is an argument of Judge for evidence that no further run could change, such as a history in a file.
func Always(Doubt) bool { return true }

// Class is that of the gravest doubt that stands; Scope if the test passes.
func (v Verdict) Class() Class {
	if len(v.Standing) == 0 {
		return Scope
	}
	return v.Standing[0].Name.Kind().Class
}

// Exit is the exit status of a command whose verdict has the class.
func (c Class) Exit() int { return [...]int{Scope: 0, Inconclusive: 3, Mistake: 2, Bug: 1}[c] }

// String is the word with which the verdict begins.
func (c Class) String() string {
	return [...]string{Scope: "PASS", Inconclusive: "INCONCLUSIVE", Mistake: "ERROR", Bug: "FAIL"}[c]
}
