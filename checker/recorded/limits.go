package recorded

import (
	"errors"
	"fmt"
	"io"

	"distsim/internal/text/escape"
	"distsim/internal/text/textfile"
)

// Limits of one operation. Real histories stay far below.
const (
	deepest = 100     // levels of nesting
	longest = 1 << 20 // bytes
)

// Limits of a whole history. Tests lower them.
var (
	mostOps        = 5_000_000
	mostValueBytes = int64(512 << 20) // of all that is kept of the text
	mostFileBytes  = int64(2 << 30)   // after decompression

	// Histories compress 10 to 30 times. A file that expands far more is refused as soon as it has
	// grown to bombBytes, without waiting for another limit.
	bombBytes = int64(16 << 20)
)

const bombRatio = 100

const (
	tooDeep = "values are nested more than 100 deep"
	tooLong = "an operation or a line may have at most 1 MiB"
	split   = "split the history, by key or by time"
)

// meter counts the bytes that are read, and enforces the limits on them.
type meter struct {
	io.Reader
	n          int64
	compressed *meter // what these bytes are decompressed from, or nil
}

// limitError says that a file is too large. It needs no "cannot read" in front.
type limitError struct{ error }

// Read implements io.Reader.
func (m *meter) Read(p []byte) (int, error) {
	switch {
	case m.n > mostFileBytes:
		return 0, limitError{fmt.Errorf("the file has more than %d MiB; %s", mostFileBytes>>20, split)}
	case m.compressed != nil && m.n > bombBytes && m.n > bombRatio*m.compressed.n:
		return 0, limitError{fmt.Errorf("the file expands to more than %d times its size; if you trust it, decompress it first", bombRatio)}
	}
	n, err := m.Reader.Read(p)
	m.n += int64(n)
	return n, err
}

// unreadable words an error of the underlying reader, which it has returned at a place.
func (s *source) unreadable(at place, err error) error {
	switch bad, invalid := errors.AsType[*textfile.Error](err); {
	case invalid:
		return s.at(place{bad.Line, bad.Column}, "%s", bad.Problem)
	case errors.As(err, new(limitError)):
		return s.at(at, "%v", err)
	case errors.Is(err, io.ErrUnexpectedEOF):
		return s.at(at, "the file is truncated")
	}
	return s.at(at, "cannot read further: %v", err)
}

// brief shortens a text of the file for a message.
func brief[T ~string](text T) string { return escape.Short(string(text)) }
