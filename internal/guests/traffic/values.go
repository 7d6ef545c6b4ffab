package traffic

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
)

// Short values are shown exactly, so that two of them never read the same. Long ones are cut anyway, and lose their
// white space and binary parts first.

func unprintable(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) }

// isText allows for the last character of a long text to be cut off.
func isText(b []byte) bool {
	i := bytes.IndexFunc(b, func(r rune) bool { return unprintable(r) && r != '\n' && r != '\r' && r != '\t' })
	return i < 0 || i > maxTitle && !utf8.FullRune(b[i:])
}

// Symbols stand for white space. Unlike \n, they do not merge with the word that follows.
var (
	symbols = strings.NewReplacer("\n", "⏎", "\r", "␍", "\t", "⇥", "⏎", `\u23ce`, "␍", `\u240d`, "⇥", `\u21e5`, "␣", `\u2423`)
	blanks  = lazyregexp.New(`  +`)
)

// exact puts a text on one line, of about n bytes at most.
func exact(text string, n int) string {
	if len(text) > n {
		return strings.TrimSuffix(cut(oneLine(text), n), "…") + "…"
	}
	return blanks.ReplaceAllStringFunc(symbols.Replace(text), func(run string) string { return strings.Repeat("␣", len(run)) })
}

// Plain is the title of bytes of no known protocol: their lines if they are text, or else as much as binary shows.
func Plain(data []byte) string {
	if !isText(data) {
		return finish(binaryText(data))
	}
	text := ""
	for l := range bytes.Lines(data) {
		text = join(text, "; ", content(l, maxTitle))
	}
	return finish(text)
}

// printableRun is too long to be common in binary data.
var printableRun = lazyregexp.New(`[ -~]{4,}`)

// binaryText shows short data as hexadecimal numbers and quoted runs of text, and of long data only the runs.
func binaryText(b []byte) (text string) {
	whole := len(b) <= shortBinary
	for len(b) > 0 && len(text) <= maxTitle {
		run := printableRun.FindIndex(b)
		if run == nil {
			run = []int{len(b), len(b)}
		}
		if whole && run[0] > 0 {
			text = join(text, " ", fmt.Sprintf("%#x", b[:run[0]]))
		}
		if run[0] < run[1] {
			text = join(text, " ", inQuotes(exact(string(b[run[0]:run[1]]), maxTitle)))
		}
		b = b[run[1]:]
	}
	return text
}

// content shows a body or a line, of about n bytes at most. A final line end does not count.
func content(b []byte, n int) string {
	if !isText(b) {
		return "(" + cmp.Or(cut(binaryText(b), n), "binary") + ")"
	}
	b = bytes.TrimSuffix(bytes.TrimSuffix(b, []byte("\n")), []byte("\r"))
	var compact bytes.Buffer
	if oneLine(string(b)) != string(b) && json.Compact(&compact, b) == nil {
		b = compact.Bytes()
	}
	text := exact(string(b), n)
	if strings.Contains(text, "; ") && len(b) <= n || text != strings.TrimSpace(text) {
		return inQuotes(text)
	}
	return text
}

// inQuotes prefers quotes that the text lacks, so that JSON stays readable. If it has both kinds, they are doubled as in SQL.
func inQuotes(text string) string {
	if strings.Contains(text, `"`) && !strings.Contains(text, "'") {
		return "'" + text + "'"
	}
	return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
}

// quoted shows a value in quotes, or a binary one in parentheses.
func quoted(b []byte) string {
	if isText(b) {
		return inQuotes(exact(string(b), maxValue))
	}
	return content(b, maxValue)
}

// word is quoted, but leaves out the quotes where a list is clear without them.
func word(b []byte) string {
	unclear := len(b) == 0 || string(b) == "NULL" || strings.IndexByte(`["'(`, b[0]) >= 0 || strings.IndexByte(";,)", b[len(b)-1]) >= 0
	if unclear || bytes.ContainsFunc(b, func(r rune) bool { return r == ' ' || unprintable(r) }) {
		return quoted(b)
	}
	return exact(string(b), maxValue)
}
