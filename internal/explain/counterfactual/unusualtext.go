package counterfactual

import (
	"fmt"
	"strings"

	"distsim/internal/text/english"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
)

// Text is an empty line, a heading and two lines for each step; "" if there are none.
// With a width above 0, longer lines are wrapped.
func (u *Unusual) Text(width int) string {
	if u == nil || len(u.Steps) == 0 {
		return ""
	}
	var b strings.Builder
	line := func(first, text string) {
		lines := []string{escape.Line(text)}
		if width > 2*narrowestEvent {
			lines = phrase.Wrap(lines[0], width-len(first)-2)
		}
		b.WriteString(first + strings.Join(lines, "\n"+strings.Repeat(" ", len(first)+2)) + "\n")
	}
	b.WriteString("\n")
	u.writeSteps(line)
	return b.String()
}

func (u *Unusual) writeSteps(line func(first, text string)) {
	heading := "Unusual steps (hints from other runs, not proven causes):"
	if u.Steps[0].Failing.Of == 1 {
		heading = "Unusual steps (weak hints: no other failing run was found to compare with):"
	}
	if first := u.Steps[0]; first.Passing.Of+first.OrdinaryRuns.Of == 0 {
		heading = "Unusual steps (weak hints: no passing run was found to compare with):"
	}
	line("", heading)
	clock := phrase.Clock(u.Steps, func(s UnusualStep) int64 { return s.AtNS })
	for i, s := range u.Steps {
		if s.Step > 0 {
			s.Text += fmt.Sprintf(" (step %d)", s.Step)
		}
		line(fmt.Sprintf("%d. ", i+1), fmt.Sprintf("%s #%d %s", strings.TrimSpace(clock(s.AtNS)), s.Record, s.Text))
		line("   ", s.Reason+"; "+s.evidence())
	}
}

// evidence gives the counts: "in all 50 failing runs, 2 of 80 passing ones, none of 20,000 ordinary steps".
func (s *UnusualStep) evidence() string {
	var parts []string
	if s.Failing.Of > 1 {
		parts = append(parts, s.Failing.share("failing runs"))
	}
	if s.Passing.Of > 0 {
		parts = append(parts, s.Passing.share("similar passing runs"))
	}
	switch {
	case s.Ordinary.Of > 0 && 2*s.Ordinary.With <= s.Ordinary.Of:
		parts = append(parts, s.Ordinary.share("ordinary steps"))
	case s.OrdinaryRuns.Of > 0: // the handler itself is rare
		parts = append(parts, s.OrdinaryRuns.share("ordinary runs"))
	case len(parts) == 0:
		return "there is no other run to compare with"
	}
	return "in " + strings.Join(parts, ", ")
}

func (c Count) share(what string) string {
	switch {
	case c.With == 0:
		return fmt.Sprintf("none of %s %s", english.Thousands(c.Of), what)
	case c.With == c.Of && c.Of > 1:
		return fmt.Sprintf("all %s %s", english.Thousands(c.Of), what)
	}
	return fmt.Sprintf("%s of %s %s", english.Thousands(c.With), english.Thousands(c.Of), what)
}
