package render

import (
	"fmt"
	"io"
	"slices"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

// A problem is that of the first test that has it.
type problem struct {
	stress.Tolerated
	test   *stress.TestReport
	others int
}

// toleratedIn lists each problem once.
func toleratedIn(tests []stress.TestReport) (all []*problem) {
	bySummary := map[string]*problem{}
	for _, t := range tests {
		for _, w := range t.Tolerated {
			if first := bySummary[w.Summary]; first != nil {
				first.others++
				continue
			}
			bySummary[w.Summary] = &problem{Tolerated: w, test: &t}
			all = append(all, bySummary[w.Summary])
		}
	}
	return all
}

// Tolerated prints the tolerated problems of some tests.
func Tolerated(out io.Writer, tests ...stress.TestReport) {
	all := toleratedIn(tests)
	if all == nil {
		return
	}
	fmt.Fprintln(out)
	for _, w := range all {
		where := fmt.Sprintf("in %d of %s of %s", w.Count, english.Amount(w.test.Runs, "seed"), w.test.Name)
		if w.others > 0 {
			where += ", and in " + english.Amount(w.others, "more test")
		}
		fmt.Fprintf(out, "note: %s\n  %s\n  replay: %s\n", escape.Line(w.Summary), where, w.Replay)
	}
	if slices.ContainsFunc(all, func(w *problem) bool { return w.Kind != stress.SilenceKind }) {
		fmt.Fprintln(out, "The course's tests accept goroutines that stay blocked. --leaks all makes them failures, and --leaks off skips the check.")
	}
}
