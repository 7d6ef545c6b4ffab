package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"distsim/internal/resources/hanglimit"
	"distsim/internal/text/english"
	"distsim/scenarios"
)

// The verdicts that reports begin with.
const (
	verdictPass         = "PASS"
	verdictExpected     = "FAIL (expected)"
	verdictFail         = "FAIL"
	verdictMissing      = "FAIL (unexpected pass)"
	verdictInconclusive = "INCONCLUSIVE"
	verdictError        = "ERROR"
	verdictInterrupted  = "INTERRUPTED"
)

// overTime is the reason for the verdict on a hang that only a clock has decided.
const overTime = "a step has reached its limit of time"

// A verdict is the result of a command. The word of its headline follows from the exit status, so the two agree.
type verdict struct {
	exit   int
	reason string

	expected  bool   // with exitOK: there were violations, all of them expected
	undecided bool   // with exitOK: properties that may fail are undecided
	missing   bool   // with exitUnexpected: an expected violation did not occur
	caveat    string // follows the word
	hint      string // follows the reason, in parentheses

	namesSeeds bool // the reason ends with the seeds that ran
}

func (v verdict) word() string {
	switch {
	case v.exit == exitInterrupted:
		return verdictInterrupted
	case v.exit == exitInconclusive:
		return verdictInconclusive
	case v.exit == exitBadInput:
		return verdictError
	case v.exit != exitOK && v.missing:
		return verdictMissing
	case v.exit != exitOK:
		return verdictFail
	case v.expected:
		return verdictExpected
	case v.undecided:
		return verdictInconclusive
	}
	return verdictPass
}

// headline is the verdict as the first line of a report has it.
func (v verdict) headline() string { return v.word() + v.caveat + ", " + v.reason }

// concluded is a JSON object with the word of a verdict under the further key "conclusion".
type concluded struct {
	document any
	verdict  verdict
}

func (c concluded) MarshalJSON() ([]byte, error) {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(c.document); err != nil {
		return nil, err
	}
	return fmt.Appendf(bytes.TrimSuffix(text.Bytes(), []byte("}\n")), `,"conclusion":%q}`, c.verdict.word()), nil
}

// conclude prints a JSON document, or else a headline and the details, and returns the verdict's exit status.
func (a *app) conclude(title string, v verdict, asJSON bool, document any, details func()) error {
	if asJSON && v.hint != "" {
		a.env.Notef("note: %s", v.hint)
	}
	if asJSON {
		return cmp.Or(a.out.json(concluded{document, v}), status(v.exit))
	}
	if v.hint != "" {
		v.reason += " (" + v.hint + ")"
	}
	fmt.Fprintf(a.colored(), "%s: %s%s, %s\n", printable(title), a.term.verdict(v.word()), v.caveat, printable(v.reason))
	details()
	return status(v.exit)
}

// runVerdict is the verdict on one run.
func runVerdict(r *scenarios.Report) verdict {
	of := func(some []scenarios.PropertyReport) string {
		return fmt.Sprintf("%d of %s", len(some), english.Count(len(r.Properties), "property", "properties"))
	}
	violated, undecided, missing := propertiesThat(r, isViolated), propertiesThat(r, isUndecided), propertiesThat(r, isMissing)
	v := verdict{exit: r.Exit(), expected: len(violated) > 0, undecided: len(undecided) > 0}
	switch {
	case v.word() == verdictInconclusive:
		v.reason = of(undecided) + " undecided"
	case v.word() == verdictError:
		v.reason, v.hint = overTime, hanglimit.Remedy
	case r.OutsideOf == "" && len(missing) > 0 && !slices.ContainsFunc(violated, mustHold):
		v.missing, v.reason = true, "no violation of "+strings.Join(propertyNames(missing), ", ")
	case len(violated) > 0:
		v.reason = of(violated) + " violated"
	case len(r.Properties) == 0:
		v.reason = "no properties to check"
	case slices.ContainsFunc(r.Properties, isVacuous):
		v.reason = "no property is violated; not tested: " + strings.Join(propertyNames(propertiesThat(r, isVacuous)), ", ")
	case len(r.Properties) == 1:
		v.reason = "1 property holds"
	default:
		v.reason = fmt.Sprintf("all %d properties hold", len(r.Properties))
	}
	return v
}

func isVacuous(p scenarios.PropertyReport) bool { return p.Vacuous }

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
	return mapped(all, func(p scenarios.PropertyReport) string { return p.Name })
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
