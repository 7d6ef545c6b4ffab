package planfile

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"distsim/internal/lazyregexp"
)

// foreign blames an error of syntax on what is no YAML, if there is such a thing on its line or
// before it: the parser stumbles over it later, or calls it something else.
func foreign(data []byte, err error) error {
	var e *Error
	if !errors.As(err, &e) {
		return err
	}
	text := strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(string(data))
	lines := strings.SplitN(text, "\n", e.Line+1)
	hint := ""
	for i, line := range lines[:min(e.Line, len(lines))] {
		near := i >= e.Line-2 // the line of the error, or the one before
		if column, msg := notYAML(line, near); msg != "" {
			return &Error{e.File, i + 1, column, msg}
		}
		if what := odd(line); near && !strings.Contains(e.Msg, what) {
			hint = fmt.Sprintf("; on line %d, %s", i+1, what)
		}
	}
	return &Error{e.File, e.Line, e.Column, e.Msg + hint}
}

const rapidFailFile = "this is a fail file of rapid, not a plan; go test repeats it by itself. A failing test of package simtest also saves a plan, and prints its path"

// isRapidFailFile reports whether the first line below the comments is rapid's version and seed, such as v0.4.8#57.
func isRapidFailFile(data []byte) bool {
	for line := range bytes.Lines(data) {
		if line = bytes.TrimSpace(line); len(line) > 0 && line[0] != '#' {
			return rapidHeader.Match(line)
		}
	}
	return false
}

var rapidHeader = lazyregexp.New(`^v\d+\.\d+\.\d+#\d+$`)

const slashes = "comments begin with #, not with // or /*"

// notYAML says what a line has that no plan has, and where. Some of it is only worth telling
// near an error: elsewhere it may be meant.
func notYAML(line string, near bool) (column int, msg string) {
	switch begins := strings.TrimLeft(line, " \t"); {
	case strings.HasPrefix(begins, "```"), strings.HasPrefix(begins, "~~~"):
		return 1, "this line is Markdown, not part of the plan; remove the lines with " + begins[:3]
	case strings.HasPrefix(line, "<<<<<<< "), strings.HasPrefix(line, ">>>>>>> "):
		return 1, "this is a git conflict marker; keep one side of the conflict and remove the markers"
	case strings.HasPrefix(line, ">"):
		return 1, "this line is quoted, as in an email; remove the leading >"
	case strings.HasPrefix(strings.ToLower(begins), "<!doctype"), strings.HasPrefix(strings.ToLower(begins), "<html"):
		return 1, "this is a web page; save the plan itself"
	case !near:
		return 0, ""
	case strings.HasPrefix(line, "+"), strings.HasPrefix(line, "@@ "), strings.HasPrefix(line, "diff "):
		return 1, "this line comes from a diff; save the file itself, or remove the diff markers"
	case strings.HasPrefix(begins, "//"), strings.HasPrefix(begins, "/*"):
		return 1 + len(line) - len(begins), slashes
	}
	for _, mark := range []string{" //", " /*"} {
		if at := strings.Index(line, mark); at >= 0 {
			return columnOf(line, at+1), slashes
		}
	}
	if at := strings.Index(line, " #"); at >= 0 && strings.Count(line[:at], "{") > strings.Count(line[:at], "}") {
		return columnOf(line, at+1), "a # after a space begins a comment, which hides the rest of this line; remove the space, or put the text in double quotes"
	}
	return 0, ""
}

func columnOf(line string, at int) int { return 1 + utf8.RuneCountInString(line[:at]) }
