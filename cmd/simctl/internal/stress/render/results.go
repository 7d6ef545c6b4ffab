package render

import (
	"cmp"
	"fmt"
	"strings"

	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/internal/text/escape"
)

// Results converts reports for go test's events and for JUnit XML.
func Results(reports []*stress.Report, verbose bool) (packages []gotest.Result) {
	for _, r := range reports {
		packages = append(packages, packageResult(r, verbose))
	}
	return packages
}

func packageResult(r *stress.Report, verbose bool) gotest.Result {
	p := gotest.Result{Name: r.Package, Action: gotest.Pass}
	switch {
	case r.Error != "":
		p.Action, p.Message, p.Output = gotest.Fail, "the package cannot run", r.Error+"\n"
	case r.Count(stress.Fail) > 0, r.Count(stress.OverTime) > 0:
		p.Action = gotest.Fail
	case r.Count(stress.Pass) == 0:
		p.Action = gotest.Skip
	}
	for _, t := range r.Tests {
		p.Tests, p.Elapsed = append(p.Tests, testResult(&t, verbose)), p.Elapsed+t.Took
		for _, sub := range t.Subtests {
			p.Tests = append(p.Tests, testResult(&sub, false))
		}
	}
	return p
}

// testResult makes a skip of a test that was not judged.
func testResult(t *stress.TestReport, verbose bool) gotest.Result {
	var text strings.Builder
	out := escape.NewWriter(&text)
	if own := ownPart(t); own != nil {
		showTest(out, own, verbose || t.Result != stress.Pass)
	}
	for _, sub := range t.Subtests {
		if sub.Result != stress.Pass {
			fmt.Fprintf(out, "%s: %s\n", sub.Name, sub.Result)
		}
	}
	showIndented(out, "notes", t.Notes, len(t.Notes))
	Tolerated(out, *t)
	r := gotest.Result{Name: t.Name, Action: gotest.Skip, Message: cmp.Or(t.Reason, t.Result), Output: strings.TrimPrefix(text.String(), "\n"), Elapsed: t.Took}
	switch t.Result {
	case stress.Pass:
		r.Action = gotest.Pass
	case stress.Fail, stress.OverTime:
		r.IsError = t.Result == stress.OverTime
		r.Action, r.Message = gotest.Fail, t.Failures[0].Kind+": "+t.Failures[0].Summary
		if name := t.Failures[0].Subtest; name != "" && name != t.Name {
			r.Message = name + ": " + r.Message
		}
	}
	return r
}
