package recorded

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"distsim/internal/text/escape"
	"distsim/internal/text/textfile"
)

// source gives the characters of a file, and knows where it is.
type source struct {
	name         string
	text         *bufio.Reader
	line, column int
	last         rune   // what next returned
	rest         []byte // of what nextLine has read
	ended        bool   // nextLine has read all
	items        []form // of the lists that are being read
	words        map[string]form
	texts        map[string]string // see word
	event        event             // see plainMap
	meter        *meter            // counts what text has taken in
	limit        int64             // the offset at which the current operation is too long; 0: none
	format       Format
}

// end is what next returns at the end of the file.
const end = -1

// open prepares a file for reading. It may be compressed.
func open(name string, r io.Reader) (*source, error) {
	file := &meter{Reader: r}
	raw := bufio.NewReaderSize(file, 1<<15)
	if magic, _ := raw.Peek(2); bytes.Equal(magic, []byte{0x1f, 0x8b}) {
		unzipped, err := gzip.NewReader(raw)
		if err != nil {
			return nil, fmt.Errorf("%s: it looks compressed, but: %w", name, err)
		}
		raw = bufio.NewReader(&meter{Reader: unzipped, compressed: file})
	}
	decoded := &meter{Reader: textfile.NewReader(raw)}
	return &source{name: name, text: bufio.NewReaderSize(decoded, 1<<16), line: 1, words: words(), texts: map[string]string{}, meter: decoded}, nil
}

// offset is the number of bytes that were consumed.
func (s *source) offset() int64 { return s.meter.n - int64(s.text.Buffered()) }

// within reads a text that is already in memory, and begins at a place of the file.
func (s *source) within(text string, at place) *source {
	return &source{name: s.name, text: bufio.NewReaderSize(strings.NewReader(text), len(text)), line: at.line, column: at.column - 1, words: s.words}
}

// words are those whose meaning is fixed.
func words() map[string]form { return map[string]form{"nil": nil, "true": true, "false": false} }

// next is the next character, or end.
func (s *source) next() (rune, error) {
	r, _, err := s.text.ReadRune()
	if err == io.EOF {
		s.last = end
		return end, nil
	}
	if err != nil {
		return end, s.unreadable(place{s.line, s.column}, err)
	}
	if r == '\r' { // lines end with \r\n, \n or \r
		r = '\n'
		if ahead, _ := s.text.Peek(1); string(ahead) == "\n" {
			s.text.Discard(1)
		}
	}
	if s.last == '\n' {
		s.line++
		s.column = 0
	}
	s.column++
	s.last = r
	return r, nil
}

// nextLine is the next line without its end, good until the next call; nil at the end of the file.
func (s *source) nextLine() ([]byte, error) {
	if len(s.rest) == 0 {
		if s.ended {
			return nil, nil
		}
		s.rest = s.rest[:0]
		for {
			part, err := s.text.ReadSlice('\n')
			s.rest = append(s.rest, part...)
			if err == io.EOF {
				s.ended = true
			} else if err == bufio.ErrBufferFull && len(s.rest) < longest {
				continue
			} else if err == bufio.ErrBufferFull {
				return nil, s.at(place{s.line + 1, 1}, tooLong)
			} else if err != nil {
				return nil, s.unreadable(place{s.line + 1, 1}, err)
			}
			break
		}
		if len(s.rest) == 0 {
			return nil, nil
		}
	}
	s.line++
	line := s.rest
	if i := bytes.IndexAny(line, "\r\n"); i >= 0 { // lines end with \r\n, \n or \r
		line, s.rest = line[:i], line[i+1:]
		if len(s.rest) > 0 && s.rest[0] == '\n' {
			s.rest = s.rest[1:]
		}
	} else {
		s.rest = nil
	}
	return line, nil
}

// peek is the next character, which stays.
func (s *source) peek() (rune, error) {
	if ahead, _ := s.text.Peek(1); len(ahead) == 1 && ahead[0] < utf8.RuneSelf {
		return rune(ahead[0]), nil
	}
	r, _, err := s.text.ReadRune()
	if err == io.EOF {
		return end, nil
	}
	if err != nil {
		return end, s.unreadable(place{s.line, s.column}, err)
	}
	return r, s.text.UnreadRune()
}

// place is where something begins.
type place struct{ line, column int }

// upcoming is the place of the next character.
func (s *source) upcoming() place {
	if s.last == '\n' {
		return place{s.line + 1, 1}
	}
	return place{s.line, s.column + 1}
}

func (s *source) mistake(format string, args ...any) error {
	return s.at(place{s.line, s.column}, format, args...)
}

func (s *source) at(p place, format string, args ...any) error {
	return fmt.Errorf("%s:%d:%d: %s", s.name, p.line, p.column, escape.Line(fmt.Sprintf(format, args...)))
}
