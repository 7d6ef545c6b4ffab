//go:build !js

package cli

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/cmd/simctl/internal/stress/gotest"
	"distsim/cmd/simctl/internal/stress/render"
	"distsim/internal/doubt"
	"distsim/internal/guests"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/text/english"
	"distsim/internal/text/shell"
)

// completeStress adds what depends on the command line.
func (a *app) completeStress(rep *stress.Report, pkg *stress.Package, f *stressFlags) {
	if f.seeds.open {
		rep.To = nil
	}
	for _, t := range rep.Tests {
		for i := range t.Tolerated {
			t.Tolerated[i].Replay = a.stressReplay(pkg, &t.Tolerated[i].Example, f)
		}
		for _, part := range append(t.Parts(), t) {
			for i := range part.Failures {
				part.Failures[i].Example.Replay = a.stressReplay(pkg, &part.Failures[i].Example, f)
			}
		}
	}
}

// stressPackages is the JSON form of several packages.
type stressPackages struct {
	Version  int              `json:"version"`
	Packages []*stress.Report `json:"packages"`
	Doubts   doubt.Verdict    `json:"doubts,omitzero"`
}

func (a *app) reportStress(reports []*stress.Report, f *stressFlags) error {
	sum, v := stressVerdict(reports)
	doubts := a.judgeStress(reports, &v, f)
	title, document := f.title(), any(stressPackages{stress.Version, reports, doubts})
	if len(reports) == 1 {
		title, document, reports[0].Doubts = reports[0].Package, reports[0], doubts
	}
	exported := cmp.Or(a.exportStress(reports, v, f), f.saveFirstPage(reports))
	if f.Events {
		return cmp.Or(exported, status(v.exit))
	}
	if v.hint == "" && slices.ContainsFunc(reports, func(r *stress.Report) bool { return r.Runs > 0 && r.To != nil && *r.To < f.seeds.to }) {
		v.hint = fmt.Sprintf("a course lab gets seeds 1-%d; for more, add --seeds 1-100 or --for 10m", stress.LabSeeds)
	}
	return cmp.Or(exported, a.conclude(title, v, f.json, document, func() {
		a.showDoubts(doubts)
		for _, rep := range reports {
			render.Package(a.out, rep, len(reports) > 1, f.verbose)
		}
		a.out.flush() // before the line on stderr; execute reports an error
		fmt.Fprintln(a.err, render.AllRuns(&sum, time.Duration(sum.WallNS)))
	}))
}

// judgeStress judges the doubts about a pass, and corrects its verdict. Any other verdict has none.
func (a *app) judgeStress(reports []*stress.Report, v *verdict, f *stressFlags) doubt.Verdict {
	if v.exit != exitOK {
		return doubt.Verdict{}
	}
	doubts := doubt.Judge(stress.Doubts(reports, f.run), f.accepted, nil)
	v.exit = doubts.Class().Exit()
	if f.Events { // they have no place for a verdict on all packages
		for _, line := range doubts.Explain(1, doubt.InFlags) {
			fmt.Fprintln(a.err, printable(line))
		}
	}
	return doubts
}

// exportStress writes what -json and --junit ask for.
func (a *app) exportStress(reports []*stress.Report, v verdict, f *stressFlags) (err error) {
	packages := render.Results(reports, f.verbose)
	if v.exit != exitOK && !slices.ContainsFunc(packages, func(p gotest.Result) bool { return p.Action == gotest.Fail }) { // a doubt is no test's
		whole := gotest.Result{Name: "verdict", Action: gotest.Fail, IsError: v.exit == exitBadInput, Message: v.headline(), Output: v.headline() + "\n"}
		packages = append(packages, gotest.Result{Name: "simctl stress", Action: gotest.Fail, Tests: []gotest.Result{whole}})
	}
	if f.Events {
		err = gotest.WriteEvents(a.out.data, packages)
	}
	if f.junit != nil && err == nil {
		err = f.junit.Save(func(w io.Writer) error { return gotest.WriteJUnit(w, packages) })
	}
	return err
}

// stressVerdict adds up the reports of all packages, and judges the sum.
func stressVerdict(reports []*stress.Report) (sum stress.Report, v verdict) {
	broken := 0
	for _, r := range reports {
		sum.Tests, sum.Runs = append(sum.Tests, r.Tests...), sum.Runs+r.Runs
		sum.Further.Add(r.Further)
		sum.Interrupted, sum.WallNS = r.Interrupted, r.WallNS
		if r.Error != "" {
			sum.Error = r.Error
			broken++
		}
	}
	v = verdict{exit: stressExit(&sum), reason: render.Counts(&sum)}
	if sum.Count(stress.OverTime) > 0 {
		v.hint = overTime + "; " + hanglimit.Remedy
	}
	var unjudged []string
	if n := len(sum.Tests) - sum.Count(stress.Pass); n > 0 {
		unjudged = append(unjudged, english.Amount(n, "test"))
	}
	if n := sum.UnsupportedSubtests(); n > 0 {
		unjudged = append(unjudged, english.Amount(n, "subtest"))
	}
	if v.exit == exitOK && unjudged != nil {
		v.caveat = fmt.Sprintf(" (%s not judged)", strings.Join(unjudged, " and "))
	} else if broken > 0 {
		v.caveat = fmt.Sprintf(" (%s cannot run)", english.Amount(broken, "package"))
	}
	return sum, v
}

func stressExit(rep *stress.Report) int {
	switch {
	case rep.Interrupted:
		return exitInterrupted
	case rep.Count(stress.Fail) > 0:
		return exitUnexpected
	case rep.Error != "", rep.Count(stress.OverTime) > 0:
		return exitBadInput
	case rep.Count(stress.NotRun) > 0, rep.Count(stress.Inconclusive) > 0, rep.Count(stress.Pass) == 0:
		return exitInconclusive
	}
	return exitOK
}

// stressReplay is the command that repeats a run.
func (a *app) stressReplay(pkg *stress.Package, e *stress.Example, f *stressFlags) string {
	typed := func(ns int64) string { return strings.Replace(time.Duration(ns).String(), "µ", "u", 1) }
	args := []string{"stress", pkg.Name(), "--run", e.Test.Pattern(), "--seed", strconv.FormatUint(e.Seed, 10)}
	if e.Lines != nil {
		sites := mapped(e.Lines, guests.SiteOf)
		args = append(args, "--stall-at", cmp.Or(strings.Join(sites, ","), "none"))
	}
	if e.Lines == nil || len(e.Lines) > 0 {
		args = append(args, "--stall", typed(e.StallNS))
	}
	if e.LateNS > 0 || e.Lines == nil {
		args = append(args, "--late", typed(e.LateNS))
	}
	args = append(args, "--prints", e.Prints)
	if e.Schedule != "" {
		args = append(args, "--schedule", e.Schedule)
	}
	if skip := e.Test.Skip(f.opt.Skip); skip != "" || f.set.Changed("skip") {
		args = append(args, "--skip", skip)
	}
	if f.opt.Tier == stress.TierGuest {
		args = append(args, "--tier", stress.TierGuest)
	}
	args = append(args, f.shaping()...)
	if e.Tier == stress.TierNative {
		args = nativeReplay(args)
	}
	command := f.asksForSecrets + a.env.Command(args...)
	if flags := f.BuildFlags(); flags != "" {
		return "GOFLAGS=" + shell.Word(flags) + " " + command
	}
	return command
}

// shaping returns the arguments that all runs depend on. It keeps a default that was given, which may override GOFLAGS.
func (f *stressFlags) shaping() (args []string) {
	for _, name := range []string{"race", "tags", "short", "count", "shuffle", "failfast", "timeout", "leaks", "server", "rpc", "unpaced", "locale"} {
		switch flag := f.set.Lookup(name); {
		case !flag.Changed:
		case flag.Value.Type() == "bool":
			args = append(args, strings.TrimSuffix("--"+name+"="+flag.Value.String(), "=true"))
		default:
			args = append(args, "--"+name, flag.Value.String())
		}
	}
	for _, v := range f.opt.State {
		args = append(args, "--state", v)
	}
	for _, v := range f.servers.With {
		args = append(args, "--with", v)
	}
	for _, v := range f.servers.Schema {
		args = append(args, "--schema", v)
	}
	for _, v := range f.env {
		args = append(args, "--env", v)
	}
	if len(f.Args) > 0 {
		args = append(append(args, "-args"), f.Args...)
	}
	return args
}

// stressRun is the JSON form of one run.
type stressRun struct {
	Version int      `json:"version"`
	Name    string   `json:"name"`
	Subtest string   `json:"subtest,omitempty"` // that has failed
	Result  string   `json:"result"`
	Kind    string   `json:"kind,omitempty"`
	Summary string   `json:"summary,omitempty"`
	Notes   []string `json:"notes,omitempty"`
	stress.Example

	SameSchedule *bool `json:"same_schedule,omitempty"` // as --schedule; nil if either is unknown

	Tolerated []stress.Tolerated `json:"tolerated,omitempty"`
	Further   stress.FurtherRuns `json:"further_runs"`
	Doubts    doubt.Verdict      `json:"doubts,omitzero"`
}

func (a *app) reportStressRun(pkg *stress.Package, o *stress.Outcome, f *stressFlags, took time.Duration) error {
	r := stressRun{
		Version: stress.Version, Name: o.Test.Name, Subtest: o.Subtest, Result: stress.Pass,
		Kind: o.Kind, Summary: o.Summary, Notes: o.Notes, Example: f.stalls.Example(o),
	}
	r.Replay = a.stressReplay(pkg, &r.Example, f)
	v := verdict{reason: "the test passed"}
	if hanglimit.Reached(o.Kind, o.Summary) {
		v.exit, r.Result, v.reason, v.hint = exitBadInput, stress.OverTime, o.Kind+": "+o.Summary, hanglimit.Remedy
	} else if o.Kind != "" {
		v.exit, r.Result, v.reason = exitUnexpected, stress.Fail, o.Kind+": "+o.Summary
	} else if o.Skipped {
		v.exit, r.Result, v.reason = exitInconclusive, stress.Skip, "the test was skipped"
	}
	if f.schedule != "" && o.Schedule != "" {
		r.SameSchedule = new(o.Schedule == f.schedule)
		if !*r.SameSchedule {
			v.caveat = " (with another schedule)"
		}
	}
	if err := f.savePage(&r.Example, o.Kind, o.Summary); err != nil {
		return err
	}
	rep := pkg.ReportOf(o, f.stalls)
	a.completeStress(rep, pkg, f)
	r.Further, r.Doubts = rep.Further, a.judgeStress([]*stress.Report{rep}, &v, f)
	for _, t := range rep.Tests {
		r.Tolerated = append(r.Tolerated, t.Tolerated...)
	}
	if err := a.exportStress([]*stress.Report{rep}, v, f); err != nil || f.Events {
		return cmp.Or(err, status(v.exit))
	}
	return a.conclude(fmt.Sprintf("%s, seed %d", o.Name(), r.Seed), v, f.json, r, func() {
		a.showDoubts(r.Doubts)
		render.Run(a.out, &r.Example, r.Notes)
		render.Schedule(a.out, o.Schedule, f.schedule)
		render.Tolerated(a.out, rep.Tests...)
		a.out.flush() // before the line on stderr
		fmt.Fprintln(a.err, render.AllRuns(rep, took))
	})
}
