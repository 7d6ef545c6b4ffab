package cli

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"syscall"

	"distsim/internal/text/escape"
)

// results is stdout: buffered, remembering the first error. A reader that went
// away (head, a closed pager) is no error: it has seen what it wanted, and the
// exit code still tells the verdict. A stdout that was closed before the start is
// none either: in its place the Go runtime opens /dev/null, which looks like that of
// any parent that wants no results.
//
// Everything written to it is escaped, so no text can control the terminal.
type results struct {
	text io.Writer // for people: data, with the line breaks of arguments escaped too
	data io.Writer // for documents, whose meaning the escaping keeps
	raw  *buffer

	ceded *buffer // stdout, once a document has it alone; the others then lead to stderr
}

func newResults(w io.Writer, args []string) *results {
	raw := &buffer{w: bufio.NewWriterSize(w, 64<<10)}
	data := escape.NewWriter(raw)
	return &results{text: escape.Arguments(data, args), data: data, raw: raw}
}

// Write never fails, so that printing needs no checks; flush tells.
func (r *results) Write(p []byte) (int, error) { return r.text.Write(p) }

func (r *results) flush() error {
	if r.ceded != nil {
		return cmp.Or(r.ceded.flush(), r.raw.flush())
	}
	return r.raw.flush()
}

// cede leaves stdout to a document, and sends all further results to stderr.
func (r *results) cede() {
	stdout := r.raw
	*r = *newResults(os.Stderr, os.Args[1:])
	r.ceded = stdout
}

// colored is stdout for output that has colors on a terminal. The caller must escape its texts.
func (a *app) colored() io.Writer {
	if a.term.colour {
		return a.out.raw
	}
	return a.out
}

// buffer remembers the first error of its writer.
type buffer struct {
	w   *bufio.Writer
	err error
}

func (r *buffer) Write(p []byte) (int, error) {
	if r.err == nil {
		_, r.err = r.w.Write(p)
	}
	return len(p), nil
}

// flush writes what is left and returns the first error worth telling.
func (r *buffer) flush() error {
	if r.err == nil {
		r.err = r.w.Flush()
	}
	if isBrokenPipe(r.err) {
		return nil
	}
	return r.err
}

// isBrokenPipe reports whether a write failed because the reader has closed the pipe.
func isBrokenPipe(err error) bool {
	if runtime.GOOS == "windows" {
		const brokenPipe, noData = syscall.Errno(109), syscall.Errno(232) // ERROR_BROKEN_PIPE, ERROR_NO_DATA
		return errors.Is(err, brokenPipe) || errors.Is(err, noData)
	}
	return errors.Is(err, syscall.EPIPE)
}

// json prints one document.
func (r *results) json(v any) error {
	enc := json.NewEncoder(r.data)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}

func (r *results) printf(format string, args ...any) { fmt.Fprintf(r, format, args...) }

// printable is a text from a file, an argument or the code under test, for use within a line. The output
// escapes control characters anyway, but cannot know which line breaks are ours.
func printable(s string) string { return escape.Line(s) }

// pastable is printable for a command, which must not be shortened.
func pastable(command string) string { return escape.Command(command) }

// oneLine is printable text in which runs of white space are one space, for tables.
func oneLine(s string) string { return printable(strings.Join(strings.Fields(s), " ")) }
