package causes

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/sim/input/escape"
	"distsim/sim/transcript/phrase"
)

// WriteText writes the headline, a table of at most ten events, the violation and a legend, in lines of at
// most width characters; 0: no limit.
func (x *Explanation) WriteText(w io.Writer, width int) error {
	var notes []string
	if last := x.last(); x.Detail != x.Headline && (last == nil || last.Text != x.Detail) {
		notes = append(notes, "violation: "+x.Detail)
	}
	if x.Promise != "" {
		notes = append(notes, x.Property+": "+x.Promise+".")
	}
	return x.write(w, width, fmt.Sprintf("%s (%s)\n\n", x.Headline, escape.Line(x.Property)), notes)
}

// WriteCauses writes only the table and its legend.
func (x *Explanation) WriteCauses(w io.Writer, width int) error { return x.write(w, width, "", nil) }

func (x *Explanation) write(w io.Writer, width int, heading string, notes []string) error {
	var b strings.Builder
	b.WriteString(heading)
	x.table(&b, width)
	b.WriteString("\n")
	for _, sentence := range slices.Concat(notes, x.legend(), x.sentences()) {
		lines := []string{escape.Line(sentence)}
		if width > narrowestEvent && utf8.RuneCountInString(lines[0]) > width {
			lines = phrase.Wrap(lines[0], width-2)
		}
		b.WriteString(strings.Join(lines, "\n  ") + "\n")
	}
	_, err := io.WriteString(w, b.String()+x.Unusual.Text(width))
	return err
}

// The event column wraps at widestEvent, or sooner in a narrow terminal.
const (
	widestEvent    = 72
	narrowestEvent = 20
)

// table writes the steps in the columns time, event, needed and fail rate.
func (x *Explanation) table(b *strings.Builder, width int) {
	timeWidth, eventWidth := len("time"), len("event")
	clock := phrase.Clock(x.Steps, func(s Step) int64 { return s.AtNS })
	for _, s := range x.Steps {
		timeWidth = max(timeWidth, len(clock(s.AtNS)))
	}
	room := widestEvent
	if width > 0 {
		room = min(room, max(narrowestEvent, width-timeWidth-len("      needed  fail rate")))
	}
	events := make([][]string, len(x.Steps))
	for i, s := range x.Steps {
		events[i] = phrase.Wrap(escape.Line(s.event()), room)
		for _, l := range events[i] {
			eventWidth = max(eventWidth, utf8.RuneCountInString(l))
		}
	}
	row := func(sign, at, event, needed, rate string) {
		text := fmt.Sprintf("%1s %-*s  %-*s  %-6s  %s", sign, timeWidth, at, eventWidth, event, needed, rate)
		b.WriteString(phrase.Cut(strings.TrimRight(text, " "), width) + "\n")
	}
	row("", "time", "event", "needed", "fail rate")
	for i, s := range x.Steps {
		row(x.sign(i), clock(s.AtNS), events[i][0], s.alone(), s.Futures.percent())
		for _, l := range events[i][1:] {
			row("", "", l, "", "")
		}
	}
}

// sign is ✗ for the violation and ● for the point of no return.
func (x *Explanation) sign(step int) string {
	switch {
	case x.Steps[step].Impossible:
		return "✗"
	case x.NoReturn != nil && *x.NoReturn == step:
		return "●"
	}
	return ""
}

func (s *Step) event() string {
	if s.Note == "" {
		return s.Text
	}
	return s.Text + " (" + s.Note + ")"
}

func (x *Explanation) last() *Step {
	if len(x.Steps) == 0 {
		return nil
	}
	return &x.Steps[len(x.Steps)-1]
}

// alone is what becomes of the run without a step, in a word or two.
func (s *Step) alone() string {
	switch s.Without {
	case Needed:
		return "yes"
	case Irrelevant:
		if !s.Impossible { // without it, another operation shows the same violation
			return "no"
		}
	case Later:
		return "timing"
	case Several:
		return fmt.Sprintf("1 of %d", s.Alike)
	}
	return ""
}

func (s *Share) percent() string {
	if s == nil || s.Of == 0 {
		return ""
	}
	return fmt.Sprintf("%d%%", 100*s.Broken/s.Of)
}

// rare reports whether some step has a fail rate of 0%.
func (x *Explanation) rare() bool {
	return slices.ContainsFunc(x.Steps, func(s Step) bool { return s.Futures != nil && s.Futures.Of > 0 && s.Futures.Broken == 0 })
}

// legend explains the columns that are not empty, and the rarer values in them.
func (x *Explanation) legend() (out []string) {
	if slices.ContainsFunc(x.Steps, func(s Step) bool { return s.alone() != "" }) {
		out = append(out, "needed: the run passes without this event.")
	}
	if slices.ContainsFunc(x.Steps, func(s Step) bool { return s.Without == Later }) {
		out = append(out, "  timing: without it, the run still fails, but later.")
	}
	if i := slices.IndexFunc(x.Steps, func(s Step) bool { return s.Without == Several }); i >= 0 {
		out = append(out, fmt.Sprintf("  1 of %d: the run passes only without all %[1]d events of this kind.", x.Steps[i].Alike))
	}
	if slices.ContainsFunc(x.Steps, func(s Step) bool { return s.Futures.percent() != "" }) {
		out = append(out, fmt.Sprintf("fail rate: how many of %d reruns, reseeded from here, still fail.", futures))
	}
	return out
}

// sentences are what the other runs have shown.
func (x *Explanation) sentences() (out []string) {
	if x.rare() {
		out = append(out, fmt.Sprintf("0%%: none of the %d reruns fails; the bug also needs a rare event later in the run.", futures))
	}
	if x.NoReturn != nil {
		out = append(out, fmt.Sprintf("● point of no return: all %d reruns reseeded from here fail.", futures))
	}
	if n := x.Nearest; n != nil {
		out = append(out, fmt.Sprintf("The run also passes if %s.", n.Text))
	}
	return out
}
