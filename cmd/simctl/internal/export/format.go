package export

import (
	"bufio"
	"bytes"
	"io"

	"distsim/internal/describe/portable"
	"distsim/internal/lazyregexp"
	"distsim/internal/report/historypage"
	"distsim/internal/report/page"
)

// Run is what can be exported: a run that kept its records.
type Run = page.Run

// Format is a way to write a run.
type Format struct {
	Name  string
	Shows string // what it is for, in a few words

	// Values says that the format needs the values of operations. Those of a run in another
	// process are texts.
	Values bool

	write func(w io.Writer, r *Run) error
	is    func(start []byte) bool
}

// Formats lists them all.
func Formats() []Format {
	return []Format{
		{Name: "jsonl", Shows: "the whole run as JSON lines, for programs", write: jsonLines, is: startsWith(`{"format":"` + portable.Format + `"`)},
		{Name: "perfetto", Shows: "a timeline for ui.perfetto.dev", write: perfettoTrace, is: startsWith(perfettoStart)},
		{Name: "shiviz", Shows: "a log with vector clocks for ShiViz", write: shiviz, is: startsWith(shivizLine)},
		{Name: "mermaid", Shows: "a sequence diagram of the events that led to the violation", write: mermaid, is: startsWith("sequenceDiagram\n%% ")},
		{Name: "jepsen", Shows: "the history in EDN, for simctl check; with --key, for Knossos too", Values: true, write: jepsen, is: isJepsen},
		{Name: "porcupine", Shows: "Porcupine's visualization of the history and the orders it tried", write: porcupinePage, is: isPorcupine},
		{Name: "html", Shows: "the HTML report, as --html writes it", write: wholePage, is: page.Is},
	}
}

// Is reports whether a file that starts with these bytes was written in this format.
func (f Format) Is(start []byte) bool { return f.is(start) }

func startsWith(text string) func([]byte) bool {
	return func(start []byte) bool { return bytes.HasPrefix(start, []byte(text)) }
}

var (
	jepsenStart    = lazyregexp.New(`^\{:process [^\n]*:time \d+,? :index 0\}\n`)
	porcupineStart = lazyregexp.New(`^<!doctype html>(\s*<(html|head|meta)\b[^>]*>)*\s*<title>Porcupine</title>`)
)

func isJepsen(start []byte) bool    { return jepsenStart.Match(start) }
func isPorcupine(start []byte) bool { return porcupineStart.Match(start) }

// Write writes a run in this format. Equal runs give equal bytes.
func (f Format) Write(w io.Writer, r *Run) error {
	out := bufio.NewWriterSize(w, 1<<16)
	if err := f.write(out, r); err != nil {
		return err
	}
	return out.Flush()
}

func wholePage(w io.Writer, r *Run) error { return page.Write(w, *r) }

func porcupinePage(w io.Writer, r *Run) error { return historypage.Write(w, r.Result) }
