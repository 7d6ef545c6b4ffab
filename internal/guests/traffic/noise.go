package traffic

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/lazyregexp"

	"distsim/internal/guests"
)

// A third of all bytes are printable, so compressed and encrypted data have printable runs by chance.

const quotedRun = `(?:"(?:[^"]|"")+"|'[^']+')`

var (
	oneRun = lazyregexp.New(quotedRun)

	// listOfRuns is what binaryText makes of long data. It may be cut.
	listOfRuns = lazyregexp.New(`\(?` + quotedRun + `(?: ` + quotedRun + `)*(?:(?: .{0,16}?)?…+)?\)?`)

	// meaningful matches about one run in 200 KB of random data: a word, a number, a value of guest.Unique or a long text.
	meaningful = lazyregexp.New(`[A-Za-z][a-z]{5}|\d{5}|c\d+[.#]\d+|.{18}`)
)

// withoutNoise removes such runs from the texts of a segment. If nothing is left of its title, reports show its length.
func withoutNoise(p guests.Payload, data []byte) guests.Payload {
	if utf8.Valid(data) {
		return p
	}
	if len(data) <= shortBinary {
		if p.Protocol == "" && !oneRun.MatchString(textWithoutNoise(p.Title, data, true)) && p.Title == Plain(data) {
			p.Title = fmt.Sprintf("%#x", data)
		}
		return p
	}
	p.Title, p.Parts = textWithoutNoise(p.Title, data, p.Protocol == ""), slices.Clone(p.Parts)
	for i := range p.Parts {
		p.Parts[i].Text = textWithoutNoise(p.Parts[i].Text, data, false)
	}
	return p
}

// Undecoded is the title in reports of bytes that no Conn has seen, such as those of a datagram.
func Undecoded(data []byte) string {
	return withoutNoise(guests.Payload{Title: Plain(data)}, data).Title
}

// textWithoutNoise keeps only the meaningful runs of each list in which at least half are there by chance.
// In a decoded message, a single run outside parentheses is a string.
func textWithoutNoise(text string, data []byte, undecoded bool) string {
	return listOfRuns.ReplaceAllStringFunc(text, func(list string) string {
		runs, enclosed := oneRun.FindAllString(list, -1), list[0] == '('
		var kept []string
		byChance := 0
		for _, run := range runs {
			if meaningful.MatchString(run) {
				kept = append(kept, run)
			} else if amidRandomBytes(run, data) {
				byChance++
			}
		}
		switch {
		case 2*byChance < len(runs), len(runs) == 1 && !enclosed && !undecoded:
			return list
		case undecoded:
			return strings.Join(kept, " ")
		}
		return join("(binary", " ", strings.Join(kept, " ")) + ")"
	})
}

// isDelimited reports whether the data marks a text as a string: by its length, by quotes or by a line end.
func isDelimited(text, quote string, data []byte) bool {
	forms := []string{quote + text + quote, text + "\r\n"}
	if !strings.ContainsAny(text, "!$%&*;<>?\\^`|~") { // one byte alone is weak evidence
		forms = append(forms, string(rune(len(text)))+text)
	}
	return slices.ContainsFunc(forms, func(form string) bool { return bytes.Contains(data, []byte(form)) })
}

// amidRandomBytes reports whether the data around a quoted run has many high bits, as text and small numbers have not.
func amidRandomBytes(run string, data []byte) bool {
	const near, many = 40, 9
	text := strings.ReplaceAll(run[1:len(run)-1], "␣", " ")
	if run[0] == '"' {
		text = strings.ReplaceAll(text, `""`, `"`)
	}
	before, after, found := bytes.Cut(data, []byte(text))
	if !found || !printableRun.MatchString(text) || isDelimited(text, run[:1], data) {
		return false
	}
	high := func(b []byte) int { return len(b) - len(bytes.ToValidUTF8(b, nil)) - bytes.Count(b, []byte{0xff}) }
	return high(before[max(0, len(before)-near):])+high(after[:min(len(after), near)]) >= many
}
