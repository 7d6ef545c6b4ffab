package run

import (
	"slices"
	"strings"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/describe/story"
)

// Headline is the violation that every report of the run is about, and that shrinking keeps; nil if there is none.
// It is that of the property that the plan was saved or shrunk for, if that is violated. Otherwise it is the first
// unexpected one in Findings. Of expected violations, one that a client saw comes first.
func (r *Result) Headline() *Finding {
	if all := r.violated(); len(all) > 0 {
		return all[0].Finding
	}
	return nil
}

// violated lists the violated properties, that of the headline first.
func (r *Result) violated() []Property {
	all := slices.DeleteFunc(slices.Clone(r.Properties), func(p Property) bool { return !p.Verdict.Broken() || p.Finding == nil })
	slices.SortStableFunc(all, func(a, b Property) int { return r.rank(&a) - r.rank(&b) })
	return all
}

// rank is where a violated property comes.
func (r *Result) rank(p *Property) int {
	switch {
	case p.Name == r.chosen() && (p.Undeclared() || !slices.ContainsFunc(r.Properties, func(p Property) bool { return p.Undeclared() })):
		return -1
	case p.Undeclared():
		return slices.IndexFunc(r.Findings, func(f Finding) bool { return f.Property == p.Name && f.Verdict.Broken() })
	case len(p.Finding.Ops) > 0:
		return len(r.Findings)
	}
	return len(r.Findings) + 1
}

// chosen is the property that the plan lists first on purpose; "" if none. Earlier releases listed the properties of a plan
// in the order of their declaration, unless they had shrunk it.
func (r *Result) chosen() string {
	e := r.Plan.Expect
	if e == nil || len(e.Properties) == 0 {
		return ""
	}
	first := e.Properties[0].Name
	place := func(x faults.Property) int {
		return slices.IndexFunc(r.Properties, func(p Property) bool { return p.Name == x.Name })
	}
	asDeclared := slices.IsSortedFunc(e.Properties, func(a, b faults.Property) int { return place(a) - place(b) })
	leads := len(e.Causes) > 0 && (e.Causes[0] == first || strings.HasPrefix(e.Causes[0], first+":"))
	if asDeclared && !leads && e.Near.Of == 0 && e.Original == "" {
		return ""
	}
	return first
}

// Stories tells the run in a few steps each: once for each property that it broke, that of the
// [Result.Headline] first, or as a whole if it kept all promises. There is none if records were not kept
// (Options.Records) or if a verdict is open. No run has tested their faults; see package outline.
func (r *Result) Stories() []*story.Story {
	if r.Trace == nil || len(r.Trace.Records()) == 0 {
		return nil
	}
	t := story.New(r.Trace, r.Servers, r.Clients)
	broken := r.violated()
	if len(broken) == 0 && r.Verdict() == checker.Holds {
		return []*story.Story{r.passStory(t)}
	}
	out := make([]*story.Story, len(broken))
	for i, p := range broken {
		v := p.Finding.violation()
		v.Detail = v.Evidence.Claim(v.Detail) // a step has no room for the note
		if p.Name == faults.ProgressProperty && r.Liveness != nil {
			out[i] = t.Stall(v, r.Liveness.Lasso)
		} else {
			out[i] = t.Anomaly(v, p.Finding.Ops, p.Finding.Cycle)
		}
		out[i].Detail = v.Evidence.WithNote(out[i].Detail)
	}
	return out
}

// passStory does not say of an untested property that it holds.
func (r *Result) passStory(t *story.Teller) *story.Story {
	s := t.Holds(len(r.Properties))
	for _, p := range r.Properties {
		if p.Vacuous {
			s.Steps[len(s.Steps)-1].Text = "The run ends without a violation"
		}
	}
	return s
}
