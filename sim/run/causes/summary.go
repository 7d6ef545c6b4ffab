package causes

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/checker/story"
)

// Summary is the explanation for an HTML report: the selected steps, and what the reruns have shown.
func (x *Explanation) Summary() (steps []story.Step, remarks string) {
	property := x.Property + ": " + cmp.Or(x.Promise, x.Headline) + "."
	if x.Account != nil {
		return x.outline.Steps, strings.TrimSpace(wrapped([]string{property}, 0) + x.Hints(0))
	}
	if x.outline != nil {
		return x.outline.Steps, strings.TrimSpace(wrapped([]string{property}, 0) + x.Unusual.Text(0))
	}
	var rates []string
	for i, s := range x.Steps {
		if s.alone() != "" {
			s.Note = strings.TrimPrefix(s.Note+"; needed: "+s.alone(), "; ")
		}
		if x.rate(i) != "" {
			rates = append(rates, strings.TrimSpace(fmt.Sprintf("%s after step %d %s", x.rate(i), i+1, x.sign(i))))
		}
		steps = append(steps, story.Step{AtNS: s.AtNS, Record: s.Record, Text: s.Text, Note: s.Note, Clocks: s.Clocks, Impossible: s.Impossible})
	}
	notes := []string{property}
	if rates != nil {
		notes = append(notes, "The fail rate is "+strings.Join(rates, ", ")+".")
	}
	return steps, strings.TrimSpace(wrapped(append(notes, x.notes()...), 0) + x.Unusual.Text(0))
}
