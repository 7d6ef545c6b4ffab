package cli

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"distsim/scenarios"
)

// showHunt prints what a hunt found.
func (a *app) showHunt(rep *scenarios.HuntReport, f *huntFlags) {
	a.out.printf("hunt %s, %s: %s\n\n", printable(rep.Scenario), f.seeds.heading(), printable(outcome(rep)))
	if len(rep.Failures) > 0 {
		a.showFailures(rep, f.keep)
	}
	if len(rep.Measures) > 0 {
		a.showMeasures(rep)
	}
	for _, line := range a.huntFacts(rep, f) {
		a.out.printf("%-11s%s\n", line.name, printable(line.text))
	}
	fmt.Fprintf(a.err, "%s in %v\n", scenarios.Plural(rep.Ran, "seed"), time.Duration(rep.WallNS).Round(time.Millisecond))
}

// showFailures lists the failing seeds, or with --keep-going the first one of each cause.
func (a *app) showFailures(rep *scenarios.HuntReport, grouped bool) {
	head := []any{"seed", "property", "detail"}
	if grouped {
		head = append([]any{"runs"}, head...)
	}
	t := a.sheet(head...)
	wide := 0
	var firsts []scenarios.Failure
	for _, c := range rep.Causes {
		x := *firstOf(rep, c)
		row := []any{x.Seed, printable(x.Property), oneLine(x.Detail)}
		if grouped {
			row = append([]any{len(c.Seeds)}, row...)
		}
		t.row(row...)
		wide = max(wide, len(x.Property))
		firsts = append(firsts, x)
	}
	t.wrap(len(head), wide+20)
	a.out.printf("%s\n", t)
	for _, x := range firsts {
		a.out.printf("%s\n", a.replayFound(x))
		if x.Small != nil {
			a.out.printf("%s\n", a.replaySmall(x))
		}
	}
	a.out.printf("\n")
}

// replayFound is the command that repeats a run, from its plan if one was written.
func (a *app) replayFound(x scenarios.Failure) string {
	if x.Artifact != "" {
		return a.command("replay", asPath(x.Artifact))
	}
	if len(x.Replay) == 0 { // it does not repeat
		return ""
	}
	if _, ok := scenarios.Find(a.scenarios, x.Replay[1]); !ok { // replay SCENARIO …
		return ""
	}
	return a.command(x.Replay...)
}

// outcome says in words what the exit code says.
func outcome(rep *scenarios.HuntReport) string {
	switch rep.Exit() {
	case exitOK:
		return "as declared"
	case exitInterrupted:
		return "interrupted"
	case 3:
		if rep.Doubtful != nil {
			return fmt.Sprintf("undecided: the checkers could not judge seed %d", *rep.Doubtful)
		}
		return "undecided"
	}
	switch {
	case rep.Setback != nil:
		return "not as declared: " + rep.Setback.Detail
	case len(rep.Failures) > 0:
		return fmt.Sprintf("not as declared: seed %d fails", rep.Failures[0].Seed)
	case rep.Missing > 0:
		return fmt.Sprintf("not as declared: seed %d lacks the violation that every run should show", *rep.Lacking)
	case rep.Vacuous() != "":
		return "not as declared: " + rep.Vacuous()
	case len(rep.Coverage.Missing()) > 0:
		return fmt.Sprintf("not as declared: no run has had %s", rep.Coverage.Missing()[0].What)
	default:
		return "not as declared: no run shows the violation that some runs should show"
	}
}

func (a *app) huntFacts(rep *scenarios.HuntReport, f *huntFlags) []fact {
	out := []fact{
		{"covered", fmt.Sprintf("%s (%s)", rep.Covered, scenarios.Plural(rep.Ran, "run"))},
		{"failures", fmt.Sprintf("%d undeclared%s", len(rep.Failures), causesOf(rep, f))},
		{"declared", fmt.Sprintf("%s with declared violations%s, %s missing an expected violation", scenarios.Plural(rep.Declared, "run"), seenSeeds(rep), scenarios.Plural(rep.Missing, "run"))},
	}
	if len(rep.Seen) > 0 {
		out = append(out, fact{"replay", a.replayFound(rep.Seen[0])})
		if rep.Seen[0].Small != nil {
			out = append(out, fact{"", a.replaySmall(rep.Seen[0])})
		}
	}
	out = append(out, []fact{
		{"undecided", fmt.Sprint(rep.Undecided) + firstUndecided(rep)},
		{"events", fmt.Sprintf("%d in %v of virtual time", rep.Events, time.Duration(rep.VirtualNS))},
	}...)
	out = append(out, selectionFacts(rep, f)...)
	if len(rep.Stuck) > 0 {
		out = append(out, fact{"stuck", fmt.Sprintf("seed %d was under way long after time was up; what comes after it was not judged", rep.Stuck[0])})
	}
	out = append(out, coverageFacts(&rep.Coverage)...)
	for _, d := range append(rep.Coverage.Missing(), rep.Coverage.Open()...) {
		out = append(out, fact{"demand", d.String()})
	}
	if len(f.set) > 0 {
		out = append(out, fact{"params", strings.TrimSpace(f.set.String())})
	}
	return out
}

// firstUndecided says why the first undecided run is.
func firstUndecided(rep *scenarios.HuntReport) string {
	if rep.Doubtful == nil || rep.Reason == "" {
		return ""
	}
	return fmt.Sprintf("; seed %d: %s", *rep.Doubtful, oneLine(rep.Reason))
}

// causesOf says how many causes the failures seem to have, and where the plans of all are.
func causesOf(rep *scenarios.HuntReport, f *huntFlags) string {
	if len(rep.Causes) == len(rep.Failures) {
		return ""
	}
	return fmt.Sprintf(" with %s; all plans are in %s", scenarios.Plural(len(rep.Causes), "cause"), asPath(f.out))
}

// mostSeeds is how many seeds a line names.
const mostSeeds = 5

// seenSeeds names the first runs with declared violations, if there are any.
func seenSeeds(rep *scenarios.HuntReport) string {
	named := rep.Seen[:min(mostSeeds, len(rep.Seen))]
	if len(named) == 0 {
		return ""
	}
	seeds := make([]string, len(named))
	for i, x := range named {
		seeds[i] = strconv.FormatUint(x.Seed, 10)
	}
	line := strings.Join(seeds, ", ")
	if more := rep.Declared - uint64(len(named)); more > 0 {
		line += fmt.Sprintf(" and %d more", more)
	}
	if rep.Declared == 1 {
		return " (seed " + line + ")"
	}
	return " (seeds " + line + ")"
}
