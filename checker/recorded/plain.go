package recorded

import "bytes"

// Most of a large history is vectors of integers, keywords and simple strings, which programs print
// in canonical form. These are recognized in one pass, without a tree. Anything else is left to the
// general readers.

// plainVector takes the next value if it is a canonical vector, at most so many levels deep, that is
// in the buffer as a whole. Otherwise it takes nothing and returns absent.
func (s *source) plainVector(levels int) Value {
	ahead, _ := s.text.Peek(s.text.Buffered())
	n := plainLength(ahead, levels)
	if n == 0 {
		return absent
	}
	v := Value(ahead[:n])
	s.skipPlain(n)
	return v
}

// skipPlain takes so many bytes of ASCII without a line end.
func (s *source) skipPlain(n int) {
	s.next() // it may begin a line
	s.text.Discard(n - 1)
	s.column += n - 1
}

// plainLength is the length of the canonical vector that text begins with, or 0.
func plainLength(text []byte, levels int) int {
	for i, depth := 0, 0; ; i++ { // each round reads opening brackets, a word, closing brackets and a space
		opened := i
		for ; i < len(text) && text[i] == '['; i++ {
			depth++
		}
		word := plainWord(text[i:])
		if empty := i > opened && i < len(text) && text[i] == ']'; depth == 0 || depth > levels || word == 0 && !empty {
			return 0
		}
		for i += word; i < len(text) && text[i] == ']'; i++ {
			if depth--; depth == 0 {
				return i + 1
			}
		}
		if i == len(text) || text[i] != ' ' {
			return 0
		}
	}
}

// plainWord is the length of the nil, natural number, keyword or ASCII string that text begins with, or 0.
// The caller checks what follows.
func plainWord(text []byte) int {
	n := 1
	switch {
	case len(text) == 0:
		return 0
	case text[0] == '0':
	case isDigit(text[0]):
		for n < len(text) && n < 18 && isDigit(text[n]) {
			n++
		}
	case text[0] == ':':
		for n < len(text) && (isDigit(text[n]) || 'a' <= text[n] && text[n] <= 'z' || text[n] == '-') {
			n++
		}
	case text[0] == '"':
		for n < len(text) && ' ' <= text[n] && text[n] <= '~' && text[n] != '"' && text[n] != '\\' {
			n++
		}
		if n == len(text) || text[n] != '"' {
			return 0
		}
		n++
	case bytes.HasPrefix(text, []byte(null)):
		return len(null)
	default:
		return 0
	}
	return n
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// plainArray translates a valid JSON array that has only arrays, null and plain words; else it returns absent.
func plainArray(text []byte) Value {
	out := make([]byte, 0, len(text))
	for len(text) > 0 {
		n := 1
		switch c := text[0]; c {
		case '[', ']':
			out = append(out, c)
		case ',':
			out = append(out, ' ')
		case ' ', '\t', '\n':
		case 'n':
			out, n = append(out, null...), len("null")
		default:
			if n = plainWord(text); n == 0 || n < len(text) && isDigit(text[n]) {
				return absent
			}
			out = append(out, text[:n]...)
		}
		text = text[n:]
	}
	return Value(out)
}
