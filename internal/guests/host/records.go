package host

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"regexp"
	"slices"
)

// records puts the JSON records together from the writes of many threads. Java writes a long line in pieces, between which
// another thread may write, or the process be killed. A shell script may have each piece written by another process.
type records struct {
	pieces []piece // of unfinished lines, the oldest first
	size   int     // of those
}

type piece struct {
	writer int64
	data   []byte
}

// add takes a write that has no line break but at its end, and returns the text that it completes, or nil. That
// consists of the writer's own pieces if those are a record, and else of all. An assertion needs no line break, and a
// record may have several lines, as early versions of the Python SDK write it.
func (r *records) add(writer int64, data []byte) []byte {
	own := func(p piece) bool { return p.writer == writer }
	continues := slices.ContainsFunc(r.pieces, own)
	r.pieces = append(r.pieces, piece{writer, bytes.Clone(data)})
	r.size += len(data)
	text := bytes.TrimSpace(data)
	closes, endsLine := bytes.HasSuffix(text, []byte("}")), bytes.HasSuffix(data, []byte("\n"))
	if !closes && (!endsLine || continues && len(text) > 0) {
		return nil
	}
	choices := []func(piece) bool{own, anyPiece}
	for _, which := range choices {
		if text := r.join(which); parseObject(text) == nil && (endsLine || bytes.Contains(text, []byte(`"antithesis_assert"`))) {
			return r.take(which)
		}
	}
	if len(text) == 0 && !continues { // after an assertion that was taken without it
		return r.take(own)
	}
	if !endsLine || slices.ContainsFunc(choices, r.unfinished) {
		return nil
	}
	return r.take(anyPiece)
}

// addLine is add for records that are one line each.
func (r *records) addLine(writer int64, data []byte) []byte {
	r.pieces = append(r.pieces, piece{writer, bytes.Clone(data)})
	r.size += len(data)
	if !bytes.HasSuffix(data, []byte("\n")) {
		return nil
	}
	own := func(p piece) bool { return p.writer == writer }
	if len(r.pieces) > 1 && parseObject(r.join(own)) != nil {
		return r.take(anyPiece)
	}
	return r.take(own)
}

func (r *records) unfinished(which func(piece) bool) bool {
	return errors.Is(parseObject(r.join(which)), io.ErrUnexpectedEOF)
}

func anyPiece(piece) bool { return true }

func (r *records) join(which func(piece) bool) (line []byte) {
	for _, p := range r.pieces {
		if which(p) {
			line = append(line, p.data...)
		}
	}
	return line
}

func (r *records) take(which func(piece) bool) []byte {
	line := r.join(which)
	r.pieces = slices.DeleteFunc(r.pieces, which)
	r.size -= len(line)
	return line
}

// parseObject returns nil for a JSON object, and io.ErrUnexpectedEOF for the beginning of one.
func parseObject(text []byte) error {
	text = withFiniteNumbers(bytes.TrimSpace(text))
	if !bytes.HasPrefix(text, []byte("{")) {
		return errors.New("not an object")
	}
	d := json.NewDecoder(bytes.NewReader(text))
	if err := d.Decode(new(json.RawMessage)); err != nil {
		return err
	}
	if d.InputOffset() < int64(len(text)) {
		return errors.New("text after the object")
	}
	return nil
}

// withFiniteNumbers quotes NaN and Infinity, which Python's json module writes although JSON has neither.
func withFiniteNumbers(line []byte) []byte {
	if !bytes.Contains(line, []byte("NaN")) && !bytes.Contains(line, []byte("Infinity")) {
		return line
	}
	return regexp.MustCompile(`"(?:[^"\\]|\\.)*"|NaN|-?Infinity`).ReplaceAllFunc(line, func(token []byte) []byte {
		if token[0] == '"' {
			return token
		}
		return []byte(`"` + string(token) + `"`)
	})
}
