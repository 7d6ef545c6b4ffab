package lesson

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"distsim/cmd/simctl/internal/whatif"
	"distsim/internal/describe/story"
	"distsim/internal/explain/counterfactual"
)

// Exhibit is what a directive shows: lines, and below them a story, an explanation or a table.
type Exhibit struct {
	Lines []string                    `json:"lines,omitempty"`
	Story *story.Story                `json:"story,omitempty"`
	Run   *whatif.Path                `json:"run,omitempty"` // that the story tells; nil for a recording
	Why   *counterfactual.Explanation `json:"why,omitempty"`
	Table *Table                      `json:"table,omitempty"`
	Hint  string                      `json:"hint,omitempty"` // about the site's controls; a terminal does not show it

	Stretch *Stretch `json:"stretch,omitempty"` // of Run
	Beside  *Exhibit `json:"beside,omitempty"`  // a second run, to compare with
}

// Table is a measure over many seeds, with a row for each value of a parameter.
type Table struct {
	Head []string `json:"head"`
	Rows []Row    `json:"rows"`
}

// Row has a value, and either its figures or how many runs broke the promise.
type Row struct {
	Cells  []string `json:"cells"`
	Broken int      `json:"broken"`
	Of     int      `json:"of"` // 0 beside figures
}

// WriteText writes the exhibit for a terminal of a width; 0: any.
func (x *Exhibit) WriteText(w io.Writer, width int) error {
	for _, line := range x.Lines {
		fmt.Fprintln(w, line)
	}
	switch {
	case x.Beside != nil:
		return x.writePair(w, width)
	case x.Story != nil:
		return x.Story.WriteText(w, width)
	case x.Why != nil:
		return x.Why.WriteText(w, width)
	case x.Table != nil:
		return x.Table.writeText(w)
	}
	return nil
}

// writePair writes two runs, one below the other.
func (x *Exhibit) writePair(w io.Writer, width int) error {
	if x.Story != nil {
		if err := x.Story.WriteText(w, width); err != nil {
			return err
		}
	}
	fmt.Fprintf(w, "\nThe same seed with `%s`:\n", strings.Join(x.Beside.Run.Changes, ", "))
	return x.Beside.WriteText(w, width)
}

func (t *Table) writeText(w io.Writer) error {
	const bar = 20 // characters, when all runs break the promise
	columns := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintf(columns, "  %s\n", strings.Join(t.Head, "\t"))
	for _, r := range t.Rows {
		line := "  " + strings.Join(r.Cells, "\t")
		if r.Of > 0 {
			line += fmt.Sprintf("\t%3d of %d  %s", r.Broken, r.Of, strings.Repeat("█", (r.Broken*bar+r.Of-1)/r.Of))
		}
		fmt.Fprintln(columns, strings.TrimRight(line, " "))
	}
	return columns.Flush()
}
