package story

import (
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/describe/wallclock"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// minTextWidth is the narrowest column that a step is wrapped to.
const minTextWidth = 20

// WriteText tells the story in lines of at most width characters; 0: of any length.
//
//	c1 reads an old value of k1
//	  1   0.500s  The network splits in two (n1 n2 c1 c2 | n3 n4 n5 c3 c4, for 2s)
//	  …
//	✗ 5   1.338s  c1 get(k1) = "c1#19" (via n1, after c3 got ok)
func (s *Story) WriteText(w io.Writer, width int) error {
	var b strings.Builder
	fmt.Fprintln(&b, wrapped(s.Headline, width))
	for _, line := range WaitLines(s.Waits) {
		b.WriteString(wrapped(line, width) + "\n")
	}
	if len(s.Waits) > 0 {
		b.WriteString("Events:\n")
	}
	clock := phrase.Clock(s.Steps, func(s Step) int64 { return s.AtNS })
	for i, step := range s.Steps {
		mark := " "
		if step.Impossible {
			mark = "✗"
		} else if step.Fault {
			mark = "!"
		}
		text := step.Text
		if step.Note != "" {
			text += " (" + step.Note + ")"
		}
		head := fmt.Sprintf("%s %*d %8s  ", mark, len(fmt.Sprint(len(s.Steps))), i+1, clock(step.AtNS))
		margin := utf8.RuneCountInString(head)
		if room := width - margin; room >= minTextWidth {
			text = strings.Join(wrapStep(text, step.Clocks, room), "\n"+strings.Repeat(" ", margin))
		} else {
			text = wallclock.After(text, step.Clocks)
		}
		b.WriteString(head + text + "\n")
	}
	if len(s.Cycle) > 0 {
		for _, line := range append(s.Cycle.Lines(), s.Meaning) {
			b.WriteString(wrapped(line, width) + "\n")
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// wrapped breaks a line that is longer than width, and indents the rest.
func wrapped(line string, width int) string {
	margin := "  "
	if strings.HasPrefix(line, margin) { // an edge of a cycle, or a wait
		margin = "      "
	}
	if width-len(margin) < minTextWidth || utf8.RuneCountInString(line) <= width {
		return line
	}
	return strings.Join(phrase.Wrap(line, width-len(margin)), "\n"+margin)
}

// plain makes a text fit for a line, and cuts a long one.
func plain(text string) string { return fit(printable(text), longestPlain) }

const longestPlain = 90

// longDuration is a duration to the nanosecond.
var longDuration = lazyregexp.New(`\b(\d+\.\d\d)\d+(ms|s)\b`)

// short rounds the durations in a call down to two digits after the point.
func short(call string) string { return longDuration.ReplaceAllString(call, "$1$2") }

// printable has a space for what cannot be printed, for line breaks, and for marks that turn
// the direction of writing. Of a huge text the beginning is enough.
func printable(text string) string {
	const most = 4096
	if len(text) > most {
		text = strings.ToValidUTF8(text[:most], "") + "…"
	}
	return phrase.Printable(text)
}

// fit cuts a text at a word so that it has at most so many characters.
func fit(text string, most int) string {
	if utf8.RuneCountInString(text) <= most {
		return text
	}
	cut := string([]rune(text)[:most-1])
	if i := strings.LastIndexByte(cut, ' '); i > most/2 {
		cut = cut[:i]
	}
	return strings.TrimRight(cut, " ,;:(") + "…"
}

// capital begins a sentence, unless it begins with a machine's name.
func capital(text string) string {
	first, _, _ := strings.Cut(text, " ")
	_, notANode := sim.ParseNodeID(strings.TrimSuffix(first, ":"))
	if text == "" || notANode == nil || strings.ContainsAny(first, "0123456789") {
		return text
	}
	r, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(r)) + text[size:]
}

// join2 puts two remarks into one, if there are two.
func join2(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + ", " + b
}

// wrapStep breaks the text of a step into lines. Its clocks begin a line if they do not fit into the last one.
func wrapStep(text, clocks string, room int) []string {
	lines := phrase.Wrap(text, room)
	if clocks == "" || len(lines) == 0 {
		return lines
	}
	last := wallclock.After(lines[len(lines)-1], clocks)
	if utf8.RuneCountInString(last) <= room {
		return append(lines[:len(lines)-1], last)
	}
	return append(lines, phrase.Wrap(strings.TrimSpace(wallclock.After("", clocks)), room)...)
}
