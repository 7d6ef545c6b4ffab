package traffic

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Lengths in bytes.
const (
	maxTitle = 300
	maxValue = 120 // an argument, a column or a header
)

// A title collects what one segment carries.
type title struct {
	text     string
	protocol string
	chores   []string // housekeeping, which is shown if there is no text
}

func (t *title) say(message string) { t.text = join(t.text, "; ", message) }

func (t *title) chore(protocol, name string) {
	if !slices.Contains(t.chores, name) {
		t.protocol, t.chores = protocol, append(t.chores, name)
	}
}

func (t *title) String() string {
	switch {
	case t.text != "":
		return finish(t.text)
	case len(t.chores) > 0:
		return "[" + t.protocol + " " + strings.Join(t.chores, ", ") + "]"
	}
	return "[part of a message]"
}

// finish makes a text printable and short, and keeps it from looking like housekeeping.
func finish(text string) string {
	text = cut(strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, text), maxTitle)
	if strings.HasPrefix(text, "[") {
		return "'" + text + "'"
	}
	return text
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

func unprintable(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) }

// isText allows for the last character of a long text to be cut off.
func isText(b []byte) bool {
	i := bytes.IndexFunc(b, func(r rune) bool { return unprintable(r) && r != '\n' && r != '\r' && r != '\t' })
	return i < 0 || i > maxTitle && !utf8.FullRune(b[i:])
}

// Plain is the title of bytes of no known protocol: their lines if they are text, or else their printable runs.
// It is "" if there are none.
func Plain(data []byte) string {
	if !isText(data) {
		return finish(runs(data))
	}
	text := ""
	for l := range bytes.Lines(data) {
		text = join(text, "; ", string(bytes.TrimSpace(l)))
	}
	return finish(text)
}

// runs quotes the runs of printable ASCII that are too long to be common in binary data.
func runs(b []byte) (text string) {
	const shortest = 4
	for run := range bytes.FieldsFuncSeq(b, func(r rune) bool { return r < ' ' || r > '~' }) {
		if len(run) >= shortest {
			text = join(text, " ", `"`+cut(string(run), maxTitle)+`"`)
		}
	}
	return text
}

// content shows a body or a value on one line, of about n bytes at most.
func content(b []byte, n int) string {
	if isText(b) {
		return cut(oneLine(string(b)), n)
	}
	if text := runs(b); text != "" {
		return cut(text, n)
	}
	return "(binary)"
}

// quoted shows a value in quotes. Those within it are not escaped, so that JSON stays readable.
func quoted(b []byte) string {
	const short = 16
	switch {
	case isText(b):
		return `"` + content(b, maxValue) + `"`
	case len(b) <= short && runs(b) == "":
		return strconv.QuoteToASCII(string(b))
	}
	return content(b, maxValue)
}

// word is quoted, but leaves out the quotes where a list is clear without them.
func word(b []byte) string {
	if len(b) == 0 || b[0] == '[' || bytes.ContainsFunc(b, func(r rune) bool { return r == ' ' || unprintable(r) }) {
		return quoted(b)
	}
	return cut(string(b), maxValue)
}

// withDetails adds headers or parameters in brackets. They can claim up to half of a title.
func withDetails(text, details string) string {
	if details == "" {
		return text
	}
	return cut(text, max(maxTitle/2, maxTitle-len(details)-len("… []"))) + " [" + details + "]"
}
