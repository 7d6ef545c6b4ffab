package portable

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
)

// Writer writes a run line by line.
type Writer struct {
	out  *bufio.Writer
	line bytes.Buffer
	json *json.Encoder
	left places
	err  error
}

// NewWriter writes the header, which must count the lines that follow.
func NewWriter(out io.Writer, h Header) *Writer {
	w := &Writer{out: bufio.NewWriterSize(out, 1<<16)}
	w.json = json.NewEncoder(&w.line)
	w.json.SetEscapeHTML(false)
	w.Write(new(h.complete()))
	return w
}

// Write writes the next line. Its error is that of Close, too.
func (w *Writer) Write(l Line) error {
	if w.err == nil {
		w.err = w.left.take(l)
	}
	if w.err != nil {
		return w.err
	}
	w.line.Reset()
	if w.err = w.json.Encode(l); w.err != nil {
		return w.err
	}
	if w.line.Len() > MaxLine {
		w.err = fmt.Errorf("a line of %d bytes is too long: %d are the limit", w.line.Len(), MaxLine)
		return w.err
	}
	_, w.err = w.out.Write(w.line.Bytes())
	return w.err
}

// Close writes what is left over, and checks that all that the header counts is there. It does
// not close what it writes to.
func (w *Writer) Close() error {
	if w.err == nil {
		w.err = w.left.none()
	}
	if w.err == nil {
		w.err = w.out.Flush()
	}
	return w.err
}
