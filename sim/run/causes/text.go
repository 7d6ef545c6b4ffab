package causes

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"distsim/sim/input/escape"
	"distsim/sim/transcript/phrase"
)

// WriteText tells the explanation in at most ten steps and a legend, in lines of at most width characters.
func (x *Explanation) WriteText(w io.Writer, width int) error {
	var b strings.Builder
	fmt.Fprintln(&b, x.Headline)
	if x.Promise != "" {
		line(&b, width, "property  %s (%s)", x.Promise, x.Property)
	}
	if last := x.last(); x.Detail != x.Headline && (last == nil || last.Text != x.Detail) {
		line(&b, width, "violation %s", x.Detail)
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
	b.WriteString("  needed  fail rate    time  event\n")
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
		line(&b, width, "%s %-6s  %9s %7s  %s", mark, s.alone(), s.Futures.percent(), phrase.Seconds(s.AtNS), text)
	}
	b.WriteString("\n")
	for _, sentence := range append(x.legend(), x.sentences()...) {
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
		return "yes"
	case Irrelevant:
		return "no"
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
		out = append(out, fmt.Sprintf("0%%: none of %d reruns reseeded there fails; the bug needs a rare event later on", futures))
	}
	if x.NoReturn != nil {
		out = append(out, fmt.Sprintf("● point of no return: all %d reruns reseeded from here fail", futures))
	}
	if n := x.Nearest; n != nil {
		out = append(out, fmt.Sprintf("The run also passes if %s (%s)", n.Text, phrase.Seconds(n.AtNS)))
	}
	return out
}

// line writes one, cut to the width; 0: of any length.
func line(b *strings.Builder, width int, format string, args ...any) {
	b.WriteString(phrase.Cut(escape.Line(fmt.Sprintf(format, args...)), width) + "\n")
}
