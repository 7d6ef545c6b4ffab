package run

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/text/escape"
)

// Recorded is the plan that repeats the run, with what it was for the next one to expect. The property of the headline comes first.
func (r *Result) Recorded() faults.Plan {
	plan := r.Plan
	plan.Expect = &faults.Expect{Verdict: r.Verdict().String(), Hash: r.hash(), Build: r.build(), Files: r.Files, Draws: r.Draws, Sealed: true}
	headline := r.Headline()
	for _, p := range r.Properties {
		at := len(plan.Expect.Properties)
		if headline != nil && p.Name == headline.Property {
			at = 0
		}
		if p.Verdict != checker.Holds {
			plan.Expect.Properties = slices.Insert(plan.Expect.Properties, at, faults.Property{Name: p.Name, Verdict: p.Verdict.String()})
		}
	}
	return plan
}

func (r *Result) build() string {
	if r.Build != "" {
		return r.Build
	}
	return BuildID()
}

func (r *Result) hash() string { return fmt.Sprintf("%016x", r.Hash) }

// Difference is one thing that a run has other than its plan expects.
type Difference struct {
	What     string `json:"what"`
	Expected string `json:"expected"`
	Got      string `json:"got"`
}

// String is the difference in words.
func (d Difference) String() string {
	return fmt.Sprintf("%s: the plan expects %s, this run has %s", escape.Line(d.What), escape.Line(d.Expected), d.Got)
}

// Differences compares the run with what its plan expects, the verdict first. The hash is
// compared only when the same build recorded it: with another one a different hash proves
// nothing.
func (r *Result) Differences(e *faults.Expect) (list []Difference, hashCompared bool) {
	list = []Difference{}
	differ := func(what, expected, got string) {
		if expected != "" && expected != got {
			list = append(list, Difference{what, expected, got})
		}
	}
	differ("verdict", e.Verdict, r.Verdict().String())
	for _, p := range e.Properties {
		differ("property "+p.Name, p.Verdict, r.verdictOn(p.Name))
	}
	hashCompared = e.Hash != "" && SameBuild(e.Build, r.build()) && r.ChangedFiles(e) == ""
	if hashCompared {
		differ("trace hash", e.Hash, r.hash())
	}
	return list, hashCompared
}

func (r *Result) verdictOn(property string) string {
	i := slices.IndexFunc(r.Properties, func(p Property) bool { return p.Name == property })
	if i < 0 {
		return "not checked"
	}
	return r.Properties[i].Verdict.String()
}
