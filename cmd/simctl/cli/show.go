package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/internal/doubt"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/plan/noeffect"
	"distsim/internal/run"
	"distsim/internal/text/english"
	"distsim/internal/text/escape"
	"distsim/internal/text/phrase"
	"distsim/scenarios"
)

const verboseFlag = "also print every property, the phases, the coverage, the parameters and the trace hash"

// deliver prints the report on one run, and returns its exit status. If recorded, the run with its trace, is not nil,
// it prints the run's lasso too.
func (a *app) deliver(label string, r *scenarios.Report, recorded *scenarios.Run, asJSON bool) error {
	a.showStacks(r)
	v := runVerdict(r)
	return a.conclude(fmt.Sprintf("%s, seed %d", label, r.Seed), v, asJSON, r, func() { a.showReport(r, v, recorded) })
}

// showReport prints the failure of a run, statistics, and what to do next.
func (a *app) showReport(r *scenarios.Report, v verdict, recorded *scenarios.Run) {
	if note := a.expectationNote(r, v.word()); note != "" {
		a.paragraph(note)
	}
	a.showViolations(r)
	for _, p := range propertiesThat(r, a.hidesStack) {
		a.paragraph("Expected panic: " + oneLine(p.Detail) + " (-v prints the stack)")
	}
	a.showUndecided(r)
	if recorded != nil {
		a.showLasso(recorded)
		a.showLookups(recorded.Result)
	}
	if a.verbose {
		a.showProperties(r)
		lines := append(r.Coverage.Lines(), doubt.Verdict{Notes: r.Coverage.Remarks()}.Lines(1)...)
		if r.Coverage != nil {
			lines = append(lines, r.Coverage.Attempts.Lines()...)
		}
		a.showFacts(facts(r), lines...)
	}
	a.out.printf("\n%s\n", statistics(r))
	if recorded != nil && isOfPlanFile(r) {
		a.showIneffective(r.Coverage)
	}
	a.showCaveats(r)
	a.out.printf("replay: %s\n", r.Replay)
	args, ok := strings.CutPrefix(r.Replay, a.env.Command("replay"))
	if !ok || len(r.Stories) == 0 || !slices.ContainsFunc(r.Properties, scenarios.PropertyReport.IsViolated) {
		return
	}
	if a.env.Budget == 0 { // serve has no such flag
		a.out.printf("browser: %s%s\n", a.env.Command("serve"), args)
	}
	a.out.printf("explain: %s%s\n", a.env.Command("explain"), args)
}

// showLookups lists those that have failed before a violation.
func (a *app) showLookups(r *run.Result) {
	if r == nil || len(r.Findings) == 0 || !r.Evidence().Packets {
		return
	}
	for _, line := range guesttrace.NameLines(r.Trace, r.Findings[0].Seq) {
		a.out.printf("%s\n", printable(line))
	}
}

// expectationNote says what the scenario expects, where the verdict alone would puzzle.
func (a *app) expectationNote(r *scenarios.Report, verdict string) string {
	failsOnSome := func(p scenarios.PropertyReport) bool { return p.Declared == scenarios.SometimesFails.String() }
	switch {
	case r.OutsideOf != "":
		reason, _, _ := strings.Cut(oneLine(r.OutsideOf), "; it allows [")
		return "This plan is outside the scenario's fault model, so the system is not required to survive it: " + reason
	case verdict == verdictMissing:
		return "The scenario expects this violation in every run."
	case verdict == verdictPass && slices.ContainsFunc(r.Properties, failsOnSome):
		return a.failingSeedNote(r.Scenario)
	case verdict == verdictInconclusive && r.Exit() == exitOK:
		return "The exit status is 0, because the scenario allows the undecided properties to fail."
	}
	return ""
}

// exampleSeeds has, for each scenario that is broken on purpose and passes seed 1, a seed that shows what its description says.
var exampleSeeds = map[string]uint64{
	"raft-joint-naive":    34,
	"kv-tombstone":        4,
	"kv-replica-switch":   3,
	"kv-causal-broken":    3,
	"es-projection-naive": 4,
	"es-snapshot-naive":   3,
	"es-upgrade-naive":    3,
	"es-saga-naive":       4,
	"3pc-partition":       5,
	"redlock-clock":       2,
}

// failingSeedNote says how to see a scenario fail that has just passed.
func (a *app) failingSeedNote(scenario string) string {
	if seed, ok := exampleSeeds[scenario]; ok {
		return "This scenario fails on some seeds, such as: " + a.env.Command("run", scenario, "--seed", fmt.Sprint(seed))
	}
	return "This scenario fails on some seeds; 'simctl hunt' finds them."
}

// showUndecided says why each undecided property is.
func (a *app) showUndecided(r *scenarios.Report) {
	for i, p := range propertiesThat(r, isUndecided) {
		if i == 0 {
			a.out.printf("\n")
		}
		a.out.printf("Undecided: %s\n", printable(p.Name)+": "+withBudgetHint(oneLine(p.Detail)))
	}
}

// withBudgetHint adds the remedy to the reason of a checker that has used up its budget.
func withBudgetHint(reason string) string {
	if strings.Contains(reason, "budget") && !strings.Contains(reason, "--budget") {
		return reason + " (raise it with --budget)"
	}
	return reason
}

func (a *app) showProperties(r *scenarios.Report) {
	results := map[string]string{"stalled": "violated", "unknown": "undecided"}
	t := a.sheet("property", "expected", "result", "time", "detail")
	wide := 0
	for _, p := range r.Properties {
		expected := expectation(p.Declared)
		result, detail := cmp.Or(results[p.Verdict], p.Verdict), oneLine(p.Detail)
		if p.Vacuous {
			result, detail = "not tested", "no operation could have violated it"
		}
		t.row(printable(p.Name), expected, a.term.verdict(result), instant(p), detail)
		wide = max(wide, len(p.Name)+len(expected))
	}
	t.wrap(5, wide+30)
	fmt.Fprintf(a.colored(), "\n%s\n", t)
}

// instant is when a property was violated.
func instant(p scenarios.PropertyReport) string {
	if p.AtNS == 0 {
		return "-"
	}
	return phrase.Seconds(p.AtNS)
}

// statistics is the size of a run in one line.
func statistics(r *scenarios.Report) string {
	var parts []string
	if h := r.History; h.Ops > 0 {
		parts = append(parts, fmt.Sprintf("%s (%s)", english.Amount(h.Ops, "operation"), run.Outcomes{OK: h.OK, Failed: h.Failed, Unknown: h.Unknown}.Summary()))
	}
	if r.Coverage != nil {
		parts = append(parts, cmp.Or(r.Coverage.FaultSummary(), "no faults"))
	}
	return strings.Join(append(parts, english.Amount(r.Events, "event"), simulated(r.VirtualNS)+" simulated"), ", ")
}

// simulated is an amount of virtual time: to the millisecond, or from a minute on to the second.
func simulated(ns int64) string {
	if d := time.Duration(ns); d >= time.Minute {
		return d.Round(time.Second).String()
	}
	return phrase.Seconds(ns)
}

// showCaveats prints what the reader must know beside the statistics, with or without -v.
func (a *app) showCaveats(r *scenarios.Report) {
	for _, m := range r.Measures {
		a.out.printf("%s: %s\n", printable(m.Name), measuredText(m))
	}
	if c := r.CutShort; c != nil {
		a.out.printf("note: the run ended after only %s of %s had been invoked\n", english.Thousands(c.Begun), english.Amount(c.Asked, "operation"))
	}
	if c := r.Coverage; c != nil && !a.verbose {
		for _, line := range c.Cautions() {
			a.paragraph(line)
		}
	}
	showUnapplied(a.out, r.Unapplied)
}

// isOfPlanFile reports whether a file repeats the run, and not a seed.
func isOfPlanFile(r *scenarios.Report) bool { return !strings.Contains(r.Replay, " --seed ") }

// showIneffective names the faults that were injected, and that the statistics omit because they changed nothing.
func (a *app) showIneffective(c *run.Coverage) {
	if c == nil {
		return
	}
	var idle []noeffect.Kind
	for _, t := range c.Faults {
		if t.NoEffect > 0 {
			idle = append(idle, noeffect.Kind{Kind: string(t.Kind), Count: t.NoEffect, Planned: t.Planned, Injected: t.NoEffect})
		}
	}
	for _, line := range noeffect.Lines("no effect: ", idle, false) {
		a.paragraph(line)
	}
}

// showUnapplied lists the first parts of a plan that had no effect on its run, and counts the others.
func showUnapplied[T any](out *results, all []T) {
	for _, line := range escape.List(all) {
		out.printf("not applied: %s\n", line)
	}
}

// fact is a line with a label.
type fact struct{ name, text string }

// showFacts prints facts, and then lines that already have a label of the same width.
func (a *app) showFacts(all []fact, labelled ...string) {
	for _, f := range all {
		a.out.printf("%-12s%s\n", f.name, printable(f.text))
	}
	for _, line := range labelled {
		a.out.printf("%s\n", printable(line))
	}
}

// facts are what -v prints below the properties.
func facts(r *scenarios.Report) []fact {
	out := []fact{{"trace hash", r.TraceHash}}
	if list := settings(r.Params); len(list) > 0 {
		out = append(out, fact{"parameters", list.String()})
	}
	var phases []string
	for _, p := range r.Phases {
		if p.ToNS > p.FromNS {
			phases = append(phases, phrase.PhaseName(p.Name)+" until "+phrase.Seconds(p.ToNS))
		}
	}
	if len(phases) > 0 {
		out = append(out, fact{"phases", strings.Join(phases, ", ")})
	}
	return append(out, livenessFacts(r.Liveness)...)
}

// showStacks shows on stderr where the code under test panicked: a stack
// differs between builds, so it is a diagnostic, not a result.
func (a *app) showStacks(r *scenarios.Report) {
	for _, p := range r.Properties {
		if p.Violation.Stack != "" && !a.hidesStack(p) {
			fmt.Fprintf(a.err, "%s: %s\n%s\n", p.Name, printable(p.Detail), p.Violation.Stack)
		}
	}
}

// hidesStack reports whether a violation is a panic that the scenario expects, whose stack needs -v.
func (a *app) hidesStack(p scenarios.PropertyReport) bool {
	return p.Name == "panic" && p.Violation.Stack != "" && !mustHold(p) && !a.verbose
}
