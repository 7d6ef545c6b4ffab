package render

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
)

// How much of a failure a sweep prints. Its replay prints all.
const shownSeeds, shownAlike, shownOutput, shownStack = 8, 8, 30, 60

// Run prints the whole of a single run.
func Run(out io.Writer, e *stress.Example, notes []string) {
	showTierOrStalls(out, e)
	showPrints(out, e)
	stack := stackLines(e.Stack)
	showIndented(out, "output", e.Output, len(e.Output))
	showIndented(out, "stacks", stack, len(stack))
	showIndented(out, "server errors", e.ServerErrors, len(e.ServerErrors))
	showSteps(out, e, true)
	showIndented(out, "notes", notes, len(notes))
	fmt.Fprintf(out, "  trace hash: %s\n", e.Hash)
}

func showInterleaving(out io.Writer, steps []stress.Step) {
	var text strings.Builder
	table := tabwriter.NewWriter(&text, 0, 0, 2, ' ', 0)
	from := map[int64]string{} // in the latest row of each goroutine
	for _, s := range steps {
		if s.Folded {
			fmt.Fprintf(table, "\t\t\t… %s like those shown\n", english.Amount(s.Omitted, "step"))
		} else if s.Omitted > 0 {
			fmt.Fprintf(table, "\t\t\t… %s\n", english.Amount(s.Omitted, "step"))
		}
		if s.From != "" && (s.Stall || s.From != from[s.Goroutine]) {
			s.Action += " (from " + path.Base(s.From) + ")"
		}
		from[s.Goroutine] = s.From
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
	fmt.Fprintf(out, "\n%s: %s in %d of %s: %s\n", cmp.Or(f.Subtest, t.Name), f.Kind, f.Count, english.Amount(t.Runs, "seed"), someSeeds(f))
	fmt.Fprintf(out, "  %s\n", escape.Line(f.Summary))
	for _, m := range f.OtherMessages {
		fmt.Fprintf(out, "  seed %d has another message: %s\n", m.Seed, escape.Line(m.Summary))
	}
	if t.Reason != "" {
		fmt.Fprintf(out, "  %s\n", t.Reason)
	}
	if f.Computing != "" {
		fmt.Fprintf(out, "  %s\n", f.Computing)
	}
	showAlike(out, f)
	showTierOrStalls(out, e)
	showPrints(out, e)
	showIndented(out, "output", e.Output, shownOutput)
	showIndented(out, "output of go test", f.NativeOutput, len(f.NativeOutput))
	showIndented(out, "stacks", stackLines(e.Stack), shownStack)
	showIndented(out, "server errors", e.ServerErrors, shownOutput)
	showSteps(out, e, false)
	if f.Diverges {
		fmt.Fprintf(out, "  note: a second run had another trace hash, so the replay may differ; the test may depend on memory addresses\n")
	}
	if e.Tier == stress.TierNative {
		fmt.Fprintf(out, "  replay: %s\n", e.Replay)
		return
	}
	where := ""
	if strings.Contains(e.Replay, " -args ") {
		where = " before -args"
	}
	fmt.Fprintf(out, "  replay: %s\n  debug:  add --debug%s to run it under Delve\n", e.Replay, where)
}

// showAlike names the other tests that fail for the same cause.
func showAlike(out io.Writer, f *stress.Failure) {
	if f.SameAs != "" {
		fmt.Fprintf(out, "  the cause is the same as in %s\n", f.SameAs)
	}
	if f.Alike == nil {
		return
	}
	names := strings.Join(f.Alike[:min(len(f.Alike), shownAlike)], ", ")
	if len(f.Alike) > shownAlike {
		names += ", …; -v lists all"
	}
	fmt.Fprintf(out, "  the same cause in %s: %s\n", english.Amount(len(f.Alike), "more test"), names)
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
		names = append(names, path.Base(line)+originsOf(line, e.Interleaving))
	}
	if e.StallNS == 0 {
		return "other goroutines run first at " + strings.Join(names, ", ")
	}
	return fmt.Sprintf("up to %v at %s", time.Duration(e.StallNS), strings.Join(names, ", "))
}

// originsOf names the lines of the test that have led to the stalls at a line, as far as an interleaving shows them.
func originsOf(line string, steps []stress.Step) string {
	var origins []string
	for _, s := range steps {
		if from := path.Base(s.From); s.Stall && s.From != "" && strings.HasSuffix(line, s.Line) && !slices.Contains(origins, from) {
			origins = append(origins, from)
		}
	}
	if origins == nil {
		return ""
	}
	return " (from " + strings.Join(origins, " and ") + ")"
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
			fmt.Fprintf(out, "    … %s, which the replay prints\n", english.Amount(omitted, "more line"))
		}
	}
}
