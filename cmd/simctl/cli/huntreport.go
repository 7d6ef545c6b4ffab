package cli

import (
	"fmt"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/failure"
	"distsim/internal/advice"
	"distsim/internal/doubt"
	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/cause"
	"distsim/internal/report/shrunk"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/text/english"
)

// showHunt prints the failures of a hunt, statistics, and what to do next.
func (a *app) showHunt(rep *engine.HuntReport, v verdict, test *testReport, explained string, f *huntFlags) {
	a.showStandingDoubts(rep)
	if test != nil {
		a.showTest(test, rep, v, f)
	} else {
		if findings := append(planFindings(rep), huntFindings(rep, v.word(), f.keep || f.knownFile != "")...); len(findings) > 0 {
			a.out.printf("\n%s\n", strings.Join(findings, "\n"))
		}
		if explained != "" {
			a.out.printf("\n%s", explained)
		}
		a.showStatistics(rep, v, a.huntSummary(rep, f))
	}
	if next := append(a.huntNextSteps(rep, f), howToAccept(rep, f)...); len(next) > 0 {
		a.out.printf("\n%s\n", strings.Join(next, "\n"))
	}
	a.out.flush() // before the line on stderr; execute reports an error
	fmt.Fprintln(a.err, a.timeTaken(rep, f))
}

// standingDoubts explain the doubts that keep a hunt from passing.
func standingDoubts(rep *engine.HuntReport) []string {
	how := doubt.InFlags
	if rep.Test != nil {
		how = doubt.InCompose
	}
	return mapped(rep.Doubts.Explain(rep.Coverage.Runs, how), printable)
}

func (a *app) showStandingDoubts(rep *engine.HuntReport) {
	if lines := standingDoubts(rep); len(lines) > 0 {
		a.out.printf("\n%s\n", strings.Join(lines, "\n"))
	}
}

// huntSummary is the summary of a hunt, with the rows that depend on its flags.
func (a *app) huntSummary(rep *engine.HuntReport, f *huntFlags) *hunt.Summary {
	s := rep.Sweep().Summary()
	if hasTestAtHand(rep) {
		s.Verbose = a.verbose
		if rep.Exit() == exitOK && rep.Ran > 0 {
			s.Notes = weakPass(rep, f)
		}
	}
	if rep.BlackBox {
		s.Own.Add("black box", "invariants ignored, no scripted faults")
	}
	if len(f.set) > 0 && rep.Test == nil { // those of a project may be passwords
		s.Own.Add("parameters", f.set.String())
	}
	s.Own.Add("selected", selection(rep, f)...)
	s.Own = append(s.Own, savedPlanRows(rep)...)
	return s
}

// showStatistics prints the measures, the seeds and the summary of a hunt that has run any seed.
func (a *app) showStatistics(rep *engine.HuntReport, v verdict, s *hunt.Summary) {
	if rep.Ran == 0 {
		return
	}
	a.out.printf("\n")
	if len(rep.Measures) > 0 {
		a.showMeasures(rep)
	}
	if !v.namesSeeds {
		a.showFacts([]fact{{"seeds", seedsListed(rep)}})
	}
	a.showFacts(nil, s.Lines()...)
}

// huntVerdict words the verdict on a hunt.
func huntVerdict(rep *engine.HuntReport, why hunt.Reason) verdict {
	v := verdict{exit: why.Exit(), expected: rep.Declared > 0}
	switch why {
	case hunt.WithoutFaults:
		v.reason = "even without any fault"
	case hunt.PlanFails:
		p := plansThat(rep, hunt.SavedPlan.Violated)[0]
		v.reason = fmt.Sprintf("the saved plan %s violates %s", p.File, p.Property)
	case hunt.PlanUndecided:
		v.reason = fmt.Sprintf("the saved plan %s is undecided", plansThat(rep, hunt.SavedPlan.Undecided)[0].File)
	case hunt.OverTime:
		v.reason, v.hint = overTime, hanglimit.Remedy
	case hunt.Setback:
		v.reason = rep.Setback.Detail
	case hunt.MissingViolation:
		v.missing, v.reason = true, "an expected violation is missing in "+shareOfSeeds(rep.Missing, rep)
	case hunt.SignOfBug, hunt.WrongSetUp, hunt.Doubted:
		v.reason = rep.Sweep().Doubts().Standing[0].Text
	case hunt.Undecided:
		v.reason = shareOfSeeds(rep.Undecided, rep) + " undecided"
	case hunt.EndedEarly:
		v.reason = hunt.WhyEndedEarly
	case hunt.Stuck:
		v.reason = fmt.Sprintf("seed %d did not finish", rep.Stuck[0])
	default:
		v.missing = why == hunt.NeverViolated
		v.reason, v.namesSeeds = violationsFound(rep, why)
	}
	if m := rep.Coverage.Matrix; m != nil && v.exit == exitOK {
		v.reason += ", " + m.Headline()
	}
	if rep.Test != nil && rep.Test.StoppedBy != "" && v.exit == exitOK {
		v.reason += " (" + rep.Test.StoppedBy + advice.RunMoreSeeds.After("; ", advice.Compose) + ")"
	}
	return v
}

// violationsFound counts the seeds with unexpected violations or, without any, with expected ones.
func violationsFound(rep *engine.HuntReport, why hunt.Reason) (text string, namesSeeds bool) {
	switch n := uint64(len(rep.Failures)); {
	case n == 1:
		return fmt.Sprintf("seed %d violates %s", rep.Failures[0].Seed, rep.Failures[0].Property), false
	case n > 1:
		return "violations in " + shareOfSeeds(n, rep), false
	case why == hunt.OnlyExpected:
		return "violations in " + shareOfSeeds(rep.Declared, rep), false
	case rep.Declared > 0:
		return "only expected violations in " + seedsRun(rep), true
	case rep.Sweep().Known:
		return "only known failures in " + seedsRun(rep), true
	case rep.Sweep().IdleShard:
		return "this shard has no seed, since the test has fewer seeds than shards", false
	case rep.Ran == 0:
		return "no seed was run", false
	case rep.Test != nil && rep.Test.NoFaults:
		return "no violations in a run without faults", true
	}
	return "no violations in " + seedsRun(rep), true
}

// shareOfSeeds is "2 of 10 seeds". Failures found beyond a seed that never finished are not in rep.Ran.
func shareOfSeeds(n uint64, rep *engine.HuntReport) string {
	if len(rep.Stuck) > 0 {
		return english.Amount(n, "seed")
	}
	return english.Thousands(n) + " of " + english.Amount(rep.Ran, "seed")
}

// seedsRun is "seed 5" or "seeds 1-50".
func seedsRun(rep *engine.HuntReport) string {
	if rep.Ran == 1 {
		return "seed " + seedsListed(rep)
	}
	return "seeds " + seedsListed(rep)
}

// seedsListed is "5", "1-50" or a list.
func seedsListed(rep *engine.HuntReport) string {
	if len(rep.Shards) == 0 && rep.Ran == 1 {
		return fmt.Sprint(rep.From)
	}
	return rep.Covered
}

// huntFindings are the lines on all that did not simply pass, the most serious first. named adds the names of causes.
func huntFindings(rep *engine.HuntReport, verdict string, named bool) []string {
	var out []string
	add := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	groups := rep.Groups()
	for _, c := range rep.Causes {
		add("Seed %s", failureLine(*failure.SmallestOf(rep, c)))
		if named {
			add("  cause: %s", printable(c.NarrowName))
			for _, name := range groups.Of(c.NarrowName).Also {
				add("  also: %s", printable(name))
			}
		}
		if n := uint64(len(c.Seeds)); n > 1 {
			add("  %s fail this way: %s", english.Amount(n, "seed"), cause.FirstSeeds(c.Seeds, n))
		}
	}
	if rep.Missing > 0 {
		add("Every seed is expected to fail, but seed %d lacks an expected violation.", *rep.Lacking)
	} else if verdict == verdictMissing {
		add("Some seeds are expected to fail, but none did. Try more with --seeds or --for.")
	}
	if rep.Doubtful != nil {
		add("Seed %d is undecided: %s", *rep.Doubtful, withBudgetHint(oneLine(rep.Reason)))
	}
	if len(rep.Stuck) > 0 && rep.Interrupted {
		add("Seed %d was still running; the statistics end before it.", rep.Stuck[0])
	} else if len(rep.Stuck) > 0 {
		add("Seed %d was still running long after the time limit; the statistics end before it. To run it alone, use --seed %[1]d without --for.", rep.Stuck[0])
	}
	return append(out, expectedFindings(rep)...)
}

// expectedFindings shows the first expected violation, and names the first seeds that have one.
func expectedFindings(rep *engine.HuntReport) []string {
	if len(rep.Seen) == 0 {
		return nil
	}
	out := []string{"Expected, in seed " + failureLine(rep.Seen[0])}
	if rep.Declared > 1 {
		seeds := make([]uint64, len(rep.Seen))
		for i, x := range rep.Seen {
			seeds[i] = x.Seed
		}
		out = append(out, fmt.Sprintf("  %s fail as expected: %s", english.Amount(rep.Declared, "seed"), cause.FirstSeeds(seeds, rep.Declared)))
	}
	return out
}

func failureLine(x engine.Failure) string {
	return fmt.Sprintf("%d: %s (%s)", x.Seed, oneLine(x.Detail), printable(x.Property))
}

// huntNextSteps are the commands that replay one failure of each cause, or else the first expected one.
func (a *app) huntNextSteps(rep *engine.HuntReport, f *huntFlags) []string {
	var shown []engine.Failure
	for _, c := range rep.Causes {
		shown = append(shown, *failure.SmallestOf(rep, c))
	}
	for _, further := range failure.FurtherCauses(rep) {
		shown = append(shown, *further)
	}
	var out []string
	for _, p := range failedPlans(rep) {
		out = append(out, "replay: "+pastable(a.env.Replay(p.File)))
	}
	for _, x := range append(shown, rep.Seen[:min(1, len(rep.Seen))]...) {
		out = append(out, a.nextSteps(rep, &x)...)
	}
	if len(rep.Seen) > 0 && rep.BlackBox && failure.Replay(&a.env, rep.Seen[0]) == "" {
		out = append(out, "A seed alone does not repeat these runs. To save plans for replay, hunt again with --declared N.")
	}
	unsaved := func(x engine.Failure) bool { return x.Artifact == "" }
	if len(rep.Causes) < len(rep.Failures) && !slices.ContainsFunc(rep.Failures, unsaved) {
		out = append(out, fmt.Sprintf("The plans of all %d failing seeds are in %s.", len(rep.Failures), printable(files.Arg(f.out))))
	}
	return out
}

// nextSteps are the commands for one failure.
func (a *app) nextSteps(rep *engine.HuntReport, x *engine.Failure) (out []string) {
	if command := failure.Replay(&a.env, *x); command != "" {
		out = append(out, "replay: "+pastable(command))
	}
	if x.Small != nil {
		out = append(out, "shrunk: "+pastable(a.env.Replay(x.Small.Artifact))+"   # "+x.Small.Size.String())
	}
	if x.Small != nil && x.Small.CutShort {
		file, next := files.Arg(x.Small.Artifact), files.Arg(shrunk.Next(x.Small.Artifact))
		out = append(out, "continue: "+pastable(a.env.Command("shrink", file, "-o", next))+"   # shrinking was cut short")
	}
	return append(out, a.explainStep(rep, x)...)
}

// selection tells the user of --shrink or --html that some failures were left out.
func selection(rep *engine.HuntReport, f *huntFlags) []string {
	var flags []string
	if f.shrink {
		flags = append(flags, "--shrink")
	}
	if f.html != "" {
		flags = append(flags, "--html")
	}
	if len(flags) == 0 || failure.Selection(rep) == "" {
		return nil
	}
	return []string{strings.Join(flags, " and ") + ": only " + failure.Selection(rep)}
}
