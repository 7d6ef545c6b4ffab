package traffic

import (
	"strings"

	"distsim/internal/lazyregexp"
)

// A token is a piece of a statement of PostgreSQL. One that lacks its end reaches to the end of the text.
type token struct {
	kind tokenKind
	text string
}

type tokenKind int

const (
	symbolToken tokenKind = iota
	spaceToken
	lineComment
	blockComment
	stringToken
	quotedName
	wordToken // a keyword, a name, a number or a parameter
)

const sqlSpace = " \t\n\f\r"

var dollarTag = lazyregexp.New(`^\$(?:[A-Za-z_]\w*)?\$`)

// firstToken returns the one at the start of a text that is not empty.
func firstToken(text string) token {
	kind, n := symbolToken, 1
	switch c := text[0]; {
	case strings.IndexByte(sqlSpace, c) >= 0:
		kind, n = spaceToken, len(text)-len(strings.TrimLeft(text, sqlSpace))
	case strings.HasPrefix(text, "--"):
		kind, n = lineComment, lengthUntil(text, func(r rune) bool { return r == '\n' || r == '\r' })
	case strings.HasPrefix(text, "/*"):
		kind, n = blockComment, commentLength(text)
	case strings.HasPrefix(text, "::"):
		n = 2
	case c == '\'':
		kind, n = stringToken, quotedLength(text, false)
	case c == '"':
		kind, n = quotedName, quotedLength(text, false)
	case (c == 'e' || c == 'E') && strings.HasPrefix(text[1:], "'"):
		kind, n = stringToken, 1+quotedLength(text[1:], true)
	case c == '$' && dollarTag.MatchString(text):
		kind, n = stringToken, dollarQuotedLength(text)
	case !endsWord(rune(c)):
		kind, n = wordToken, lengthUntil(text, endsWord)
	}
	return token{kind, text[:n]}
}

func endsWord(r rune) bool {
	letter := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || r >= 0x80
	return !letter && (r < '0' || r > '9') && r != '_' && r != '$'
}

func lengthUntil(text string, ends func(rune) bool) int {
	if n := strings.IndexFunc(text, ends); n >= 0 {
		return n
	}
	return len(text)
}

// commentLength includes nested comments.
func commentLength(text string) int {
	for i, depth := 0, 0; i+2 <= len(text); i++ {
		switch text[i : i+2] {
		case "/*":
			depth++
			i++
		case "*/":
			depth--
			i++
		}
		if depth == 0 {
			return i + 1
		}
	}
	return len(text)
}

// quotedLength takes a doubled quote for a part of the text.
func quotedLength(text string, escapes bool) int {
	quote := text[:1]
	for i := 1; i < len(text); i++ {
		switch {
		case escapes && text[i] == '\\', text[i] == quote[0] && strings.HasPrefix(text[i+1:], quote):
			i++
		case text[i] == quote[0]:
			return i + 1
		}
	}
	return len(text)
}

func dollarQuotedLength(text string) int {
	tag := dollarTag.FindString(text)
	if end := strings.Index(text[len(tag):], tag); end >= 0 {
		return end + 2*len(tag)
	}
	return len(text)
}

// A phrase is a sequence of tokens without white space and comments. Its words are in lower case.
type phrase []placedToken

type placedToken struct {
	token
	at int // in the text
}

func phraseOf(text string) (p phrase) {
	for at := 0; at < len(text); {
		t := firstToken(text[at:])
		switch t.kind {
		case wordToken:
			p = append(p, placedToken{token{t.kind, strings.ToLower(t.text)}, at})
		case symbolToken, stringToken, quotedName:
			p = append(p, placedToken{t, at})
		}
		at += len(t.text)
	}
	return p
}

// skip removes some tokens from the start, if the phrase begins with all of them.
func (p *phrase) skip(texts ...string) bool {
	for i, text := range texts {
		if i == len(*p) || (*p)[i].text != text {
			return false
		}
	}
	*p = (*p)[len(texts):]
	return true
}

// cut splits it around the first such token outside parentheses.
func (p phrase) cut(text string) (before, after phrase, found bool) {
	depth := 0
	for i, t := range p {
		switch {
		case depth == 0 && t.text == text:
			return p[:i], p[i+1:], true
		case t.text == "(" || t.text == "[":
			depth++
		case t.text == ")" || t.text == "]":
			depth--
		}
	}
	return p, nil, false
}

// name returns the first token as the server stores a name.
func (p phrase) name() string {
	if len(p) == 0 {
		return ""
	}
	name := p[0].text
	if p[0].kind == quotedName {
		name = strings.ReplaceAll(strings.TrimSuffix(name[1:], `"`), `""`, `"`)
	}
	return strings.Clone(cut(name, maxValue))
}
