//go:build !js

package cli

import (
	"cmp"
	"io"
	"strings"

	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/gotest"
)

// exportStress writes what -json and --junit ask for.
func (a *app) exportStress(reports []*stress.Report, f *stressFlags) (err error) {
	packages := mapped(reports, func(r *stress.Report) gotest.Result { return packageResult(r, f.verbose) })
	if f.Events {
		err = gotest.WriteEvents(a.out.data, packages)
	}
	if f.junit != nil && err == nil {
		err = f.junit.Save(func(w io.Writer) error { return gotest.WriteJUnit(w, packages) })
	}
	return err
}

func packageResult(r *stress.Report, verbose bool) gotest.Result {
	p := gotest.Result{Name: r.Package, Action: gotest.Pass}
	switch {
	case r.Error != "":
		p.Action, p.Message, p.Output = gotest.Fail, "the package cannot run", r.Error+"\n"
	case r.Count(stress.Fail) > 0:
		p.Action = gotest.Fail
	case r.Count(stress.Pass) == 0:
		p.Action = gotest.Skip
	}
	for _, t := range r.Tests {
		p.Tests, p.Elapsed = append(p.Tests, testResult(&t, verbose)), p.Elapsed+t.Took
	}
	return p
}

// testResult makes a skip of a test that was not judged.
func testResult(t *stress.TestReport, verbose bool) gotest.Result {
	var text strings.Builder
	out := newResults(&text, nil)
	showStressed(out, t, verbose || t.Result != stress.Pass)
	showIndented(out, "notes", t.Notes, len(t.Notes))
	out.flush() // to memory
	r := gotest.Result{Name: t.Name, Action: gotest.Skip, Message: cmp.Or(t.Reason, t.Result), Output: strings.TrimPrefix(text.String(), "\n"), Elapsed: t.Took}
	switch t.Result {
	case stress.Pass:
		r.Action = gotest.Pass
	case stress.Fail:
		r.Action, r.Message = gotest.Fail, t.Failures[0].Kind+": "+t.Failures[0].Summary
	}
	return r
}
