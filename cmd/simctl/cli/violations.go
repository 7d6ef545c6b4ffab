package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/story"
	"distsim/internal/explain/outline"
	"distsim/internal/run"
	"distsim/internal/text/phrase"
	"distsim/scenarios"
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
		a.paragraph("Also violated: " + strings.Join(others, ", "))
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

// summaryText is the summary or the outline of a violation.
func summaryText(s story.Story, p scenarios.PropertyReport, width int) string {
	f := run.Finding{Ops: p.Ops}
	f.Evidence = p.Evidence
	return outline.Text(&s, &f, width)
}

// paragraph prints a text in lines that fit the terminal, or else 120 columns.
func (a *app) paragraph(text string) {
	a.out.printf("%s\n", strings.Join(phrase.Wrap(text, cmp.Or(a.term.width, outline.Width)-2), "\n  "))
}
