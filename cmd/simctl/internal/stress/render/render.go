// Package render writes the text of stress reports, for the terminal, go test's events and JUnit XML.
package render

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

const shownSkipped = 8

// Package prints the tests of a package, below its name if it is titled.
func Package(out io.Writer, rep *stress.Report, titled, verbose bool) {
	if titled && (len(rep.Tests) > 0 || rep.Error != "") {
		fmt.Fprintf(out, "\npackage %s: %s\n", escape.Line(rep.Package), Counts(rep))
		showIndented(out, "error", stackLines(rep.Error), len(rep.Error))
	}
	others, leaked := splitLeaks(rep.Tests)
	for _, t := range slices.Concat(others, leaked) {
		if own := ownPart(&t); own != nil {
			showOnce(out, *own, verbose)
		}
		for _, sub := range t.Subtests {
			showOnce(out, sub, verbose)
		}
	}
	showSkipped(out, rep)
	showIdle(out, rep)
	Tolerated(out, rep.Tests...)
}

// splitLeaks sets the tests apart that fail only for leaks.
func splitLeaks(tests []stress.TestReport) (others, leaked []stress.TestReport) {
	for _, t := range tests {
		if t.OnlyLeaks {
			leaked = append(leaked, t)
		} else {
			others = append(others, t)
		}
	}
	return others, leaked
}

// Counts is "1 of 5 tests failed, 3 passed, 1 skipped (500 runs)".
func Counts(rep *stress.Report) string {
	const leaked = "leaked"
	counts := map[string]int{}
	for _, t := range rep.Tests {
		if t.OnlyLeaks {
			t.Result = leaked
		}
		counts[t.Result]++
	}
	var parts []string
	for _, c := range [][2]string{
		{stress.Fail, "failed"}, {leaked, "leaked goroutines"}, {stress.OverTime, "reached a limit of time"}, {stress.Pass, "passed"}, {stress.Inconclusive, "inconclusive"},
		{stress.Unsupported, "unsupported"}, {stress.Skip, "skipped"}, {stress.NotRun, "not run"},
	} {
		switch n := counts[c[0]]; {
		case n > 0 && parts == nil:
			parts = append(parts, fmt.Sprintf("%d of %s %s", n, english.Amount(len(rep.Tests), "test"), c[1]))
		case n > 0:
			parts = append(parts, fmt.Sprintf("%d %s", n, c[1]))
		}
	}
	if n := len(toleratedIn(rep.Tests)); n > 0 {
		parts = append(parts, english.Amount(n, "tolerated problem"))
	}
	return fmt.Sprintf("%s (%s)", cmp.Or(strings.Join(parts, ", "), "no test ran"), english.Amount(rep.Runs, "run"))
}

// ownPart returns what a test has shown apart from its subtests, or nil.
func ownPart(t *stress.TestReport) *stress.TestReport {
	switch {
	case t.Itself == nil, t.Itself.Failed == 0 && t.Itself.Result == t.Result:
		return t
	case t.Itself.Failed > 0:
		return t.Itself
	}
	return nil
}

// showOnce is showTest without the failures that the entry of another test covers, unless it is verbose.
func showOnce(out io.Writer, t stress.TestReport, verbose bool) {
	covered := func(f stress.Failure) bool { return f.SameAs != "" && !verbose }
	if t.Result != stress.Fail && t.Result != stress.OverTime && len(t.Failures) > 0 && covered(t.Failures[0]) {
		return
	}
	t.Failures = slices.DeleteFunc(slices.Clone(t.Failures), covered)
	showTest(out, &t, verbose)
}

func showTest(out io.Writer, t *stress.TestReport, verbose bool) {
	switch t.Result {
	case stress.Unsupported, stress.Inconclusive:
		first := &t.Failures[0]
		fmt.Fprintf(out, "\n%s: %s; it fails on %s\n", t.Name, t.Result, failingSeeds(t))
		fmt.Fprintf(out, "  %s\n  %s: %s\n", escape.Line(t.Reason), first.Kind, escape.Line(first.Summary))
		showAlike(out, first)
		fmt.Fprintf(out, "  replay: %s\n", first.Example.Replay)
	case stress.Fail, stress.OverTime:
		for i := range t.Failures {
			showFailure(out, t, &t.Failures[i])
		}
	default:
		if verbose || t.Unset != nil || t.Reason != "" {
			fmt.Fprintf(out, "\n%s: %s (%s)\n", t.Name, strings.ReplaceAll(t.Result, "_", " "), cmp.Or(t.Reason, english.Amount(t.Runs, "seed")))
		}
		if t.Unset != nil {
			fmt.Fprintf(out, "  it reads variables that it does not get; to pass them, add --env %s\n", escape.Line(strings.Join(t.Unset, " --env ")))
		}
		if verbose {
			showIndented(out, "output", t.Output, len(t.Output))
		}
	}
}

// failingSeeds is "every seed" or "2 of 4 seeds".
func failingSeeds(t *stress.TestReport) string {
	if t.Failed < t.Runs && t.Failures[0].Computing != "" {
		return fmt.Sprintf("%d of %s", t.Failed, english.Amount(t.Runs, "seed"))
	}
	return "every seed"
}

// showSkipped names the tests that have skipped themselves, which some do only in a guest.
func showSkipped(out io.Writer, rep *stress.Report) {
	var names []string
	for _, t := range rep.Tests {
		if t.Result == stress.Skip {
			names = append(names, t.Name)
		}
	}
	if len(names) > shownSkipped {
		names = append(names[:shownSkipped], "…")
	}
	if names != nil {
		fmt.Fprintf(out, "\nskipped: %s\n", strings.Join(names, ", "))
	}
}

// showIdle prints each note once.
func showIdle(out io.Writer, rep *stress.Report) {
	tests := map[string][]string{}
	for _, t := range rep.Tests {
		for _, note := range t.Notes {
			tests[note] = append(tests[note], t.Name)
		}
	}
	if len(tests) > 0 {
		fmt.Fprintf(out, "\n")
	}
	for _, note := range slices.Sorted(maps.Keys(tests)) {
		who := tests[note][0]
		if n := len(tests[note]) - 1; n > 0 {
			who += " and " + english.Amount(n, "more test")
		}
		fmt.Fprintf(out, "note: %s: %s\n", who, escape.Line(note))
	}
}
