package activity

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A word is a run of letters and digits, which single dots, hyphens, underscores and # may join: c1.3, order-17.
type word struct {
	text  string
	label string // the word before it, in lower case: "token" in `"Token":7`
	at    int
}

const joiners = ".-_#"

// longestText is how much of a text is read.
const longestText = 1024

// longestWord is that of a SHA-256 in hexadecimal. Longer ones are data.
const longestWord = 64

func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

func wordsOf(text string) (words []word) {
	text = text[:min(len(text), longestText)] + " "
	start, label := -1, ""
	for i, r := range text {
		next, _ := utf8.DecodeRuneInString(text[i+1:])
		switch {
		case inWord(r) && start < 0:
			start = i
		case inWord(r), start < 0, strings.ContainsRune(joiners, r) && inWord(next):
		case start > 0 && text[start-1] == '$': // a placeholder of SQL
			start = -1
		default:
			words = append(words, word{text[start:i], label, start})
			start, label = -1, strings.ToLower(text[start:i])
		}
	}
	return words
}

// identifier reports whether a word has a digit, and is no status of HTTP.
func (w word) identifier() bool { return strings.ContainsAny(w.text, "0123456789") && w.text != "200" }

// small reports whether a word is a number that is as likely to be a count as to name something.
func (w word) small() bool { return len(w.text) < 4 && strings.Trim(w.text, "0123456789") == "" }

// has reports whether a word is an identifier, or has it as a part: pay-c1.3 has c1.3, and c1.30 does not.
func (w word) has(id word) bool {
	if w.text == id.text || id.small() || !strings.Contains(w.text, id.text) {
		return w.text == id.text
	}
	before, after, _ := strings.Cut(w.text, id.text)
	ends := after == "" || after[0] == '-' || after[0] == '_' || after[0] == '.' && !unicode.IsDigit(rune(after[1]))
	return ends && (before == "" || strings.ContainsAny(before[len(before)-1:], "-_"))
}

// shared counts the identifiers of one text that another has. A small number must have the same label.
func shared(a, b []word) (n int) {
	for _, id := range a {
		if id.identifier() && slices.ContainsFunc(b, func(w word) bool { return w.has(id) && (!id.small() || w.label == id.label) }) {
			n++
		}
	}
	return n
}

// padding reports whether a word is one letter many times.
func padding(text string) bool { return len(text) > 3 && strings.Trim(text, text[:1]) == "" }

// shapeOf has # in place of each identifier, or list of them.
func shapeOf(text string, words []word) string {
	var shape strings.Builder
	done := 0
	for _, w := range words {
		if !w.identifier() && len(w.text) <= longestWord && !padding(w.text) {
			continue
		}
		if between := text[done:w.at]; done == 0 || strings.Trim(between, `", `) != "" {
			shape.WriteString(between + "#")
		}
		done = w.at + len(w.text)
	}
	return shape.String() + text[done:min(len(text), longestText)]
}
