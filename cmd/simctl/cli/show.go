package cli

import (
	"fmt"
	"strings"
	"time"

	"distsim/scenarios"
	"distsim/sim/input/escape"
)

// showReport prints the verdict on one run.
func (a *app) showReport(r *scenarios.Report) {
	fmt.Fprintf(a.colored(), "%s, seed %d: %s%s\n\n", printable(r.Scenario), r.Seed, a.term.verdict(r.Verdict), asDeclared(r))
	t := a.sheet("property", "declared", "verdict", "at", "detail")
	wide := 0
	for _, p := range r.Properties {
		t.row(printable(p.Name), p.Declared, a.term.verdict(p.Verdict), instant(p), oneLine(p.Detail))
		wide = max(wide, len(p.Name)+len(p.Declared))
	}
	t.wrap(5, wide+36)
	fmt.Fprintln(a.colored(), t)
	for _, line := range facts(r) {
		a.out.printf("%-9s%s\n", line.name, line.text)
	}
	showUnapplied(a.out, r.Unapplied)
}

// showUnapplied lists the first parts of a plan that had no effect on its run, and counts the others.
func showUnapplied[T any](out *results, all []T) {
	for _, line := range escape.List(all) {
		out.printf("not applied: %s\n", line)
	}
}

// asDeclared says in words what as_declared and the exit code say.
func asDeclared(r *scenarios.Report) string {
	switch {
	case r.OutsideOf != "":
		return "; nothing is declared about runs outside the model (" + oneLine(r.OutsideOf) + ")"
	case r.AsDeclared == nil:
		return ", undecided"
	case *r.AsDeclared:
		return ", as declared"
	default:
		return ", not as declared"
	}
}

func instant(p scenarios.PropertyReport) string {
	if p.AtNS == 0 {
		return "-"
	}
	return time.Duration(p.AtNS).String()
}

type fact struct{ name, text string }

// facts are the lines below the table.
func facts(r *scenarios.Report) []fact {
	h := r.History
	phases := make([]string, len(r.Phases))
	for i, p := range r.Phases {
		phases[i] = fmt.Sprintf("%s %v to %v", p.Name, time.Duration(p.FromNS), time.Duration(p.ToNS))
	}
	list := settings(r.Params)
	out := []fact{
		{"history", fmt.Sprintf("%s: %d ok, %d failed, %d unknown", scenarios.Plural(h.Ops, "operation"), h.OK, h.Failed, h.Unknown)},
	}
	if c := r.CutShort; c != nil {
		out = append(out, fact{"workload", fmt.Sprintf("cut short: the run ended when %d of %s were begun", c.Begun, scenarios.Plural(c.Asked, "operation"))})
	}
	out = append(out, fact{"phases", strings.Join(phases, ", ")})
	out = append(out, livenessFacts(r)...)
	if r.Coverage != nil {
		c := *r.Coverage
		c.Outcomes = nil // the history line has them
		out = append(out, coverageFacts(&c)...)
	}
	out = append(out, fact{"events", fmt.Sprintf("%d in %v of virtual time", r.Events, r.Duration())}, fact{"hash", r.TraceHash})
	if len(list) > 0 {
		out = append(out, fact{"params", list.String()})
	}
	return append(out, fact{"replay", r.Replay})
}

// explainPanic shows on stderr where the code under test panicked: a stack
// differs between builds, so it is a diagnostic, not a result.
func (a *app) explainPanic(r *scenarios.Report) {
	for _, p := range r.Properties {
		if p.Violation.Stack != "" {
			fmt.Fprintf(a.err, "%s: %s\n%s\n", p.Name, printable(p.Detail), p.Violation.Stack)
		}
	}
}
