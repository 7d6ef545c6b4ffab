package doubt

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Setting is the format of the instruction that accepts a name, in one way to use distsim.
type Setting string

// The settings.
const (
	InGo      Setting = "add %q to Config.Accept"
	InFlags   Setting = "pass --accept %s"
	InCompose Setting = "add %s to x-sim.accept"
)

// String is the doubt in one line, for a note or beside a failure that it may explain.
func (d Doubt) String() string {
	if d.Remedy == "" {
		return d.Text + d.Detail
	}
	return d.Text + d.Detail + "; " + d.Remedy
}

// Among is what was seen, with its share of so many runs.
func (d Doubt) Among(runs int) string {
	switch {
	case d.Runs == 0 || d.Runs >= runs:
		return d.Text + d.Detail
	case d.Runs == 1:
		return fmt.Sprintf("in seed %d, %s%s", d.Seed, d.Text, d.Detail)
	}
	return fmt.Sprintf("in %d runs, first in seed %d, %s%s", d.Runs, d.Seed, d.Text, d.Detail)
}

// Explain has some lines for each doubt that stands after so many runs: the remedy, the reason, and how to accept it.
func (v Verdict) Explain(runs int, how Setting) (lines []string) {
	for i, d := range v.Standing {
		if d.Remedy != "" && (i == 0 || v.Standing[i-1].Remedy != d.Remedy) {
			first, size := utf8.DecodeRuneInString(d.Remedy)
			lines = append(lines, string(unicode.ToUpper(first))+strings.TrimSuffix(d.Remedy[size:], ".")+".")
		}
		lines = append(lines, "  Reason: "+d.Among(runs))
		lines = append(lines, d.replayLines("  Replay: ")...)
		if i+1 == len(v.Standing) || v.Standing[i+1].Name != d.Name {
			lines = append(lines, "  If that is intended, "+fmt.Sprintf(string(how), d.Name)+".")
		}
	}
	return lines
}

// Lines are the rows of a summary on the doubts that do not stand. Each has a label, or spaces, in its first 12 columns.
func (v Verdict) Lines(runs int) (lines []string) {
	label := "accepted"
	for _, d := range v.Accepted {
		lines, label = append(lines, fmt.Sprintf("%-12s%s: %s", label, d.Name, d.Among(runs))), ""
		lines = append(lines, d.replayLines(indentedReplay)...)
	}
	label = "note"
	for _, d := range v.Notes {
		d.Text, d.Detail = d.Among(runs), ""
		lines, label = append(lines, fmt.Sprintf("%-12s%s", label, d)), ""
		lines = append(lines, d.replayLines(indentedReplay)...)
	}
	return lines
}

const indentedReplay = "            replay: "

// replayLines is the line with the doubt's command, if it has one.
func (d Doubt) replayLines(label string) []string {
	if d.Replay == "" {
		return nil
	}
	return []string{label + d.Replay}
}

// Strings are the doubts, each in one line.
func (l List) Strings() (lines []string) {
	for _, d := range l {
		lines = append(lines, d.String())
	}
	return lines
}
