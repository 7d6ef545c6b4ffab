package lab

import (
	"fmt"
	"strings"

	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

// Explain is a result as a student reads it: the failure, and then the verdict.
func (r Result) Explain() string {
	var text strings.Builder
	for line := range strings.Lines(r.Details) {
		fmt.Fprintln(&text, escape.Line(strings.ReplaceAll(strings.TrimRight(line, "\r\n"), "\t", "    ")))
	}
	if r.Details != "" {
		text.WriteString("\n")
	}
	for _, name := range r.ChangedTests {
		fmt.Fprintf(&text, "your %s differs from the exercise's, so the check used the exercise's; 'simctl exercise new' writes a copy of it\n", escape.Line(name))
	}
	switch r.Verdict {
	case Solved:
		fmt.Fprintf(&text, "solved: no violations in %s\n", english.Plural(r.Seeds, "seed"))
	case NotCompiled, NotChecked: // these are errors of the command
	default:
		fmt.Fprintf(&text, "not solved yet: %s\n", escape.Line(r.Reason))
	}
	if r.Plan != "" && len(r.ChangedTests) == 0 {
		text.WriteString("go test will now repeat the failing run\n")
	}
	return text.String()
}
