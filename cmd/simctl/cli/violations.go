package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker/story"
	"distsim/internal/lazyregexp"
	"distsim/scenarios"
	"distsim/sim/transcript/phrase"
)

// showViolations prints the most important violation with its summary, and names the others.
func (a *app) showViolations(r *scenarios.Report) {
	violated := propertiesThat(r, isViolated)
	if len(violated) == 0 {
		return
	}
	slices.SortStableFunc(violated, func(p, q scenarios.PropertyReport) int { return importance(r, p) - importance(r, q) })
	first := violated[0]
	if i := summaryIndex(r, first); i < len(r.Stories) {
		a.out.printf("\n%s", summaryText(*r.Stories[i], first, a.term.width))
	} else {
		a.out.printf("\n%s (%s)\n", oneLine(first.Detail), printable(first.Name))
	}
	var others []string
	for _, p := range violated[1:] {
		others = append(others, alsoViolated(p, mustHold(first)))
	}
	if len(others) > 0 {
		a.out.printf("Also violated: %s\n", strings.Join(others, ", "))
	}
	if n := len(propertiesThat(r, isHeld)); n > 0 && !a.verbose {
		a.out.printf("%s (-v lists all).\n", phrase.Count(n, "other property holds", "other properties hold"))
	}
}

// importance sorts unexpected violations first, and otherwise keeps the order of the summaries.
func importance(r *scenarios.Report, p scenarios.PropertyReport) int {
	if mustHold(p) {
		return summaryIndex(r, p)
	}
	return len(r.Stories) + 1 + summaryIndex(r, p)
}

// summaryIndex finds the summary of a violation; len(r.Stories) if it has none.
func summaryIndex(r *scenarios.Report, p scenarios.PropertyReport) int {
	if i := slices.IndexFunc(r.Stories, func(s *story.Story) bool { return s.Property == p.Name }); i >= 0 {
		return i
	}
	return len(r.Stories)
}

// alsoViolated names a violation with its time. In a run that fails unexpectedly, it says which
// violations were expected.
func alsoViolated(p scenarios.PropertyReport, unexpectedRun bool) string {
	var notes []string
	if p.AtNS != 0 {
		notes = append(notes, instant(p))
	}
	if unexpectedRun && !mustHold(p) {
		notes = append(notes, "expected")
	}
	if len(notes) == 0 {
		return printable(p.Name)
	}
	return fmt.Sprintf("%s (%s)", printable(p.Name), strings.Join(notes, ", "))
}

// article matches one at the start of a headline.
var article = lazyregexp.New(`^(An?|The) `)

// anomalyName is how the detail of a history checker begins if it can name the anomaly.
var anomalyName = lazyregexp.New(`^([a-z]+(?:[ -][a-z]+){1,2}): `)

// summaryText is a summary under a headline that names the property. The checker's own words follow,
// unless the summary has them, as it has those of a cycle, or shows a named anomaly of single operations.
func summaryText(s story.Story, p scenarios.PropertyReport, width int) string {
	detail, note := oneLine(p.Evidence.Claim(p.Detail)), oneLine(p.Evidence.Note)
	if m := anomalyName.FindStringSubmatch(detail); m != nil && len(p.Ops) > 0 && s.Meaning == "" {
		if !strings.Contains(strings.ToLower(s.Headline), m[1]) {
			s.Headline = strings.ToUpper(m[1][:1]) + m[1][1:] + ": " + article.ReplaceAllStringFunc(s.Headline, strings.ToLower)
		}
		detail = ""
	}
	says := func(text string) bool { return strings.Contains(strings.ToLower(text), strings.ToLower(detail)) }
	said := len(s.Cycle) > 0 || says(s.Headline) || slices.ContainsFunc(s.Steps, func(x story.Step) bool { return says(x.Text) || says(x.Note) })
	s.Headline += " (" + printable(p.Name) + ")"
	var b strings.Builder
	_ = s.WriteText(&b, width) // a Builder does not fail
	if !said {
		b.WriteString("Detail: " + detail + "\n")
	}
	if note != "" {
		b.WriteString("Note: " + note + "\n")
	}
	return b.String()
}
