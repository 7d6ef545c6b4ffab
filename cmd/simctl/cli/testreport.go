package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/files"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/lazyregexp"
	"distsim/internal/nodenames"
	"distsim/internal/testrunner"
	"distsim/scenarios"
	"distsim/sim"
	"distsim/sim/run"
)

// A testReport is what the report on a hunt has more if the subject is a Compose project.
type testReport struct {
	lines     []string          // of the summary, with their labels
	summaries map[uint64]string // of failures, by seed
	logs      string            // of a test that fails without any fault
}

// concludeTest applies the rules by which a test fails without a violation, and returns the lines of its summary.
func concludeTest(s *subject.Subject, rep *scenarios.HuntReport) []string {
	failed := len(rep.Failures) > 0
	lines := s.Test.Conclude(testrunner.Sweep{Totals: rep.Test, Coverage: rep.Coverage, Events: rep.Events, Simulated: time.Duration(rep.VirtualNS),
		Violated: failed || hasKnownFailures(rep), Failed: failed || rep.Interrupted})
	rep.Test.Vacuous = cmp.Or(rep.Test.Vacuous, nothingChecked(rep))
	rep.Test.Vacuous = strings.TrimSpace(s.Env.Reword(rep.Test.Vacuous))
	rep.Test.NotTested = mapped(rep.Test.NotTested, s.Env.Reword)
	return mapped(lines, s.Env.Reword)
}

// nothingChecked says why the runs of a test prove nothing, as far as their coverage shows; "" if they do.
func nothingChecked(rep *scenarios.HuntReport) string {
	replay := rep.To != nil && *rep.To == rep.From
	switch c := &rep.Coverage; {
	case replay || rep.Interrupted || len(rep.Failures) > 0 || hasKnownFailures(rep):
		return ""
	case c.NeedsSuccess && c.Operations == 0: // so it has a checker
		return fmt.Sprintf("no operation was recorded in %s, so the checker had nothing to check", amount(c.Runs, "run"))
	}
	return rep.Coverage.Vacuous()
}

// describeTest concludes a test and, if there is text to write, runs one failure of each cause again for its summary.
// It returns nil for any other subject.
func (a *app) describeTest(plans *failure.Finds, rep *scenarios.HuntReport, f *huntFlags) (*testReport, error) {
	s := plans.Subject
	if rep.Test == nil {
		return nil, nil
	}
	if s.Test == nil { // a stored hunt, away from its project
		rep.Test.Vacuous = nothingChecked(rep)
		return nil, nil
	}
	t := &testReport{lines: concludeTest(s, rep), summaries: map[uint64]string{}}
	if rep.Exit() == exitOK {
		for _, warning := range weakPass(rep, f) {
			t.lines = append(t.lines, fmt.Sprintf("%-12s%s", "warning", warning))
			if f.json {
				a.env.Notef("warning: %s", warning)
			}
		}
	}
	if f.json && f.junit == nil || a.interrupted() {
		return t, nil
	}
	if rep.Test.WithoutFaults && len(rep.Failures) == 0 {
		r, err := plans.Hunt.Scenario.Run(faults.Plan{Version: faults.Version, Seed: rep.From}, scenarios.Options{Records: true})
		if err == nil {
			t.logs = lastLogLines(r.Result)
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
		r, err := p.Run(scenarios.Options{Records: true})
		if err != nil {
			return t, err
		}
		if rep.Test.WithoutFaults && !ofChecker(x) {
			t.logs = lastLogLines(r.Result)
			continue
		}
		if x.Small != nil {
			t.summaries[x.Seed] = fmt.Sprintf("Seed %d, shrunk to %v:\n", x.Seed, x.Small.Size)
		}
		t.summaries[x.Seed] += s.Env.Reword(s.Test.Report(r.Result, p.Plan.Expect))
	}
	return t, nil
}

func smallestPlan(x *scenarios.Failure) string {
	if x.Small != nil {
		return x.Small.Artifact
	}
	return x.Artifact
}

// ofChecker reports whether a failure that this process has found is about some operations.
func ofChecker(x *scenarios.Failure) bool {
	p, _ := x.Report.Violated()
	return len(p.Ops) > 0
}

// nothingToShrink reports whether a test fails without any fault, and not for some of its operations.
func nothingToShrink(rep *scenarios.HuntReport) bool {
	return rep.Test != nil && rep.Test.WithoutFaults && (len(rep.Failures) == 0 || !ofChecker(&rep.Failures[0]))
}

// lastLogLines quotes the nodes that a run's failure names and those that have had trouble, or else all of them.
func lastLogLines(r *run.Result) string {
	var nodes []sim.NodeID
	if len(r.Findings) > 0 {
		nodes = slices.Clone(r.Findings[0].Nodes)
	}
	for _, m := range r.World.Internals().Guests() {
		if id := sim.NodeID(m.ID); len(m.Exits)+len(m.Warnings) > 0 && !slices.Contains(nodes, id) {
			nodes = append(nodes, id)
		}
	}
	if len(nodes) == 0 {
		nodes = slices.Concat(r.Servers, r.Clients)
	}
	logs := map[sim.NodeID][]string{}
	for _, record := range r.Trace.Records() {
		if record.Kind == sim.KindLog {
			logs[record.Node] = append(logs[record.Node], strings.Split(record.Text, "\n")...)
		}
	}
	var blocks []string
	for _, id := range nodes {
		name := printable(cmp.Or(r.Trace.NodeNames[id], nodenames.Of(r.Trace).In(id.String())))
		if lines := logs[id]; len(lines) > 0 {
			blocks = append(blocks, "The log of "+name+" ends with:\n"+"  "+strings.Join(mapped(logTail(lines), printable), "\n  ")+"\n")
		} else if len(r.Findings) > 0 {
			blocks = append(blocks, name+" has printed nothing.\n")
		}
	}
	return strings.Join(blocks, "\n")
}

// continuation matches the lines of a stack, and others that follow the message of an error.
var continuation = lazyregexp.New(`^(\s|$|}|- /|Require stack:)`)

// logTail returns the last lines of a log. If they begin within an error, its first lines precede them.
func logTail(lines []string) []string {
	const last, first = 8, 3
	tail := max(len(lines)-last, 0)
	head := tail
	for head > 0 && continuation.MatchString(lines[head]) {
		head--
	}
	if head+first+1 >= tail {
		return lines[head:]
	}
	return slices.Concat(lines[head:head+first], []string{"…"}, lines[tail:])
}

// testVerdict shortens the reason of a hunt's verdict to one line, and says when no fault was needed.
func testVerdict(rep *scenarios.HuntReport, v verdict) verdict {
	v.reason, _, _ = strings.Cut(v.reason, "\n")
	switch {
	case rep.Test.WithoutFaults:
		v.reason = "even without any fault"
	case rep.Test.StoppedBy != "" && v.exit == exitOK:
		v.reason += " (" + rep.Test.StoppedBy + "; --seeds or --for runs more)"
	}
	return v
}

// showTest is showHunt for a test.
func (a *app) showTest(t *testReport, rep *scenarios.HuntReport, v verdict, f *huntFlags) {
	paragraph := func(text string) {
		if text != "" {
			a.out.printf("\n%s\n", strings.TrimRight(text, "\n"))
		}
	}
	switch named := f.keep || f.knownFile != ""; {
	case rep.Test.WithoutFaults && len(rep.Failures) == 0:
		paragraph(sentence(rep.Test.Vacuous))
	case rep.Test.WithoutFaults && !named && len(t.summaries) == 0:
		paragraph(fmt.Sprintf("%s (%s)", oneLine(rep.Failures[0].Detail), printable(rep.Failures[0].Property)))
	case named || len(t.summaries) == 0 || rep.Undecided > 0 || len(rep.Stuck) > 0:
		_, advice, _ := strings.Cut(rep.Test.Vacuous, "\n")
		paragraph(advice)
		paragraph(strings.Join(huntFindings(rep, v.word(), named), "\n"))
	}
	for _, c := range rep.Causes {
		paragraph(t.summaries[c.Smallest])
	}
	paragraph(t.logs)
	if !rep.Test.WithoutFaults {
		a.showStatistics(rep, v, f, t.lines, selectionFacts(rep, f))
	}
}

func sentence(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// explainStep is the line with the command that explains a failure of a test; none for another subject.
func (a *app) explainStep(rep *scenarios.HuntReport, x *scenarios.Failure) []string {
	if rep.Test == nil || x.Artifact == "" || x.Property == run.DeterministicProperty || nothingToShrink(rep) {
		return nil
	}
	return []string{"explain: " + printable(a.env.Command("explain", files.Arg(smallestPlan(x))))}
}
