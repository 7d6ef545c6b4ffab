package causes

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/sim/input/escape"
)

// WriteText tells the explanation in at most 20 lines of at most width characters.
func (x *Explanation) WriteText(w io.Writer, width int) error {
	var b strings.Builder
	fmt.Fprintln(&b, x.Headline)
	if x.Promise != "" {
		line(&b, width, "promised  %s (%s)", x.Promise, x.Property)
	}
	if last := x.last(); x.Detail != x.Headline && (last == nil || last.Text != x.Detail) {
		line(&b, width, "broken    %s", x.Detail)
	}
	b.WriteString("\n")
	if _, err := io.WriteString(w, b.String()); err != nil {
		return err
	}
	return x.WriteCauses(w, width)
}

// WriteCauses tells the steps and what other runs have shown, without what was promised and broken.
func (x *Explanation) WriteCauses(w io.Writer, width int) error {
	var b strings.Builder
	b.WriteString("  without it  futures  what happened\n")
	for i, s := range x.Steps {
		mark := " "
		if s.Impossible {
			mark = "✗"
		} else if x.NoReturn != nil && *x.NoReturn == i {
			mark = "●"
		}
		text := s.Text
		if s.Note != "" {
			text += " (" + s.Note + ")"
		}
		line(&b, width, "%s %-10s  %7s  %s  %s", mark, s.alone(), s.Futures.percent(), seconds(s.AtNS), text)
	}
	if len(x.Steps) < mostSteps || !x.rare() { // at most 20 lines
		b.WriteString("\n")
	}
	for _, sentence := range x.sentences() {
		line(&b, width, "%s", sentence)
	}
	_, err := io.WriteString(w, b.String())
	return err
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
		return "holds"
	case Later:
		return "fails later"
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

// sentences are what the other runs have shown.
func (x *Explanation) sentences() (out []string) {
	if x.rare() {
		out = append(out, fmt.Sprintf("0%%: none of %d reruns reseeded there fails; the bug needs a rare event later on", futures))
	}
	if x.NoReturn != nil {
		out = append(out, fmt.Sprintf("● too late: of %d futures drawn from here on, all end alike", futures))
	}
	if n := x.Nearest; n != nil {
		out = append(out, fmt.Sprintf("It would have held, had %s (%s)", n.Text, seconds(n.AtNS)))
	}
	return out
}

// line writes one, cut to the width; 0: of any length.
func line(b *strings.Builder, width int, format string, args ...any) {
	text := escape.Line(fmt.Sprintf(format, args...))
	if width > 0 && utf8.RuneCountInString(text) > width {
		text = strings.TrimRight(string([]rune(text)[:width-1]), " ") + "…"
	}
	b.WriteString(text + "\n")
}

// seconds prints a time to the millisecond.
func seconds(ns int64) string { return fmt.Sprintf("%d.%03ds", ns/1e9, ns/1e6%1000) }
