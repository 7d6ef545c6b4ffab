// Package experiment presents the result of running one test or scenario for several values of a setting.
package experiment

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"distsim/faults"
)

// A Table has one row for each value. Its JSON is that of simctl run --json for a Go test.
type Table struct {
	Version  int        `json:"version"`
	Param    string     `json:"param"`
	Measures []string   `json:"measures"` // the first is plotted
	Heading  []string   `json:"heading"`
	Rows     [][]string `json:"rows"`
	Failed   bool       `json:"failed"` // some row has not passed
	Plot     Plot       `json:"-"`
}

// Version is that of the JSON of a Table.
const Version = 1

// String is the table and its plot.
func (t *Table) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Measured: %s\n", strings.Join(t.Measures, ", "))
	w := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range append([][]string{t.Heading}, t.Rows...) {
		row = slices.Clone(row)
		for i := 1; i < len(row); i++ {
			if name := t.Heading[i]; name == "runs" || name == "never" { // counts are aligned on the right
				row[i] = fmt.Sprintf("%*s", len(name), row[i])
			}
		}
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	_ = w.Flush() // a Builder does not fail
	b.WriteString("\n")
	if len(t.Measures) > 1 {
		fmt.Fprintf(&b, "%s:\n", t.Measures[0])
	}
	return b.String() + t.Plot.String()
}

// A Runner runs an experiment, with some other parameters and from a seed on. The zero Runner is none.
type Runner struct {
	Param string // that it varies
	Run   func(params []faults.Param, from uint64) (*Table, error)
}
