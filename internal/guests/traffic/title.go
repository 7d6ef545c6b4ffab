package traffic

import (
	"bytes"
	"slices"
	"strings"
	"unicode"

	"distsim/internal/guests"
)

// Lengths in bytes.
const (
	maxTitle = 300
	maxValue = 120 // an argument, a column or a header

	shortBinary = 32 // binary data up to this length is shown whole
)

// A title collects what one segment carries.
type title struct {
	text     string
	works    bool // some of the text is more than housekeeping
	protocol string
	chores   []string // the names of housekeeping messages, which are shown if there is no text

	*ledger
	parts   []part
	session *guests.Session
}

func (t *title) say(message string) {
	t.aside(message)
	t.works = t.works || message != ""
}

// aside adds housekeeping that has a text of its own.
func (t *title) aside(message string) { t.text = join(t.text, "; ", message) }

func (t *title) chore(protocol, name string) {
	if len(t.chores) < maxTitle && !slices.Contains(t.chores, name) {
		t.protocol, t.chores = protocol, append(t.chores, name)
	}
}

func (t *title) String() string {
	switch {
	case t.works:
		return finish(t.text)
	case t.text != "":
		return "[" + printable(t.text) + "]"
	case len(t.chores) > 0:
		return "[" + printable(t.protocol+" "+strings.Join(t.chores, ", ")) + "]"
	}
	return "[part of a message]"
}

// finish makes a text printable and short, and keeps it from looking like housekeeping.
func finish(text string) string {
	text = printable(text)
	if strings.HasPrefix(text, "[") {
		return "'" + text + "'"
	}
	return text
}

func printable(text string) string {
	return cut(strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text), maxTitle)
}

// join adds an item to a list, unless that is already too long for a title.
func join(list, separator, item string) string {
	switch {
	case item == "" || len(list) > maxTitle:
		return list
	case list == "":
		return item
	}
	return list + separator + item
}

// cut shortens a text to n bytes and an ellipsis. It does not split a short word: c1.30 must not become c1.3.
func cut(text string, n int) string {
	const longestWord = 40
	if len(text) <= n {
		return text
	}
	if i := strings.LastIndexAny(text[:n+1], ` ,;=&/"'()[]{}`); i > 0 && n-i <= longestWord {
		n = i
	}
	return strings.ToValidUTF8(text[:n], "") + "…"
}

// oneLine replaces each run of white space with a blank.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// line returns the first line of b, and its length with the line end, or incomplete.
func line(b []byte) (string, int) {
	n := bytes.IndexByte(b, '\n') + 1
	return strings.TrimRight(string(b[:n]), "\r\n"), n
}

// withDetails adds headers or parameters in brackets. They can claim up to half of a title.
func withDetails(text, details string) string {
	if details == "" {
		return text
	}
	return cut(text, max(maxTitle/2, maxTitle-len(details)-len("… []"))) + " [" + details + "]"
}
