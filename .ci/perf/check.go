package main

import (
	"errors"
	"fmt"
	"io"
	"strings"
)

var errExceeded = errors.New("over the limit in .ci/perf/sections.go")

// check prints a line for each row with a limit, and returns errExceeded if any row's best try is above it.
func check(out io.Writer, m *meter, picked []section) error {
	rows := limited(picked)
	if len(rows) == 0 {
		return fmt.Errorf("nothing to check: no row of %s has a limit", names(picked))
	}
	var exceeded []string
	for _, r := range rows {
		x, err := m.best(r)
		if err != nil {
			return err
		}
		verdict := "ok"
		if x > r.limit {
			verdict, exceeded = "FAIL", append(exceeded, r.what)
		}
		fmt.Fprintf(out, "%-4s %7s  limit %7s  %s\n", verdict, r.unit.format(x), r.unit.format(r.limit), r.what)
	}
	if len(exceeded) > 0 {
		return fmt.Errorf("%w: %s", errExceeded, strings.Join(exceeded, "; "))
	}
	return nil
}

func limited(picked []section) (rows []row) {
	for _, s := range picked {
		for _, r := range s.rows {
			if r.limit > 0 {
				rows = append(rows, r)
			}
		}
	}
	return rows
}
