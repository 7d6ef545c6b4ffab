package main

import (
	"cmp"
	"fmt"
	"io"
	"text/tabwriter"
	"time"
)

// A result is how a hunt has ended.
type result string

const (
	found     result = "found"           // a plan fails, and passes on the fixed version
	failsBoth result = "fixed fails too" // so it shows another defect, or a false alarm
	missed    result = "not found"
	fails     result = "fails"  // with -fixed
	passes    result = "passes" // likewise
	broken    result = "error"
)

type row struct {
	library, version string
	result           result
	property         string // "" without a failure
	seed             uint64 // of the failure
	seeds            int    // that have ended
	shared           int    // failures whose plans fail on the fixed version too
	cpu              time.Duration
	skipped          bool // the bug cannot show on this machine, and the result says why
}

func printTable(out io.Writer, rows []row, o options) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "library\tversion\tresult\tproperty\tseed\tseeds\tboth fail\tCPU-s")
	counts := map[result]int{}
	hunted := 0
	for _, r := range rows {
		if r.skipped {
			fmt.Fprintf(w, "%s\t%s\t%s\t-\t-\t-\t-\t-\n", r.library, r.version, r.result)
			continue
		}
		hunted++
		seed := "-"
		if r.property != "" {
			seed = fmt.Sprint(r.seed)
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%d\t%d\t%.1f\n", r.library, r.version, r.result, cmp.Or(r.property, "-"), seed, r.seeds, r.shared, r.cpu.Seconds())
		counts[r.result]++
	}
	w.Flush()
	sum := fmt.Sprintf("Found %d of %d bugs", counts[found], hunted)
	if o.fixed {
		sum = fmt.Sprintf("%d of %d fixed versions pass", counts[passes], hunted)
	}
	if hunted < len(rows) {
		sum += fmt.Sprintf(" (and %d not hunted)", len(rows)-hunted)
	}
	fmt.Fprintf(out, "\n%s, from seed %d and within %g CPU-s each. Logs and plans are in %s.\n", sum, o.base, o.cpu.Seconds(), o.out)
}

// recordOf is the table for a record of testdata/results.
func recordOf(rows []row) [][]string {
	table := [][]string{{"library", "version", "result", "CPU-s"}}
	for _, r := range rows {
		table = append(table, []string{r.library, r.version, string(r.result), fmt.Sprintf("%.0f", r.cpu.Seconds())})
	}
	return table
}
