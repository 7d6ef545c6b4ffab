package words

import (
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
)

// hashWord is a hash, which its ends tell from others.
var hashWord = lazyregexp.New(`\b([0-9a-f]{6})[0-9a-f]{22,}([0-9a-f]{4})\b`)

// tableWord ends with the table of an SQL statement, without which the statement says nothing.
var tableWord = lazyregexp.New(`(?i)\b(?:INSERT INTO|DELETE FROM|UPDATE) "?[\w.]{1,30}\b"?`)

// Quote puts a text on one line of about so many characters, without binary data. What it leaves out is in the middle,
// because errors end with their cause and statements with their arguments, and is none of the first few words to keep.
func Quote(text string, most int, keep ...string) string {
	text = withoutBinary(ByLength(text[:min(len(text), 4*LongestText)]))
	for _, w := range slices.Backward(Of(text)) {
		if len(w.Text) > LongestWord { // padding, or a blob, must not hide what follows
			text = text[:w.At] + phrase.Cut(w.Text, LongestWord/4) + text[w.At+len(w.Text):]
		}
	}
	text = strings.Join(strings.Fields(phrase.Printable(strings.ReplaceAll(text, "……", "…"))), " ")
	if utf8.RuneCountInString(text) > most {
		text = hashWord.ReplaceAllString(text, "$1…$2")
	}
	if utf8.RuneCountInString(text) <= most {
		return Balanced(text)
	}
	head, tail := wordEnd(text, most*3/5), wordStart(text, len(text)-most*2/5)
	if table := tableWord.FindStringIndex(text[:tail]); table != nil && table[0] < head {
		head = max(head, table[1])
	}
	kept := passages(text, head, tail, keep)
	if len(kept) > 0 {
		head, tail = wordEnd(text, most*2/5), wordStart(text, len(text)-most/5)
		kept = passages(text, head, tail, keep)
	}
	out := strings.TrimRight(text[:head], " (")
	head = len(out)
	for _, p := range append(kept, [2]int{tail, len(text)}) {
		if p[0] > head+len(" … ") {
			out += " … " + strings.TrimSpace(text[p[0]:p[1]])
		} else {
			out += text[min(head, p[1]):p[1]]
		}
		head = max(head, p[1])
	}
	return Balanced(out)
}

// Balanced restores a quotation mark that a cut has taken. Without it the rest of a sentence would seem quoted, and its
// nodes would not get their names.
func Balanced(text string) string {
	open := func(s string) bool { return (strings.Count(s, `"`)-strings.Count(s, `\"`))%2 == 1 }
	last := strings.LastIndex(text, "…")
	if last < 0 || !open(text) {
		return text
	}
	for i, r := range text {
		if end := i + len("…"); r == '…' && open(text[:end]) {
			return text[:end] + `"` + text[end:]
		}
	}
	return text[:last] + `"` + text[last:]
}

// QuoteParts is Quote for a packet. If that has a few commands or replies, each keeps its beginning.
func QuoteParts(text string, most int, keep ...string) string {
	const mostParts, shortestPart = 5, 36
	whole, parts := Quote(text, most, keep...), Split(text)
	if len(parts) == 1 || len(parts) > mostParts || !strings.Contains(whole, " … ") {
		return whole
	}
	spare, long := most, 0
	for _, part := range parts {
		if len(part) <= shortestPart {
			spare -= len(part)
		} else {
			long++
		}
	}
	for i, part := range parts {
		parts[i] = Quote(part, max(spare/max(long, 1), shortestPart), keep...)
	}
	return strings.Join(parts, "; ")
}

// passages are the places between head and tail that have a word to keep which the text has nowhere else, with the word before it.
func passages(text string, head, tail int, keep []string) (places [][2]int) {
	const mostPassages, context = 2, 12
	words := Of(text)
	for _, k := range keep {
		has := func(w Word) bool { return w.Has(Word{Text: k}) }
		outside := slices.ContainsFunc(words, func(w Word) bool { return has(w) && (w.At+len(w.Text) <= head || w.At >= tail) })
		if i := slices.IndexFunc(words, has); i >= 0 && !outside && len(places) < mostPassages {
			w := words[i]
			places = append(places, [2]int{min(wordStart(text, w.At-context), w.At), withValue(text, closed(text, w.At+len(w.Text)))})
		}
	}
	slices.SortFunc(places, func(a, b [2]int) int { return a[0] - b[0] })
	return places
}

// shortValue matches the value of a key in a printed map.
var shortValue = lazyregexp.New(`^:"?\w{1,16}\b"?`)

// withValue is the place after a short value that begins at i, or else i.
func withValue(text string, i int) int { return i + len(shortValue.FindString(text[i:])) }

// closed is the place after the quotes and brackets that begin at i.
func closed(text string, i int) int { return len(text) - len(strings.TrimLeft(text[i:], `"')]}`)) }

const breaks = " ,;=&/\"'()[]{}"

// wordEnd is a place at or before i that splits no short word: c1.30 must not become c1.3.
func wordEnd(text string, i int) int {
	if j := strings.LastIndexAny(text[:i+1], breaks); j > 0 && i-j < LongestWord/2 {
		return j
	}
	for i > 0 && !utf8.RuneStart(text[i]) {
		i--
	}
	return i
}

// wordStart is a place at or after i that splits no short word.
func wordStart(text string, i int) int {
	i = max(i, 1)
	if j := strings.IndexAny(text[i-1:], breaks); j >= 0 && j < LongestWord/2 && i+j < len(text) {
		return i + j
	}
	for i < len(text) && !utf8.RuneStart(text[i]) {
		i++
	}
	return i
}

// Differences are the first word in which each of two texts differs from the other.
func Differences(a, b string) (words []string) {
	x, y := Of(a), Of(b)
	for len(x) > 0 && len(y) > 0 && x[0].Text == y[0].Text {
		x, y = x[1:], y[1:]
	}
	for _, w := range slices.Concat(x[:min(len(x), 1)], y[:min(len(y), 1)]) {
		words = append(words, w.Text)
	}
	return words
}

// Names are the words of a text that are in quotes or have a digit, except for nodes and durations.
func Names(text string) (names []string) {
	for _, w := range NamesIn(text) {
		names = append(names, w.Text)
	}
	return names
}
