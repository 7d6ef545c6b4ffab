package planfile

import (
	"fmt"
	"strings"
	"unicode/utf8"
)

// What a plan may be at most. They are checked before the parser sees the text, because it is
// recursive and keeps hundreds of bytes for each byte of some texts.
const (
	maxBytes = 4 << 20
	maxDepth = 16
	maxKeys  = 1000    // of one mapping
	maxItems = 100_000 // of one list, with those of the lists in it
)

// scanner reads a text once, as far as brackets, quotes and indentation go. It measures the
// text, leaves comments out, and puts ordinary spaces before words.
type scanner struct {
	file      string
	text      string
	line, col int // of the character that text begins with
	out       strings.Builder
	flow      []level // open brackets
	block     []level // lists and mappings that lines begin
	idle      bool    // no plain text has begun
	heads     bool    // what comes next is the first of its line, or follows a dash
	spaced    bool    // a space stands before
	err       error
}

// level is a list or mapping that is not over.
type level struct {
	kind  rune // [ or - for a list, { or : for a mapping
	col   int
	count int // items or keys that are complete
}

// scan is the text for the parser, or what is wrong with its size or nesting. Lines and
// columns stay the same.
func scan(name, text string) (string, error) {
	s := &scanner{file: name, text: text, line: 1, col: 1, idle: true, heads: true}
	s.out.Grow(len(text))
	for len(s.text) > 0 && s.err == nil {
		s.step()
	}
	return s.out.String(), s.err
}

// step reads a character, a comment or a quoted text.
func (s *scanner) step() {
	r, size := utf8.DecodeRuneInString(s.text)
	next, _ := utf8.DecodeRuneInString(s.text[size:])
	ends := len(s.text) == size || isSpace(next) || next == '\n' || next == '\r'
	switch {
	case r == '\n' || r == '\r':
		s.newline(r, next)
		return
	case isSpace(r):
		if s.idle && r != '\t' {
			r = ' '
		}
		s.spaced = r == ' ' || r == '\t'
		s.copy(r, size)
		return
	case r == '#' && (s.idle || s.spaced):
		s.comment()
		return
	case s.idle && (r == '"' || r == '\''):
		s.begin(':')
		s.quoted(r)
		return
	case s.indicates(r, next, ends):
	case s.idle:
		s.begin(':')
		s.idle = false
	}
	s.spaced = false
	s.copy(r, size)
}

func (s *scanner) copy(r rune, size int) {
	s.out.WriteRune(r)
	s.text = s.text[size:]
	s.col++
}

// comment leaves out what a comment says. Behind other text its # still ends that.
func (s *scanner) comment() {
	if !s.heads {
		s.out.WriteByte('#')
	}
	end := strings.IndexAny(s.text, "\r\n")
	if end < 0 {
		end = len(s.text)
	}
	s.text = s.text[end:]
}

func (s *scanner) newline(r, next rune) {
	s.copy(r, 1)
	s.spaced = true
	if r == '\r' && next == '\n' {
		return
	}
	s.line, s.col = s.line+1, 1
	if len(s.flow) == 0 {
		s.idle, s.heads = true, true
	}
}

// quoted copies a text in quotes.
func (s *scanner) quoted(quote rune) {
	for first := true; len(s.text) > 0; first = false {
		r, size := utf8.DecodeRuneInString(s.text)
		s.copy(r, size)
		switch {
		case r == quote && !first:
			s.spaced = false
			return
		case r == '\\' && quote == '"' && len(s.text) > 0 && s.text[0] != '\n' && s.text[0] != '\r':
			s.copy(utf8.DecodeRuneInString(s.text))
		case r == '\n', r == '\r' && !strings.HasPrefix(s.text, "\n"):
			s.line, s.col = s.line+1, 1
		}
	}
}

// indicates reads a character that is no text, and reports whether r is one.
func (s *scanner) indicates(r, next rune, ends bool) bool {
	if len(s.flow) > 0 {
		return s.inFlow(r, next)
	}
	return s.inBlock(r, ends)
}

func (s *scanner) inBlock(r rune, ends bool) bool {
	switch {
	case r == ':' && ends:
		s.idle = true
	case !s.idle:
		return false
	case r == '-' && ends && s.heads:
		s.begin('-')
		s.heads = true
	case r == '[', r == '{':
		s.begin(':')
		s.open(r)
	case r == ']':
		s.fail("this closing bracket has no opening one; remove it")
	default:
		return false
	}
	return true
}

// inFlow is inBlock between brackets.
func (s *scanner) inFlow(r, next rune) bool {
	top := &s.flow[len(s.flow)-1]
	switch {
	case r == ',':
		top.count++
	case r == '[', r == '{':
		s.begin(':')
		s.open(r)
	case r == ']' && top.kind == '[', r == '}' && top.kind == '{':
		s.close()
	case r != ':' || next == '/' || top.kind == '[' && next != ' ':
		return false
	}
	s.idle = true
	return true
}

func (s *scanner) open(kind rune) {
	count := 0
	if n := len(s.flow); n > 0 && kind == '[' && s.flow[n-1].kind == '[' {
		count = s.flow[n-1].count
	}
	s.flow = append(s.flow, level{kind, s.col, count})
	s.depth()
}

func (s *scanner) close() {
	last := s.flow[len(s.flow)-1]
	s.flow = s.flow[:len(s.flow)-1]
	if n := len(s.flow); n > 0 && last.kind == '[' && s.flow[n-1].kind == '[' {
		s.flow[n-1].count = last.count
	}
}

// begin counts a key, a value or an item that begins here. kind is that of a line that begins
// with it.
func (s *scanner) begin(kind rune) {
	switch n := len(s.flow); {
	case n > 0:
		s.room(s.flow[n-1])
	case s.heads:
		s.indent(kind)
	}
	s.heads = false
}

// indent finds the list or mapping that a line belongs to, by its column. The items of a list
// may stand below the key that they belong to.
func (s *scanner) indent(kind rune) {
	for n := len(s.block); n > 0; n-- {
		top := &s.block[n-1]
		if top.col < s.col || top.col == s.col && top.kind == ':' && kind == '-' {
			break
		}
		if top.col == s.col && top.kind == kind {
			top.count++
			s.room(*top)
			return
		}
		s.block = s.block[:n-1]
	}
	s.block = append(s.block, level{kind, s.col, 0})
	s.depth()
}

func (s *scanner) depth() {
	if len(s.flow)+len(s.block) > maxDepth {
		s.fail("this is nested deeper than the limit of %d levels", maxDepth)
	}
}

// room refuses one more than a list or mapping may have.
func (s *scanner) room(in level) {
	list := in.kind == '[' || in.kind == '-'
	switch {
	case list && in.count >= maxItems:
		s.fail("this list has more than %d items", maxItems)
	case !list && in.count >= maxKeys:
		s.fail("this mapping has more than %d keys", maxKeys)
	}
}

func (s *scanner) fail(format string, args ...any) {
	if s.err == nil {
		s.err = &Error{s.file, s.line, s.col, fmt.Sprintf(format, args...)}
	}
}
