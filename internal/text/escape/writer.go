package escape

import (
	"io"
	"strings"
	"sync"
	"unicode/utf8"
)

// Writer applies Text to everything written to it. It is safe for concurrent use.
type Writer struct {
	mu      sync.Mutex
	w       io.Writer
	partial string // the start of a character that the next Write completes
}

// NewWriter returns a Writer that writes to w.
func NewWriter(w io.Writer) *Writer { return &Writer{w: w} }

// Write implements io.Writer.
func (w *Writer) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	s := w.partial + string(p)
	end := len(s)
	for i := max(0, end-utf8.UTFMax+1); i < end; i++ {
		if !utf8.FullRuneInString(s[i:]) {
			end = i
		}
	}
	w.partial = s[end:]
	if _, err := io.WriteString(w.w, Text(s[:end])); err != nil {
		return 0, err
	}
	return len(p), nil
}

// Arguments returns a writer that spells out the line breaks of command-line arguments wherever the
// output repeats them, which Text cannot tell from the output's own. It looks for each element of a
// path separately, as paths are cleaned and joined before they are printed.
func Arguments(w io.Writer, args []string) io.Writer {
	var pairs []string
	for _, arg := range args {
		for _, part := range strings.FieldsFunc(arg, func(r rune) bool { return strings.ContainsRune(`/\=,`, r) }) {
			if strings.Contains(part, "\n") {
				pairs = append(pairs, part, Line(part), Text(part), Line(part))
			}
		}
	}
	if pairs == nil {
		return w
	}
	return replacing{w, strings.NewReplacer(pairs...)}
}

type replacing struct {
	w io.Writer
	r *strings.Replacer
}

func (r replacing) Write(p []byte) (int, error) {
	if _, err := io.WriteString(r.w, r.r.Replace(string(p))); err != nil {
		return 0, err
	}
	return len(p), nil
}
