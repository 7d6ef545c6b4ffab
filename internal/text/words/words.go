package words

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"distsim/sim"
)

// A Word is a run of letters and digits, which single dots, hyphens, underscores and # may join: c1.3, order-17.
type Word struct {
	Text  string
	Label string // the word before it, in lower case: "token" in `"Token":7`
	At    int
}

const joiners = ".-_#"

// LongestText is how much of a text is read.
const LongestText = 1024

// LongestWord is that of a SHA-256 in hexadecimal. Longer ones are data.
const LongestWord = 64

func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// Of lists those of a text.
func Of(text string) (words []Word) {
	text = text[:min(len(text), LongestText)] + " "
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
			words = append(words, Word{text[start:i], label, start})
			start, label = -1, strings.ToLower(text[start:i])
		}
	}
	return words
}

// Identifier reports whether a word has a digit, and is no status of HTTP.
func (w Word) Identifier() bool { return strings.ContainsAny(w.Text, "0123456789") && w.Text != "200" }

// Small reports whether a word is a number that is as likely to be a count as to name something.
func (w Word) Small() bool { return len(w.Text) < 4 && strings.Trim(w.Text, "0123456789") == "" }

// IsName reports whether a word is an identifier, and more than a small number.
func (w Word) IsName() bool { return w.Identifier() && !w.Small() }

// Has reports whether a word is an identifier, or has it as a part: pay-c1.3 has c1.3, and c1.30 does not.
func (w Word) Has(id Word) bool {
	if w.Text == id.Text || id.Small() || !strings.Contains(w.Text, id.Text) {
		return w.Text == id.Text
	}
	before, after, _ := strings.Cut(w.Text, id.Text)
	begins := before == "" || strings.ContainsAny(before[len(before)-1:], "-_")
	suffix := strings.HasPrefix(after, ".") && !unicode.IsDigit(rune(after[1]))
	ends := after == "" || after[0] == '-' || after[0] == '_' || suffix
	return begins && ends
}

// Contain reports whether one of some words has an identifier.
func Contain(words []Word, id Word) bool {
	return slices.ContainsFunc(words, func(w Word) bool { return w.Has(id) })
}

// Shared counts the identifiers of one text that another has. A small number must have the same label.
func Shared(a, b []Word) (n int) {
	for _, id := range a {
		same := func(w Word) bool { return w.Has(id) && (!id.Small() || w.Label == id.Label) }
		if id.Identifier() && slices.ContainsFunc(b, same) {
			n++
		}
	}
	return n
}

// padding reports whether a word is one letter many times.
func padding(text string) bool { return len(text) > 3 && strings.Trim(text, text[:1]) == "" }

// Shape has # in place of each identifier, or list of them.
func Shape(text string, words []Word) string {
	var shape strings.Builder
	done := 0
	for _, w := range words {
		if !w.Identifier() && len(w.Text) <= LongestWord && !padding(w.Text) {
			continue
		}
		if between := text[done:w.At]; done == 0 || strings.Trim(between, `", `) != "" {
			shape.WriteString(between + "#")
		}
		done = w.At + len(w.Text)
	}
	return shape.String() + text[done:min(len(text), LongestText)]
}

// NamesIn are the words of a text that are in quotes or have a digit, except for nodes and durations.
func NamesIn(text string) []Word {
	return slices.DeleteFunc(Of(text), func(w Word) bool {
		if strings.HasSuffix(text[:w.At], `"`) {
			return strings.HasPrefix(text[w.At+len(w.Text):], `":`) // a key of JSON
		}
		_, notNode := sim.ParseNodeID(w.Text)
		_, notDuration := time.ParseDuration(w.Text)
		return !w.Identifier() || notNode == nil || notDuration == nil
	})
}

// Join leaves out the empty parts.
func Join(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), separator)
}

// Split cuts a text at each "; " outside of quotes. Only a quote that begins a word counts: within one, as in JSON
// without blanks, a cut may have taken its partner.
func Split(text string) (parts []string) {
	start := 0
	for i := 0; i < len(text); i++ {
		isQuote := text[i] == '"' || text[i] == '\''
		beginsWord := i == 0 || strings.IndexByte(" (=", text[i-1]) >= 0
		switch {
		case isQuote && beginsWord:
			i = closingQuote(text, i)
		case strings.HasPrefix(text[i:], "; "):
			parts, start = append(parts, text[start:i]), i+len("; ")
		}
	}
	return append(parts, text[start:])
}

// closingQuote is the place of the partner of a quote, or the length of the text. A doubled quote stands for itself.
func closingQuote(text string, opening int) int {
	for i := opening + 1; i < len(text); i++ {
		if text[i] != text[opening] {
			continue
		}
		if i+1 == len(text) || text[i+1] != text[opening] {
			return i
		}
		i++
	}
	return len(text)
}

// Call splits the text of an operation into its kind and its first argument, without quotes: put(k1,"a") gives put and k1.
func Call(text string) (kind, first string) {
	kind, first, _ = strings.Cut(text, "(")
	if end := strings.IndexAny(first, ",)"); end >= 0 {
		first = first[:end]
	}
	return kind, strings.Trim(first, `"`)
}
