// Package textfile turns the bytes of a file into text. A file is UTF-8, unless a byte order mark says that it is
// UTF-16, as the editors and shells of Windows save it.
//
// Invalid bytes are an error. If they became U+FFFD, two different values would compare as equal.
package textfile

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// An Error says where a file is not text, and what to do.
type Error struct {
	Line, Column int // from 1
	Problem      string
}

func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Problem) }

// Decode returns the text of a file as UTF-8, without a byte order mark. Its error is an [*Error],
// which comes with the text before it.
func Decode(data []byte) ([]byte, error) {
	text, _, err := transform.Bytes(decoder(data), data)
	return text, err
}

// NewReader is Decode for a stream. It returns the text up to an invalid byte, and then an [*Error].
func NewReader(r *bufio.Reader) io.Reader {
	head, err := r.Peek(2)
	if err != nil && err != io.EOF { // r returns an error only once
		return failed{err}
	}
	return transform.NewReader(r, decoder(head))
}

type failed struct{ err error }

func (f failed) Read([]byte) (int, error) { return 0, f.err }

// decoder is for a file that begins with head.
func decoder(head []byte) transform.Transformer {
	head = head[:min(len(head), 2)]
	return transform.Chain(unicode.BOMOverride(transform.Nop), &validator{
		wide:     string(head) == "\xff\xfe" || string(head) == "\xfe\xff",
		unmarked: bytes.Count(head, []byte{0}) == 1,
	})
}

// validator passes on decoded text up to its first invalid character.
type validator struct {
	transform.NopResetter
	wide     bool // the file is UTF-16, whose decoder has put U+FFFD in place of what is invalid
	unmarked bool // it begins as UTF-16 without a byte order mark does, and as no text in UTF-8 does

	lines, column int // of the text so far
}

// Transform implements transform.Transformer.
func (v *validator) Transform(dst, src []byte, atEOF bool) (nDst, nSrc int, err error) {
	if v.unmarked {
		return 0, 0, v.invalid("the file has a zero byte at its start, and may be UTF-16 without a byte order mark")
	}
	n, _, err := encoding.UTF8Validator.Transform(dst, src, atEOF)
	if v.wide {
		if i := bytes.Index(src[:n], []byte("\ufffd")); i >= 0 {
			v.advance(src[:i])
			return i, i, v.invalid("a character is not valid UTF-16, or is U+FFFD")
		}
	}
	v.advance(src[:n])
	if err == encoding.ErrInvalidUTF8 {
		err = v.invalid(fmt.Sprintf("byte 0x%02x is not UTF-8", src[n]))
	}
	return n, n, err
}

func (v *validator) advance(text []byte) {
	if i := bytes.LastIndexByte(text, '\n'); i >= 0 {
		v.lines, v.column, text = v.lines+bytes.Count(text, []byte("\n")), 0, text[i+1:]
	}
	v.column += utf8.RuneCount(text)
}

func (v *validator) invalid(what string) error {
	return &Error{v.lines + 1, v.column + 1, what + "; save the file as UTF-8"}
}
