package portable

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// Scanner reads a run line by line.
type Scanner struct {
	in     *bufio.Scanner
	number int // of the line, from 1
	left   places
	line   Line
	err    error
}

// NewScanner reads what a Writer has written.
func NewScanner(in io.Reader) *Scanner {
	s := &Scanner{in: bufio.NewScanner(in)}
	s.in.Buffer(make([]byte, 0, 1<<16), MaxLine+1)
	return s
}

// Scan goes to the next line; false: there is none, or Err says why it cannot be read.
func (s *Scanner) Scan() bool {
	if s.err != nil {
		return false
	}
	if !s.nextLine() {
		s.err = s.end()
		return false
	}
	s.line = s.left.next()
	if s.line == nil {
		s.err = s.at(errors.New("unexpected data after the end of the run"))
		return false
	}
	err := unpack(s.in.Bytes(), s.line)
	if err == nil {
		err = s.left.take(s.line)
	}
	s.err = s.at(err)
	return err == nil
}

// nextLine goes to the next line that is not blank: editors and shells add such lines.
func (s *Scanner) nextLine() bool {
	for s.number++; s.in.Scan(); s.number++ {
		if len(bytes.TrimSpace(s.in.Bytes())) > 0 {
			return true
		}
	}
	return false
}

// Line is where the scanner is: the Header at first, then the records, the operations and the
// findings. It stays as it is when the scanner goes on.
func (s *Scanner) Line() Line { return s.line }

// Err says in which line the run cannot be read, and why; nil at its end.
func (s *Scanner) Err() error { return s.err }

// end is what is wrong with a file that has no more lines.
func (s *Scanner) end() error {
	switch err := s.in.Err(); {
	case errors.Is(err, bufio.ErrTooLong):
		return s.at(fmt.Errorf("it has more than %d bytes", MaxLine))
	case err != nil:
		return err
	}
	if err := s.left.none(); err != nil {
		return s.at(fmt.Errorf("the file ends too early: %w", err))
	}
	return nil
}

func (s *Scanner) at(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("line %d: %w", s.number, err)
}

// unpack reads a line as what it must be.
func unpack(text []byte, l Line) error {
	err := json.Unmarshal(text, l)
	var kind *json.UnmarshalTypeError
	switch h, first := l.(*Header); {
	case err == nil:
		return nil
	case first && h.Format != Format, first && h.Version > Version:
		return h.check()
	case errors.As(err, &kind) && kind.Field != "":
		return fmt.Errorf("%s: a %s cannot be a %v", kind.Field, kind.Value, kind.Type)
	default:
		return fmt.Errorf("not a JSON object of a run: %w", err)
	}
}
