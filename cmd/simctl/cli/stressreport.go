//go:build !js

package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/stress"
	"distsim/internal/guests"
	"distsim/internal/shell"
)

// How much of a failure a sweep prints. Its replay prints all.
const shownSeeds, shownOutput, shownStack = 8, 30, 60

const shownSkipped = 8

// completeStress adds what depends on the command line.
func (a *app) completeStress(rep *stress.Report, pkg *stress.Package, f *stressFlags) {
	if f.seeds.open {
		rep.To = nil
	}
	for _, t := range rep.Tests {
		for i := range t.Failures {
			t.Failures[i].Example.Replay = a.stressReplay(pkg, &t.Failures[i].Example, f)
		}
	}
}

// stressPackages is the JSON form of several packages.
type stressPackages struct {
	Version  int              `json:"version"`
	Packages []*stress.Report `json:"packages"`
}

func (a *app) reportStress(reports []*stress.Report, f *stressFlags) error {
	sum, v := stressVerdict(reports)
	title, document := reports[0].Package, any(reports[0])
	if len(reports) > 1 {
		title, document = f.title(), stressPackages{stress.Version, reports}
	}
	exported := a.exportStress(reports, f)
	if f.Events {
		return cmp.Or(exported, status(v.exit))
	}
	return cmp.Or(exported, a.conclude(title, v, f.json, document, func() {
		for _, rep := range reports {
			if len(reports) > 1 && (len(rep.Tests) > 0 || rep.Error != "") {
				a.out.printf("\npackage %s: %s\n", printable(rep.Package), stressCounts(rep))
				showIndented(a.out, "error", stackLines(rep.Error), len(rep.Error))
			}
			for _, t := range rep.Tests {
				showStressed(a.out, &t, f.verbose)
			}
			showSkipped(a.out, rep)
			showIdle(a.out, rep)
		}
		a.out.flush() // before the line on stderr; execute reports an error
		fmt.Fprintf(a.err, "%s in %v\n", amount(sum.Runs, "run"), time.Duration(sum.WallNS).Round(time.Millisecond))
	}))
}

// stressVerdict adds up the reports of all packages, and judges the sum.
func stressVerdict(reports []*stress.Report) (sum stress.Report, v verdict) {
	broken := 0
	for _, r := range reports {
		sum.Tests, sum.Runs = append(sum.Tests, r.Tests...), sum.Runs+r.Runs
		sum.Interrupted, sum.WallNS = r.Interrupted, r.WallNS
		if r.Error != "" {
			sum.Error = r.Error
			broken++
		}
	}
	v = verdict{exit: stressExit(&sum), reason: stressCounts(&sum)}
	if n := len(sum.Tests) - sum.Count(stress.Pass); v.exit == exitOK && n > 0 {
		v.caveat = fmt.Sprintf(" (%s not judged)", amount(n, "test"))
	} else if broken > 0 {
		v.caveat = fmt.Sprintf(" (%s cannot run)", amount(broken, "package"))
	}
	return sum, v
}

func stressExit(rep *stress.Report) int {
	switch {
	case rep.Interrupted:
		return exitInterrupted
	case rep.Count(stress.Fail) > 0:
		return exitUnexpected
	case rep.Error != "":
		return exitBadInput
	case rep.Count(stress.NotRun) > 0, rep.Count(stress.Inconclusive) > 0, rep.Count(stress.Pass) == 0:
		return exitInconclusive
	}
	return exitOK
}

// stressCounts is "1 of 5 tests failed, 3 passed, 1 skipped (500 runs)".
func stressCounts(rep *stress.Report) string {
	var parts []string
	for _, c := range [][2]string{
		{stress.Fail, "failed"}, {stress.Pass, "passed"}, {stress.Inconclusive, "inconclusive"},
		{stress.Unsupported, "unsupported"}, {stress.Skip, "skipped"}, {stress.NotRun, "not run"},
	} {
		switch n := rep.Count(c[0]); {
		case n > 0 && parts == nil:
			parts = append(parts, fmt.Sprintf("%d of %s %s", n, amount(len(rep.Tests), "test"), c[1]))
		case n > 0:
			parts = append(parts, fmt.Sprintf("%d %s", n, c[1]))
		}
	}
	return fmt.Sprintf("%s (%s)", cmp.Or(strings.Join(parts, ", "), "no test ran"), amount(rep.Runs, "run"))
}

func showStressed(out *results, t *stress.TestReport, verbose bool) {
	switch t.Result {
	case stress.Unsupported, stress.Inconclusive:
		first := &t.Failures[0]
		out.printf("\n%s: %s; it fails on every seed\n", t.Name, t.Result)
		out.printf("  %s\n  %s: %s\n  replay: %s\n", printable(t.Reason), first.Kind, printable(first.Summary), first.Example.Replay)
	case stress.Fail:
		for i := range t.Failures {
			showStressFailure(out, t, &t.Failures[i])
		}
	default:
		if verbose || t.Unset != nil || t.Reason != "" {
			out.printf("\n%s: %s (%s)\n", t.Name, strings.ReplaceAll(t.Result, "_", " "), cmp.Or(t.Reason, amount(t.Runs, "seed")))
		}
		if t.Unset != nil {
			out.printf("  it reads variables that it does not get; to pass them, add --env %s\n", printable(strings.Join(t.Unset, " --env ")))
		}
		if verbose {
			showIndented(out, "output", t.Output, len(t.Output))
		}
	}
}

// showSkipped names the tests that have skipped themselves, which some do only in a guest.
func showSkipped(out *results, rep *stress.Report) {
	var names []string
	for _, t := range rep.Tests {
		if t.Result == stress.Skip {
			names = append(names, t.Name)
		}
	}
	if len(names) > shownSkipped {
		names = append(names[:shownSkipped], "…")
	}
	if names != nil {
		out.printf("\nskipped: %s\n", strings.Join(names, ", "))
	}
}

// showIdle prints each note once.
func showIdle(out *results, rep *stress.Report) {
	tests := map[string][]string{}
	for _, t := range rep.Tests {
		for _, note := range t.Notes {
			tests[note] = append(tests[note], t.Name)
		}
	}
	if len(tests) > 0 {
		out.printf("\n")
	}
	for _, note := range slices.Sorted(maps.Keys(tests)) {
		who := tests[note][0]
		if n := len(tests[note]) - 1; n > 0 {
			who += " and " + amount(n, "more test")
		}
		out.printf("note: %s: %s\n", who, printable(note))
	}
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
	command := a.env.Command(append(args, f.shaping()...)...)
	if flags := f.BuildFlags(); flags != "" {
		return "GOFLAGS=" + shell.Word(flags) + " " + command
	}
	return command
}

// shaping returns the arguments that all runs depend on. It keeps a default that was given, which may override GOFLAGS.
func (f *stressFlags) shaping() (args []string) {
	for _, name := range []string{"race", "tags", "short", "skip", "count", "shuffle", "failfast", "timeout", "leaks"} {
		switch flag := f.set.Lookup(name); {
		case !flag.Changed:
		case flag.Value.Type() == "bool":
			args = append(args, strings.TrimSuffix("--"+name+"="+flag.Value.String(), "=true"))
		default:
			args = append(args, "--"+name, flag.Value.String())
		}
	}
	for _, v := range f.opt.Env {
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
	Result  string   `json:"result"`
	Kind    string   `json:"kind,omitempty"`
	Summary string   `json:"summary,omitempty"`
	Notes   []string `json:"notes,omitempty"`
	stress.Example
}

func (a *app) reportStressRun(pkg *stress.Package, o *stress.Outcome, f *stressFlags) error {
	r := stressRun{stress.Version, o.Test.Name, stress.Pass, o.Kind, o.Summary, o.Notes, f.stalls.Example(o)}
	r.Replay = a.stressReplay(pkg, &r.Example, f)
	v := verdict{reason: "the test passed"}
	if o.Kind != "" {
		v.exit, r.Result, v.reason = exitUnexpected, stress.Fail, o.Kind+": "+o.Summary
	} else if o.Skipped {
		r.Result, v.reason = stress.Skip, "the test was skipped"
	}
	rep := pkg.ReportOf(o, f.stalls)
	a.completeStress(rep, pkg, f)
	if err := a.exportStress([]*stress.Report{rep}, f); err != nil || f.Events {
		return cmp.Or(err, status(v.exit))
	}
	return a.conclude(fmt.Sprintf("%s, seed %d", r.Name, r.Seed), v, f.json, r, func() {
		a.out.printf("  stalls: %s\n", printable(stallsOf(&r.Example)))
		stack := stackLines(r.Stack)
		showIndented(a.out, "output", r.Output, len(r.Output))
		showIndented(a.out, "stacks", stack, len(stack))
		showInterleaving(a.out, r.Interleaving)
		showIndented(a.out, "notes", r.Notes, len(r.Notes))
		a.out.printf("  trace hash: %s\n", r.Hash)
	})
}
