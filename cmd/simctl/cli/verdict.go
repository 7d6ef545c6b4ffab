package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/scenarios"
	"distsim/sim/transcript/phrase"
)

// The verdicts that reports begin with.
const (
	verdictPass         = "PASS"
	verdictExpected     = "FAIL (expected)"
	verdictFail         = "FAIL"
	verdictMissing      = "FAIL (unexpected pass)"
	verdictInconclusive = "INCONCLUSIVE"
	verdictInterrupted  = "INTERRUPTED"
)

// showVerdict prints the first line of a report.
func (a *app) showVerdict(subject, verdict, reason string) {
	fmt.Fprintf(a.colored(), "%s: %s, %s\n", printable(subject), a.term.verdict(verdict), printable(reason))
}

// exitVerdict is the verdict on many runs with an exit status; violations says if any run had one.
func exitVerdict(code int, violations bool) string {
	switch {
	case code == exitInterrupted:
		return verdictInterrupted
	case code == exitInconclusive:
		return verdictInconclusive
	case code != exitOK && violations:
		return verdictFail
	case code != exitOK:
		return verdictMissing
	case violations:
		return verdictExpected
	}
	return verdictPass
}

// runVerdict is the verdict on one run, and its reason.
func runVerdict(r *scenarios.Report) (verdict, reason string) {
	of := func(some []scenarios.PropertyReport) string {
		return fmt.Sprintf("%d of %s", len(some), phrase.Count(len(r.Properties), "property", "properties"))
	}
	violated, undecided, missing := propertiesThat(r, isViolated), propertiesThat(r, isUndecided), propertiesThat(r, isMissing)
	switch {
	case slices.ContainsFunc(violated, mustHold), r.OutsideOf != "" && len(violated) > 0:
		return verdictFail, of(violated) + " violated"
	case r.OutsideOf == "" && len(missing) > 0:
		return verdictMissing, "no violation of " + strings.Join(propertyNames(missing), ", ")
	case len(violated) > 0 && r.Exit() == exitOK:
		return verdictExpected, of(violated) + " violated"
	case len(undecided) > 0:
		return verdictInconclusive, of(undecided) + " undecided"
	case len(r.Properties) == 0:
		return verdictPass, "no properties to check"
	case len(r.Properties) == 1:
		return verdictPass, "1 property holds"
	}
	return verdictPass, fmt.Sprintf("all %d properties hold", len(r.Properties))
}

func isViolated(p scenarios.PropertyReport) bool {
	return p.Verdict == "violated" || p.Verdict == "stalled"
}
func isUndecided(p scenarios.PropertyReport) bool { return p.Verdict == "unknown" }
func isHeld(p scenarios.PropertyReport) bool      { return p.Verdict == "holds" }
func mustHold(p scenarios.PropertyReport) bool    { return p.Declared == scenarios.Holds.String() }

// isMissing reports whether a property holds although every run should violate it.
func isMissing(p scenarios.PropertyReport) bool {
	return isHeld(p) && p.Declared == scenarios.AlwaysFails.String()
}

func propertiesThat(r *scenarios.Report, are func(scenarios.PropertyReport) bool) []scenarios.PropertyReport {
	return slices.DeleteFunc(slices.Clone(r.Properties), func(p scenarios.PropertyReport) bool { return !are(p) })
}

func propertyNames(all []scenarios.PropertyReport) []string {
	names := make([]string, len(all))
	for i, p := range all {
		names[i] = p.Name
	}
	return names
}

// expectation words what a scenario expects of a property, given as JSON spells it.
func expectation(declared string) string {
	switch declared {
	case scenarios.AlwaysFails.String():
		return "always fails"
	case scenarios.SometimesFails.String():
		return "fails on some seeds"
	case scenarios.Open.String():
		return "may fail"
	}
	return declared
}

// amount is a count with separators, and its noun: 1 event, 2,537 events.
func amount[N int | uint64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return phrase.Thousands(n) + " " + noun + "s"
}
