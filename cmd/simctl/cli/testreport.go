package cli

import (
	"fmt"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/files"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/run"
	"distsim/internal/text/english"
	"distsim/scenarios"
)

// A testReport is what the report on a hunt has more if the subject is a Compose project.
type testReport struct {
	summaries map[*engine.Failure]string
	plans     []string // on the saved plans that fail or are undecided
	logs      string   // of a test that fails without any fault
}

// hasTestAtHand reports whether a report is that of a test which this command has opened, and not a stored one.
func hasTestAtHand(rep *engine.HuntReport) bool { return rep.Test != nil && rep.Test.Facts != nil }

// describeTest runs one failure of each cause again for its summary, if there is text to write. It returns nil for the
// report on any other hunt than that of a test which is at hand.
func (a *app) describeTest(plans *failure.Finds, rep *engine.HuntReport, f *huntFlags) (*testReport, error) {
	if !hasTestAtHand(rep) {
		return nil, nil
	}
	s, test := plans.Subject, plans.Hunt.Scenario.Test
	t := &testReport{summaries: map[*engine.Failure]string{}}
	if f.json && f.junit == nil || a.interrupted() {
		return t, nil
	}
	if err := t.describePlans(s, rep); err != nil {
		return t, err
	}
	if rep.Test.WithoutFaults && len(rep.Failures) == 0 {
		r, err := test.RunWithoutFaults(faults.Plan{Version: faults.Version, Seed: rep.From}, run.Options{Records: true})
		if err == nil {
			t.logs = lastLogLines(r)
		}
		return t, err
	}
	for _, x := range plans.Selected(rep) {
		if x.Property == run.DeterministicProperty || x.Artifact == "" || a.interrupted() {
			continue
		}
		p, err := s.ReadPlan(smallestPlan(x))
		if err != nil {
			return t, err
		}
		opt := scenarios.Options{Records: true, Shortcuts: run.Shortcuts{Uncached: true}} // the report says whether it repeats
		if x.Small == nil {
			opt.Repeats = x.Lookahead
		}
		r, err := p.Run(opt)
		if err != nil {
			return t, err
		}
		if rep.Test.WithoutFaults && !ofChecker(x) {
			t.logs = lastLogLines(r.Result)
			continue
		}
		var stop func() bool
		if x.Small != nil { // it has few faults to test
			stop = a.interrupted
			t.summaries[x] = fmt.Sprintf("Seed %d, shrunk to %v:\n", x.Seed, x.Small.Size)
		}
		t.summaries[x] += test.Report(r.Result, p.Plan.Expect, stop)
	}
	return t, nil
}

// describePlans has a line for each saved plan that does not pass, and runs the first that fails again for its summary.
func (t *testReport) describePlans(s *subject.Subject, rep *engine.HuntReport) error {
	failed := failedPlans(rep)
	t.plans = planFindings(rep)
	if len(failed) == 0 {
		return nil
	}
	p, err := s.ReadSavedPlan(failed[0].File)
	if err != nil {
		return err
	}
	r, err := p.Run(scenarios.Options{Records: true})
	if err == nil {
		t.plans = append(t.plans, "", p.Scenario.Test.Report(r.Result, p.Plan.Expect, nil), caveats(r.Result.Coverage))
	}
	return err
}

func smallestPlan(x *engine.Failure) string {
	if x.Small != nil {
		return x.Small.Artifact
	}
	return x.Artifact
}

// ofChecker reports whether a failure that this process has found is about some operations.
func ofChecker(x *engine.Failure) bool {
	p, _ := x.Report.Violated()
	return len(p.Ops) > 0
}

// nothingToShrink reports whether a test fails without any fault, and not for some of its operations.
func nothingToShrink(rep *engine.HuntReport) bool {
	return rep.Test != nil && rep.Test.WithoutFaults && (len(rep.Failures) == 0 || !ofChecker(&rep.Failures[0]))
}

// showTest is showHunt for a test.
func (a *app) showTest(t *testReport, rep *engine.HuntReport, v verdict, f *huntFlags) {
	paragraph := func(text string) {
		if text != "" {
			a.out.printf("\n%s\n", strings.TrimRight(text, "\n"))
		}
	}
	paragraph(strings.Join(t.plans, "\n"))
	switch named := f.keep || f.knownFile != ""; {
	case rep.Test.WithoutFaults && len(rep.Failures) == 0: // its doubt says why
	case rep.Test.WithoutFaults && !named && len(t.summaries) == 0:
		paragraph(fmt.Sprintf("%s (%s)", oneLine(rep.Failures[0].Detail), printable(rep.Failures[0].Property)))
	case named || len(t.summaries) == 0 || rep.Undecided > 0 || len(rep.Stuck) > 0:
		paragraph(strings.Join(huntFindings(rep, v.word(), named), "\n"))
	}
	for _, c := range rep.Causes {
		paragraph(t.summaries[failure.SmallestOf(rep, c)])
	}
	for _, x := range failure.FurtherCauses(rep) {
		paragraph(t.summaries[x])
	}
	paragraph(t.logs)
	if rep.Test.WithoutFaults {
		paragraph(caveats(&rep.Coverage))
	} else {
		a.showStatistics(rep, v, a.huntSummary(rep, f))
	}
}

// caveats are those of the summary, for a report that has none.
func caveats(c *run.Coverage) (text string) {
	for _, caveat := range c.Caveats {
		text += "caveat: " + printable(caveat.Text) + "\n"
	}
	return text
}

// explainStep is the line with the command that explains a failure of a test; none for another subject.
func (a *app) explainStep(rep *engine.HuntReport, x *engine.Failure) []string {
	if rep.Test == nil || x.Artifact == "" || x.Property == run.DeterministicProperty || nothingToShrink(rep) {
		return nil
	}
	return []string{"explain: " + pastable(a.env.Command("explain", files.Arg(smallestPlan(x))))}
}

// fewSeeds is the number below which a PASS gets a note.
const fewSeeds = 10

// weakPass says which choices of its user have kept a test from showing more.
func weakPass(rep *engine.HuntReport, f *huntFlags) (notes []string) {
	if len(rep.Coverage.Faults) == 0 && !f.noFaults {
		notes = append(notes, "no run had any fault; list some kinds in x-sim.faults, or remove that key")
	}
	if rep.Ran < fewSeeds && rep.Coverage.Matrix == nil && (f.cpu.Default || f.seeds.open) {
		notes = append(notes, fmt.Sprintf("only %s ran, and most bugs need more; use --seeds 1-50 or a longer --for, or make the services cheaper to boot", english.Amount(rep.Ran, "seed")))
	}
	return notes
}

// timeTaken is the last line of a hunt. For a test it covers the whole command.
func (a *app) timeTaken(rep *engine.HuntReport, f *huntFlags) string {
	seeds := english.Plural(rep.Ran, "seed")
	if !hasTestAtHand(rep) {
		return fmt.Sprintf("%s in %v", seeds, time.Duration(rep.WallNS).Round(time.Millisecond))
	}
	wall, cpu := hunt.Roughly(time.Since(a.began)), hunt.Roughly(hunt.CPUTime())
	if f.noFaults {
		return fmt.Sprintf("preparing and running without faults took %v, and %v of CPU time", wall, cpu)
	}
	if f.resume {
		return fmt.Sprintf("%s in all; this command took %v, and %v of CPU time", seeds, wall, cpu)
	}
	return fmt.Sprintf("%s in %v with the preparation, and %v of CPU time", seeds, wall, cpu)
}
