package activity

import (
	"slices"
	"strings"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
	"distsim/sim/transcript/phrase"
)

// hashWord is a hash, which its ends tell from others.
var hashWord = lazyregexp.New(`\b([0-9a-f]{6})[0-9a-f]{22,}([0-9a-f]{4})\b`)

// Quote puts a text on one line of about so many characters, without binary data. What it leaves out is in the middle,
// because errors end with their cause and statements with their arguments, and is none of the first few words to keep.
func Quote(text string, most int, keep ...string) string {
	text = withoutBinary(text[:min(len(text), 4*longestText)])
	for _, w := range slices.Backward(wordsOf(text)) {
		if len(w.text) > longestWord { // padding, or a blob, must not hide what follows
			text = text[:w.at] + phrase.Cut(w.text, longestWord/4) + text[w.at+len(w.text):]
		}
	}
	text = strings.Join(strings.Fields(phrase.Printable(strings.ReplaceAll(text, "……", "…"))), " ")
	if utf8.RuneCountInString(text) > most {
		text = hashWord.ReplaceAllString(text, "$1…$2")
	}
	if utf8.RuneCountInString(text) <= most {
		return balanced(text)
	}
	head, tail := wordEnd(text, most*3/5), wordStart(text, len(text)-most*2/5)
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
	return balanced(out)
}

// balanced restores a quotation mark that a cut has taken. Without it the rest of a sentence would seem quoted, and its
// nodes would not get their names.
func balanced(text string) string {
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

// quoteParts is Quote for a packet. If that has a few commands or replies, each keeps its beginning.
func quoteParts(text string, most int, keep ...string) string {
	const mostParts, shortestPart = 5, 36
	whole, parts := Quote(text, most, keep...), split(text)
	if len(parts) == 1 || len(parts) > mostParts || !strings.Contains(whole, " … ") {
		return whole
	}
	spare, long := most, 0
	for _, part := range parts {
		spare -= points(len(part), len(part) <= shortestPart)
		long += points(1, len(part) > shortestPart)
	}
	for i, part := range parts {
		parts[i] = Quote(part, max(spare/max(long, 1), shortestPart), keep...)
	}
	return strings.Join(parts, "; ")
}

// passages are the places between head and tail that have a word to keep which the text has nowhere else, with the word before it.
func passages(text string, head, tail int, keep []string) (places [][2]int) {
	const mostPassages, context = 2, 12
	words := wordsOf(text)
	for _, k := range keep {
		has := func(w word) bool { return w.has(word{text: k}) }
		outside := slices.ContainsFunc(words, func(w word) bool { return has(w) && (w.at+len(w.text) <= head || w.at >= tail) })
		if i := slices.IndexFunc(words, has); i >= 0 && !outside && len(places) < mostPassages {
			w := words[i]
			places = append(places, [2]int{min(wordStart(text, w.at-context), w.at), closed(text, w.at+len(w.text))})
		}
	}
	slices.SortFunc(places, func(a, b [2]int) int { return a[0] - b[0] })
	return places
}

// closed is the place after the quotes and brackets that begin at i.
func closed(text string, i int) int { return len(text) - len(strings.TrimLeft(text[i:], `"')]}`)) }

const breaks = " ,;=&/\"'()[]{}"

// wordEnd is a place at or before i that splits no short word: c1.30 must not become c1.3.
func wordEnd(text string, i int) int {
	if j := strings.LastIndexAny(text[:i+1], breaks); j > 0 && i-j < longestWord/2 {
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
	if j := strings.IndexAny(text[i-1:], breaks); j >= 0 && j < longestWord/2 && i+j < len(text) {
		return i + j
	}
	for i < len(text) && !utf8.RuneStart(text[i]) {
		i++
	}
	return i
}

// Differences are the first word in which each of two texts differs from the other.
func Differences(a, b string) (words []string) {
	x, y := wordsOf(a), wordsOf(b)
	for len(x) > 0 && len(y) > 0 && x[0].text == y[0].text {
		x, y = x[1:], y[1:]
	}
	for _, w := range slices.Concat(x[:min(len(x), 1)], y[:min(len(y), 1)]) {
		words = append(words, w.text)
	}
	return words
}

// Names are the words of a text that are in quotes or have a digit, except for nodes and durations.
func Names(text string) (names []string) {
	for _, w := range namesIn(text) {
		names = append(names, w.text)
	}
	return names
}
