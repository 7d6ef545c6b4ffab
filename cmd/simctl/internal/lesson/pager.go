package lesson

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

const morePrompt = "-- Enter: more, q: quit -- "

// pager shows text a screen at a time. What is written between two calls of flush stays on one screen if it fits.
type pager struct {
	in      *bufio.Reader
	out     io.Writer
	size    func() (columns, rows int) // nil: text passes straight through
	pending bytes.Buffer
	unread  int // rows shown since the student last typed
}

// Write holds text back until the next flush.
func (p *pager) Write(text []byte) (int, error) {
	if p.size == nil {
		return p.out.Write(text)
	}
	return p.pending.Write(text)
}

// flush shows the pending text, and waits before unread text would scroll away. The error is io.EOF if the student quits.
func (p *pager) flush() error {
	text := p.pending.String()
	p.pending.Reset()
	next := text // the first line needs room for all
	for line := range strings.Lines(text) {
		columns, rows := p.size()
		needed := rowsOf(cmp.Or(next, line), columns) + rowsOf(morePrompt, columns)
		next = ""
		if rows > 0 && p.unread > 0 && p.unread+needed > rows {
			if err := p.wait(); err != nil {
				return err
			}
		}
		if _, err := io.WriteString(p.out, line); err != nil {
			return err
		}
		p.unread += rowsOf(line, columns)
	}
	return nil
}

// skip shows the pending text without waiting, because the student has read it before.
func (p *pager) skip() error {
	_, err := p.pending.WriteTo(p.out)
	return err
}

func (p *pager) wait() error {
	line, err := p.read(morePrompt)
	if p.quits(line) {
		return io.EOF
	}
	return err
}

// quits reports whether a line ends the lesson. In a pipe none does.
func (p *pager) quits(line string) bool { return p.size != nil && (line == "q" || line == "quit") }

// read prompts for a line, and returns it trimmed and in lower case. The error is io.EOF at the end of the input.
func (p *pager) read(prompt string) (string, error) {
	fmt.Fprint(p.out, prompt)
	p.unread = 0
	typed, err := p.in.ReadSlice('\n')
	line := strings.ToLower(strings.Trim(strings.TrimSpace(string(typed)), ")"))
	switch {
	case errors.Is(err, bufio.ErrBufferFull):
		return "", fmt.Errorf("cannot read the answers: a line is longer than %d bytes; type one letter", len(typed))
	case err != nil && line == "":
		fmt.Fprintln(p.out)
		return "", io.EOF
	}
	return line, nil
}

// rowsOf is how many rows a text takes in a terminal that wraps long lines.
func rowsOf(text string, columns int) int {
	rows := 0
	for line := range strings.Lines(text) {
		rows++
		used := 0
		for _, r := range line {
			used += cellsOf(r)
			if columns > 0 && used > columns {
				rows++
				used = cellsOf(r)
			}
		}
	}
	return rows
}

func cellsOf(r rune) int {
	switch kind := width.LookupRune(r).Kind(); {
	case r == '\n' || unicode.Is(unicode.Mn, r):
		return 0
	case kind == width.EastAsianWide || kind == width.EastAsianFullwidth:
		return 2
	}
	return 1
}
