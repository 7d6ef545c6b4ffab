package render

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"strings"
	"text/tabwriter"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/sim/input/escape"
)

// How much of a failure a sweep prints. Its replay prints all.
const shownSeeds, shownOutput, shownStack = 8, 30, 60

// Run prints the whole of a single run.
func Run(out io.Writer, e *stress.Example, notes []string) {
	fmt.Fprintf(out, "  stalls: %s\n", escape.Line(stallsOf(e)))
	stack := stackLines(e.Stack)
	showIndented(out, "output", e.Output, len(e.Output))
	showIndented(out, "stacks", stack, len(stack))
	showIndented(out, "server errors", e.ServerErrors, len(e.ServerErrors))
	showInterleaving(out, e.Interleaving)
	showIndented(out, "notes", notes, len(notes))
	fmt.Fprintf(out, "  trace hash: %s\n", e.Hash)
}

func showInterleaving(out io.Writer, steps []stress.Step) {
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

func showFailure(out io.Writer, t *stress.TestReport, f *stress.Failure) {
	e := &f.Example
	fmt.Fprintf(out, "\n%s: %s in %d of %s: %s\n", cmp.Or(f.Subtest, t.Name), f.Kind, f.Count, amount(t.Runs, "seed"), someSeeds(f))
	fmt.Fprintf(out, "  %s\n", escape.Line(f.Summary))
	if t.Reason != "" {
		fmt.Fprintf(out, "  %s\n", t.Reason)
	}
	fmt.Fprintf(out, "  stalls: %s\n", escape.Line(stallsOf(e)))
	showIndented(out, "output", e.Output, shownOutput)
	showIndented(out, "stacks", stackLines(e.Stack), shownStack)
	showIndented(out, "server errors", e.ServerErrors, shownOutput)
	showInterleaving(out, e.Interleaving)
	if f.Diverges {
		fmt.Fprintf(out, "  warning: a second run had another trace hash, so the replay may differ; the test may depend on memory addresses\n")
	}
	where := ""
	if strings.Contains(e.Replay, " -args ") {
		where = " before -args"
	}
	fmt.Fprintf(out, "  replay: %s\n  debug:  add --debug%s to run it under Delve\n", e.Replay, where)
}

func someSeeds(f *stress.Failure) string {
	var words []string
	for _, seed := range f.Seeds[:min(len(f.Seeds), shownSeeds)] {
		words = append(words, fmt.Sprint(seed))
	}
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
	var names []string
	for _, line := range e.Lines {
		names = append(names, path.Base(line))
	}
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
func showIndented(out io.Writer, title string, lines []string, most int) {
	if len(lines) > 0 {
		fmt.Fprintf(out, "  %s:\n", title)
	}
	for i, line := range lines {
		switch omitted := len(lines) - most; {
		case i < most/2 || i >= most/2+omitted:
			fmt.Fprintf(out, "%s\n", strings.TrimRight("    "+escape.Line(strings.ReplaceAll(line, "\t", "    ")), " "))
		case i == most/2:
			fmt.Fprintf(out, "    … %s, which the replay prints\n", amount(omitted, "more line"))
		}
	}
}
