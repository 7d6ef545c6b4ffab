package main

import (
	"errors"
	"fmt"
	"io"
)

// printTables prints each section as Markdown as soon as it is measured. A missed goal is no error.
// It returns the figures as the table of a record.
func printTables(out io.Writer, m *meter, picked []section) (measured [][]string, err error) {
	measured = [][]string{{"section", "measurement", "result"}}
	for _, s := range picked {
		table := fmt.Sprintf("| %s | goal | measured | |\n|---|---|---|---|\n", s.title)
		for _, r := range s.rows {
			x, err := m.median(r)
			figure, verdict := r.unit.format(x), r.goal.verdict(x)
			if errors.Is(err, errSkipped) {
				figure, verdict = "", err.Error()
			} else if err != nil {
				return nil, err
			}
			measured = append(measured, []string{s.title, r.what, figure})
			table += fmt.Sprintf("| %s | %s | %s | %s |\n", r.what, r.goal.format(r.unit), figure, verdict)
		}
		fmt.Fprintln(out, table)
	}
	return measured, nil
}
