// Package escape makes untrusted text safe for a terminal. File names, keys, values and whatever the code
// under test prints may contain characters that move the cursor, change colors or reverse the text.
//
// Such characters are spelled out as in a Go string: \x1b, \n, \u202e. All that JSON allows unescaped
// are spelled \uXXXX, so an escaped JSON document has the same value as the original.
package escape

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Text spells out control characters and invalid UTF-8, but keeps line breaks and tabs.
func Text(s string) string {
	var b strings.Builder
	copied := 0
	for i := 0; i < len(s); {
		if c := s[i]; c >= ' ' && c <= '~' || c == '\n' || c == '\t' {
			i++
			continue
		}
		spelled, size := spell(s[i:])
		if spelled != "" {
			b.WriteString(s[copied:i])
			b.WriteString(spelled)
			copied = i + size
		}
		i += size
	}
	if copied == 0 {
		return s
	}
	return b.String() + s[copied:]
}

// spell returns the escape for the first character of s, or "" if it needs none, and its size in s.
func spell(s string) (string, int) {
	switch r, size := utf8.DecodeRuneInString(s); {
	case r < ' ', r == utf8.RuneError && size == 1:
		return fmt.Sprintf(`\x%02x`, s[0]), size
	case unicode.In(r, unicode.Cc, unicode.Bidi_Control, unicode.Zl, unicode.Zp):
		return fmt.Sprintf(`\u%04x`, r), size
	default:
		return "", size
	}
}

// Line is Text for something that is printed within a line: it also spells out line breaks and
// tabs, and shortens a very long text.
func Line(s string) string { return Command(shorten(s)) }

// Command is Line for a text that people paste, which must stay whole.
func Command(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(Text(s), "\n", `\n`), "\t", `\t`)
}

// Short is Line for a name or value that an error repeats: it keeps the first 40 characters.
func Short(s string) string {
	if head := fmt.Sprintf("%.40s", s); len(head) < len(s) {
		s = head + "…"
	}
	return Line(s)
}

// List returns a Line for each of the first ten items, and one that counts the others.
func List[T any](items []T) []string {
	const shown = 10
	var lines []string
	for i, item := range items {
		if i == shown && len(items) > shown+1 {
			return append(lines, fmt.Sprintf("%d more (%d in all)", len(items)-shown, len(items)))
		}
		lines = append(lines, Line(fmt.Sprint(item)))
	}
	return lines
}

// quoted matches a Go string literal.
var quoted = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

const (
	maxLine   = 2000 // bytes
	maxQuoted = 200  // bytes
)

// Message is Text for an error message. It shortens very long lines, starting with the quoted texts in them.
func Message(s string) string {
	lines := strings.Split(s, "\n")
	for i, line := range lines {
		if len(line) > maxLine {
			lines[i] = shorten(quoted.ReplaceAllStringFunc(line, shortenQuoted))
		}
	}
	return Text(strings.Join(lines, "\n"))
}

func shortenQuoted(q string) string {
	if len(q) <= maxQuoted {
		return q
	}
	return fmt.Sprintf(`%.41s…"`, q)
}

// shorten replaces the middle of a very long text. A message says where at its start and what to do at its end.
func shorten(s string) string {
	if len(s) <= maxLine {
		return s
	}
	const kept = maxLine / 8
	return strings.ToValidUTF8(s[:kept], "") + "…" + strings.ToValidUTF8(s[len(s)-kept:], "")
}
