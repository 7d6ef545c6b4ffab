package resilience

import (
	"bytes"
	"slices"
	"strings"
	"unicode"

	"distsim/internal/guests"
)

// A sample is one request.
type sample struct {
	text         string // "": it is not readable
	number       int    // see guests.Part
	housekeeping bool
	undecoded    bool // so its text may have a password
}

// samplesOf lists the requests that begin in a segment. One of an unknown protocol counts as one request.
func samplesOf(p guests.Payload, data []byte) (all []sample) {
	for _, part := range p.Parts {
		if part.Role == guests.Request && !part.Continues {
			all = append(all, sample{text: part.Text, number: part.Number, housekeeping: part.Housekeeping})
		}
	}
	switch {
	case len(p.Parts) > 0 || p.Fragment:
		return all
	case p.Protocol == "" && isText(data):
		return []sample{{text: p.Title, undecoded: true}}
	}
	return []sample{{housekeeping: p.Housekeeping}}
}

func isText(data []byte) bool {
	return !slices.ContainsFunc(data, func(b byte) bool { return b > '~' || b < ' ' && !unicode.IsSpace(rune(b)) })
}

// shape is the words of a request, without those that may differ between two of a kind: words with digits, the names of
// nodes, and a word that the title has cut.
func shape(text string, names []string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' && r != '…' })
	words = slices.DeleteFunc(words, func(word string) bool {
		return strings.ContainsAny(word, "0123456789…") || slices.Contains(names, word)
	})
	return strings.Join(words, " ")
}

// selector is text by which a fault can find a request in its segment. For a prepared statement of PostgreSQL that is its name.
func selector(data []byte) string {
	const header, longestName = 5, 64
	if len(data) > header+1 && data[0] == 'B' && data[1] == 0 {
		if fields := bytes.SplitN(data[header:], []byte{0}, 3); len(fields) == 3 && len(fields[1]) <= longestName && isText(fields[1]) {
			return string(fields[1])
		}
	}
	return guests.FirstWords(data)
}

// pathName is the method of an HTTP request and the beginning of its path, as the name of a cause has them.
func pathName(line string) string {
	method, path, _ := strings.Cut(line, " /")
	first, _, _ := strings.Cut(path, "/")
	if strings.ContainsAny(first, "0123456789") {
		first = "…"
	}
	return method + " /" + first
}
