//go:build !js

package cli

import (
	"fmt"
	"path"
	"strings"
	"text/tabwriter"
	"time"

	"distsim/cmd/simctl/internal/stress"
)

func showInterleaving(out *results, steps []stress.Step) {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	for _, s := range steps {
		if s.Omitted > 0 {
			fmt.Fprintf(table, "\t\t\t… %s\n", amount(s.Omitted, "step"))
		}
		who := "\t"
		if s.Line != "" {
			who = fmt.Sprintf("goroutine %d\t%s", s.Goroutine, path.Base(s.Line))
		}
		fmt.Fprintf(table, "%v\t%s\t%s\n", s.At.Round(time.Microsecond), who, s.Action)
	}
	table.Flush() // to memory
	showIndented(out, "interleaving", stackLines(text.String()), text.Len())
}

func showStressFailure(out *results, t *stress.TestReport, f *stress.Failure) {
	e := &f.Example
	out.printf("\n%s: %s in %d of %s: %s\n", t.Name, f.Kind, f.Count, amount(t.Runs, "seed"), someSeeds(f))
	out.printf("  %s\n", printable(f.Summary))
	if t.Reason != "" {
		out.printf("  %s\n", t.Reason)
	}
	out.printf("  stalls: %s\n", printable(stallsOf(e)))
	showIndented(out, "output", e.Output, shownOutput)
	showIndented(out, "stacks", stackLines(e.Stack), shownStack)
	showInterleaving(out, e.Interleaving)
	if f.Diverges {
		out.printf("  warning: a second run had another trace hash, so the replay may differ; the test may depend on memory addresses\n")
	}
	where := ""
	if strings.Contains(e.Replay, " -args ") {
		where = " before -args"
	}
	out.printf("  replay: %s\n  debug:  add --debug%s to run it under Delve\n", e.Replay, where)
}

func someSeeds(f *stress.Failure) string {
	words := mapped(f.Seeds[:min(len(f.Seeds), shownSeeds)], seedText)
	if f.Count > shownSeeds {
		words = append(words, "…")
	}
	return strings.Join(words, ", ")
}

func stallsOf(e *stress.Example) string {
	if e.LateNS > 0 {
		return fmt.Sprintf("%s; sleeps end up to %v late, as on a busy machine", stalledLines(e), time.Duration(e.LateNS))
	}
	return stalledLines(e)
}

func stalledLines(e *stress.Example) string {
	switch {
	case e.Lines == nil:
		return "a sample of lines"
	case len(e.Lines) == 0:
		return "none"
	}
	names := mapped(e.Lines, path.Base)
	if e.StallNS == 0 {
		return "other goroutines run first at " + strings.Join(names, ", ")
	}
	return fmt.Sprintf("up to %v at %s", time.Duration(e.StallNS), strings.Join(names, ", "))
}

func stackLines(stack string) []string {
	if stack == "" {
		return nil
	}
	return strings.Split(strings.TrimRight(stack, "\n"), "\n")
}

// showIndented prints the first and last of some lines under a title.
func showIndented(out *results, title string, lines []string, most int) {
	if len(lines) > 0 {
		out.printf("  %s:\n", title)
	}
	for i, line := range lines {
		switch omitted := len(lines) - most; {
		case i < most/2 || i >= most/2+omitted:
			out.printf("%s\n", strings.TrimRight("    "+untabbed(line), " "))
		case i == most/2:
			out.printf("    … %s, which the replay prints\n", amount(omitted, "more line"))
		}
	}
}
