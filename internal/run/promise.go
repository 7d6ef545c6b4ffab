package run

import "distsim/checker"

// Promise is what is declared about a property.
type Promise uint8

const (
	Holds        Promise = iota // in every run
	Always                      // violated in every run
	Occasionally                // violated in some runs of a hunt
	Unspecified                 // nothing: it may be violated, in however many runs
)

var promises = [...]string{"holds", "violated always", "violated sometimes", "may be violated"}

// String prints the promise as reports spell it.
func (p Promise) String() string { return promises[p] }

// Declared is the promise about one property.
type Declared struct {
	Property string
	Promise  Promise
}

// Promised finds what is declared about a property; the default is Holds.
func Promised(all []Declared, property string) Promise {
	for _, d := range all {
		if d.Property == property {
			return d.Promise
		}
	}
	return Holds
}

// Property is the verdict on one property beside what was declared about it.
type Property struct {
	Name    string
	Promise Promise
	Verdict checker.Verdict
	Finding *Finding // the evidence; nil if it holds
	Vacuous bool     // it holds, but no operation has exercised it
}

// Undeclared reports a violation, or a stall, of a property that must hold.
func (p *Property) Undeclared() bool { return p.Verdict.Broken() && p.Promise == Holds }

// AsDeclared compares verdicts with promises; decided is false when an unknown verdict
// decides.
func AsDeclared(all []Property) (yes, decided bool) {
	decided = true
	for i := range all {
		switch p := &all[i]; {
		case p.Undeclared(), p.Promise == Always && p.Verdict == checker.Holds:
			return false, true
		case p.Verdict == checker.Unknown && (p.Promise == Holds || p.Promise == Always):
			decided = false
		}
	}
	return decided, decided
}
