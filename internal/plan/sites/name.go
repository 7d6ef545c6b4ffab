package sites

import (
	"slices"
	"strings"
	"unicode"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
)

// The names of requests that have no readable text.
const (
	Connect = "connect" // the first data of a connection
	Data    = "data"    // any later data
)

// Ellipsis ends a pattern that matches each name with its beginning.
const Ellipsis = "…"

// Matches reports whether a pattern selects the requests with a name. People may type the ellipsis as three dots.
func Matches(pattern, name string) bool {
	for _, end := range []string{Ellipsis, "..."} {
		if prefix, open := strings.CutSuffix(pattern, end); open {
			return strings.HasPrefix(name, prefix)
		}
	}
	return pattern == name
}

// Resembles is Matches, but a ? in the pattern also stands for a word. A random id has no digit now and then.
func Resembles(pattern, name string) bool {
	before, after, hasValue := strings.Cut(pattern, "?")
	rest, begins := strings.CutPrefix(name, before)
	if !hasValue || !begins {
		return Matches(pattern, name)
	}
	inWord := func(r rune) bool { return unicode.IsLetter(r) || strings.ContainsRune("?_-", r) }
	return Resembles(after, strings.TrimLeftFunc(rest, inWord))
}

// firstRequest names the first request of a segment that is worth a fault, and returns its number on the connection.
// The name is "" if the segment has none. isFirst says that the segment has the first data of its connection.
// What follows HTTP on a connection has no name: WebSocket masks its frames, so their letters are random.
func (c *conn) firstRequest(segment guests.Segment, isFirst bool) (name string, number int) {
	p := segment.Payload()
	c.hadHTTP = c.hadHTTP || p.Protocol == guests.HTTP1
	for _, part := range p.Parts {
		if part.Role != guests.Request || part.Continues || part.Housekeeping {
			continue
		}
		name = nameOf(p.Protocol, part.Text)
		if !isBracket(name) {
			return name, part.Number
		}
	}
	undecoded := len(p.Parts) == 0 && !p.Fragment && !p.Housekeeping
	name = ""
	if undecoded && p.Protocol == "" && !c.hadHTTP {
		name = guests.FirstWords(segment.NewData())
	}
	switch {
	case name != "" && !isBracket(name):
		return name, 0
	case isFirst:
		return Connect, 0
	case undecoded && name == "":
		return Data, 0
	}
	return "", 0
}

// isBracket reports whether a request only opens or abandons a transaction. The statements in that get the faults.
func isBracket(name string) bool {
	word, _, _ := strings.Cut(strings.ToUpper(name), " ")
	return slices.Contains([]string{"BEGIN", "MULTI", "ROLLBACK", "SAVEPOINT", "RELEASE"}, strings.TrimSuffix(word, ";"))
}

// isCommit reports whether a name says nothing without the request before it.
func isCommit(name string) bool {
	return slices.Contains([]string{"COMMIT", "EXEC"}, strings.TrimSuffix(strings.ToUpper(name), ";"))
}

var (
	values      = lazyregexp.New(`'(?:[^']|'')*'?|[$]?[\pL_]*\d[\w.-]*`)
	fieldValues = lazyregexp.New(`: ?"(?:[^"\\]|\\.)*"?`)
	valueLists  = lazyregexp.New(`\?(?:[, ]+\?)+`)
)

// longestName leaves room for the name of a commit within the 200 bytes of a field of a fault.
const longestName = 160

// nameOf is the text of a request with ? in place of its values. Of an HTTP request it has the method and the path,
// and of a command of Redis the first two words.
func nameOf(protocol guests.Protocol, text string) string {
	const beforeDetails = 110 // a title keeps at least so much of a statement, however long its arguments are
	if statement, _, hasDetails := strings.Cut(text, " [$"); hasDetails {
		text = shortened(statement, beforeDetails)
	}
	words := strings.Fields(text)
	firstTwo := strings.Join(words[:min(len(words), 2)], " ")
	switch command := strings.ToUpper(firstTwo); {
	case protocol == guests.HTTP1 || protocol == guests.HTTP2:
		text, _, _ = strings.Cut(firstTwo, "?")
	case protocol == guests.Redis && strings.HasPrefix(command, "EVALSHA "): // the digest is all that tells scripts apart
		return firstTwo[:min(len(firstTwo), len("EVALSHA 12345678"))]
	case protocol == guests.Redis && !strings.HasPrefix(command, "EVAL "):
		text = firstTwo
	case protocol == guests.MongoDB:
		collection := max(strings.Index(text, ","), 0) // is the value of the first field
		text = text[:collection] + fieldValues.ReplaceAllString(text[collection:], ": ?")
	}
	text = valueLists.ReplaceAllString(values.ReplaceAllString(text, "?"), "?")
	return shortened(strings.Join(strings.Fields(text), " "), longestName)
}

// shortened ends a long text after a whole word.
func shortened(text string, most int) string {
	if len(text) <= most {
		return text
	}
	return wholeWords(strings.ToValidUTF8(text[:most], "")) + Ellipsis
}

// wholeWords removes the letters at the end of a text, which may be the beginning of a word.
func wholeWords(text string) string {
	return strings.TrimRightFunc(text, func(r rune) bool { return unicode.IsLetter(r) || r == '_' })
}
