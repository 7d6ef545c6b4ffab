package step

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"distsim/internal/text/phrase"
	"distsim/sim"
)

// plain makes a text from the code under test or from a plan fit for one line.
func plain(text string) string { return strings.Join(strings.Fields(phrase.Printable(text)), " ") }

// say prints a text, wrapped. Lines after the first begin below the text, which stands behind head.
func (s *Session) say(head, format string, args ...any) {
	text := plain(s.now.clocks.In(fmt.Sprintf(format, args...)))
	margin := utf8.RuneCountInString(head)
	for i, line := range phrase.Wrap(text, max(s.o.Width-margin, 20)) {
		if i > 0 {
			head = strings.Repeat(" ", margin)
		}
		line = strings.TrimRight(head+line, " ")
		if s.o.Colour && strings.Contains(line, "✗") {
			line = "\x1b[31m" + line + "\x1b[0m"
		}
		fmt.Fprintln(s.out, line)
	}
}

// head is how the line of a record begins: when, and its number.
func (s *Session) head(mark string, r *sim.Record) string {
	digits := len(fmt.Sprint(len(s.now.records)))
	return fmt.Sprintf("%-1s%8s  %-*s  ", mark, phrase.Seconds(r.At), digits+1, fmt.Sprintf("#%d", r.Seq))
}
