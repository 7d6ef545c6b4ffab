//go:build !js

package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/explain/outline"
	"distsim/internal/hunt/engine"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/text/escape"
)

// writeJUnit carries out --junit. The hunt is one test case, and each cause of failures is another.
func (a *app) writeJUnit(s *subject.Subject, rep *engine.HuntReport, v verdict, t *testReport, f *huntFlags) error {
	if f.junit == nil {
		return nil
	}
	t = cmp.Or(t, &testReport{})
	summary := a.huntSummary(rep, f)
	summary.Own = nil // the parameters of a Maelstrom test include its variables, and CI services publish this file
	whole := gotest.Result{Name: "seeds", Action: gotest.Pass, Message: v.headline(), Elapsed: time.Duration(rep.WallNS)}
	whole.Output = escape.Text(whole.Message + "\n" + strings.Join(slices.Concat(standingDoubts(rep), summary.Lines()), "\n") + "\n" + t.logs)
	if v.exit != exitOK {
		whole.Action, whole.IsError = gotest.Fail, v.exit == exitBadInput
	}
	suite := gotest.Result{Name: s.Label, Action: whole.Action, Elapsed: whole.Elapsed, Tests: []gotest.Result{whole}}
	addCause := func(name string, x *engine.Failure) {
		text := t.summaries[x]
		if rep.Test == nil && !a.interrupted() {
			text = outlineOf(s, x.Plan, x.Property, outline.Width)
		}
		text = cmp.Or(text, "seed "+failureLine(*x)+"\n") // GitLab shows only the text, and not the message
		suite.Tests = append(suite.Tests, gotest.Result{Name: caseName(suite.Tests, name, x), Action: gotest.Fail, Message: "seed " + failureLine(*x),
			IsError: hanglimit.Reached(x.Property, x.Detail), Output: escape.Text(text + strings.Join(a.nextSteps(rep, x), "\n"))})
	}
	for _, c := range rep.Causes {
		addCause(c.Name, failure.SmallestOf(rep, c))
	}
	for _, x := range failure.FurtherCauses(rep) {
		addCause(x.Cause, x)
	}
	for _, p := range failedPlans(rep) {
		suite.Tests = append(suite.Tests, gotest.Result{Name: printable(p.File), Action: gotest.Fail, IsError: p.OverTime(), Message: oneLine(p.Detail),
			Output: fmt.Sprintf("%s (%s)\nreplay: %s", oneLine(p.Detail), printable(p.Property), pastable(a.env.Replay(p.File)))})
	}
	if err := f.junit.Save(func(w io.Writer) error { return gotest.WriteJUnit(w, []gotest.Result{suite}) }); err != nil {
		return in("--junit", err)
	}
	return nil
}

// caseName is the broad name of a cause, or its narrow name if an earlier test case has the broad one.
func caseName(earlier []gotest.Result, broad string, x *engine.Failure) string {
	name := printable(broad)
	if slices.ContainsFunc(earlier, func(r gotest.Result) bool { return r.Name == name }) {
		return printable(x.Names().Narrow)
	}
	return name
}
