//go:build !js

package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/maelstrom"
	"distsim/cmd/simctl/internal/maelstrom/program"
	"distsim/internal/doubt"
	"distsim/internal/files"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/hunt"
	"distsim/internal/hunt/engine"
	"distsim/internal/resources/hanglimit"
	"distsim/internal/shrink/reduce"
	"distsim/internal/text/english"
	"distsim/scenarios"
	"distsim/sim"
)

// maelstromReport is what simctl maelstrom test --json prints.
type maelstromReport struct {
	Version   int                `json:"version"`
	Workload  string             `json:"workload"`
	Program   string             `json:"program"`
	Runtime   string             `json:"runtime"`
	Hash      string             `json:"hash"`
	Verdict   string             `json:"verdict"` // pass, fail, inconclusive or interrupted
	Seeds     string             `json:"seeds"`
	Failure   *maelstromFailure  `json:"failure,omitempty"` // of Maelstrom's checks
	Extra     []maelstromFailure `json:"extra"`             // the first of each other property
	Undecided string             `json:"undecided,omitempty"`
	Loops     []string           `json:"loops,omitempty"` // work that never ends
	Measures  []engine.Spread    `json:"measures"`

	Doubts    doubt.Verdict `json:"doubts,omitzero"`
	NotTested []string      `json:"not_tested,omitempty"` // by any seed of a pass

	Causes []engine.Cause      `json:"causes,omitempty"` // with --keep-going
	Known  []engine.KnownCause `json:"known,omitempty"`
	Plans  []hunt.SavedPlan    `json:"saved_plans,omitempty"`
	Shard  *engine.HuntReport  `json:"shard,omitempty"` // for simctl merge

	plans   *failure.Finds
	ownOpen bool // Maelstrom's own checks are not known to hold
}

type maelstromFailure struct {
	engine.Failure
	Seeds   int  `json:"seeds"`   // that fail this way
	Repeats bool `json:"repeats"` // a second run had the same trace

	again *scenarios.Run // that run, with its records
}

// testMaelstrom tries seeds until one fails Maelstrom's own checks.
func (a *app) testMaelstrom(ctx context.Context, params scenarios.Values, f *maelstromFlags) error {
	s := a.env.Maelstrom(params)
	values, err := s.Scenario.Resolve(params)
	if err != nil {
		return err
	}
	stoppable, stop := context.WithCancel(ctx)
	defer stop()
	f.hunt.set, f.hunt.counts = settings(params), f.counts
	h := f.hunt.hunt(s)
	h.Keep, h.Patience = true, time.Hour // an extra property does not end it
	h.Found = func(x engine.Failure, _ bool) {
		if f.counts(x.Property) && !f.hunt.keep {
			stop()
		}
	}
	plans := &failure.Finds{Subject: s, Hunt: h, Dir: f.hunt.out, HTML: f.hunt.out}
	slow := time.AfterFunc(30*time.Second, func() {
		fmt.Fprintln(a.err, "note: the first seed has taken 30s so far. Its cost grows with --time-limit, --rate and --node-count, "+
			"and with how often the program wakes")
	})
	defer slow.Stop()
	h.Progress = func(done uint64) {
		if done > 0 {
			slow.Stop()
		}
	}
	rep, end, err := a.runHunt(stoppable, plans, &f.hunt)
	if err != nil {
		return err
	}
	rep.Interrupted = ctx.Err() != nil
	exit, failed := a.reportMaelstrom(plans, rep, values, f)
	end(rep.Interrupted || failed != nil || a.out.flush() != nil)
	return cmp.Or(failed, exit)
}

// counts reports whether a property decides the verdict.
func (f *maelstromFlags) counts(property string) bool {
	return f.strict || !maelstrom.IsExtra(property)
}

// counted returns the failures that the report of the hunt keeps.
func (f *maelstromFlags) counted(all []engine.Failure) []engine.Failure {
	kept := slices.DeleteFunc(slices.Clone(all), func(x engine.Failure) bool { return !f.counts(x.Property) })
	if !f.hunt.keep { // later ones depend on timing
		kept = kept[:min(1, len(kept))]
	}
	return kept
}

// reportMaelstrom saves the failures, and prints the report. exit stands for the verdict.
func (a *app) reportMaelstrom(plans *failure.Finds, rep *engine.HuntReport, values scenarios.Values, f *maelstromFlags) (exit, failed error) {
	r, err := maelstromReportOf(plans, rep, values, f)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(r.keepWhatCounts(rep, f), a.logMaelstrom(plans.Hunt, r, f)); err != nil {
		return nil, err
	}
	v := r.verdict(rep)
	if r.Verdict = strings.ToLower(v.word()); v.exit == exitInconclusive {
		r.Undecided = v.reason
	}
	unwritten := a.writeJUnit(plans.Subject, rep, v, nil, &f.hunt)
	exit = a.conclude(r.Workload, v, f.hunt.json, r, func() { err = a.showMaelstrom(r, rep, values, f) })
	return exit, cmp.Or(unwritten, err)
}

// keepWhatCounts leaves in the report of the hunt only what decides the verdict, with a plan for each failure.
func (r *maelstromReport) keepWhatCounts(rep *engine.HuntReport, f *maelstromFlags) error {
	rep.Failures = f.counted(rep.Failures)
	rep.ListCauses()
	rep.Coverage.NeedsSuccess = false // each workload has its own rule for that
	rep.Interrupted = rep.Interrupted && (len(rep.Failures) == 0 || f.hunt.keep)
	rep.JudgeDoubts()
	r.Known, r.Plans, r.Doubts = rep.Known, rep.Plans, rep.Doubts
	if f.hunt.keep {
		r.Causes = rep.Causes
	}
	if f.hunt.shard.IsValid() {
		r.Shard = rep
		r.plans.Hunt.Conclude(rep)
		traced := slices.Contains(f.hunt.set, scenarios.Value{Name: "native", Text: "true"})
		f.hunt.set = append(slices.Clone(f.hunt.set), scenarios.Value{Name: "strict", Text: fmt.Sprint(f.strict)})
		if traced { // its hash covers the names of the files beside it, such as the report of this shard
			f.hunt.set = slices.DeleteFunc(f.hunt.set, func(v scenarios.Value) bool { return v.Name == "hash" })
		}
		f.hunt.nameShard(r.plans.Subject, rep)
	}
	if err := r.plans.Finish(rep); err != nil {
		return in("--out", err)
	}
	return nil
}

// verdict words that of the hunt in Maelstrom's terms.
func (r *maelstromReport) verdict(rep *engine.HuntReport) verdict {
	sweep := rep.Sweep()
	why := sweep.Verdict()
	v := verdict{exit: why.Exit()}
	switch why {
	case hunt.Violations:
		v.reason = r.violation()
	case hunt.Interrupted:
		v.reason = "after " + english.Amount(rep.Ran, "seed")
	case hunt.Undecided:
		v.reason = fmt.Sprintf("seed %d: %s", *rep.Doubtful, rep.Reason)
	case hunt.NoViolations:
		v.reason = "Maelstrom's checks find no violation in " + seedsRun(rep)
	default:
		v = huntVerdict(rep, why)
	}
	return v
}

// summary has Maelstrom's figures in place of the simulator's lines on faults and operations.
func (r *maelstromReport) summary(rep *engine.HuntReport, v scenarios.Values) *hunt.Summary {
	s := rep.Sweep().Summary()
	s.Exercised, s.NotTested, s.Own = maelstromFigures(r, v), r.NotTested, savedPlanRows(rep)
	s.Doubts.Notes = nil // they decide nothing, and --json has them
	return s
}

// violation names the failure that counts.
func (r *maelstromReport) violation() string {
	if r.Failure != nil {
		return fmt.Sprintf("seed %d violates %s", r.Failure.Seed, r.Failure.Property)
	}
	own := "hold"
	if r.ownOpen {
		own = "are undecided"
	}
	return fmt.Sprintf("seed %d violates %s (Maelstrom's own checks %s)", r.Extra[0].Seed, r.Extra[0].Property, own)
}

// maelstromReportOf saves and repeats the failures that it reports.
func maelstromReportOf(plans *failure.Finds, rep *engine.HuntReport, v scenarios.Values, f *maelstromFlags) (*maelstromReport, error) {
	r := &maelstromReport{Version: 1, Workload: v.Choice("workload"), Program: v.Text("bin"), Runtime: v.Text("runtime"), Hash: v.Text("hash"),
		Seeds: rep.Covered, Extra: []maelstromFailure{}, Measures: rep.Measures}
	for _, mark := range rep.Coverage.Marks {
		if loop, ok := strings.CutPrefix(mark.Name, maelstrom.LoopMark); ok && len(r.Loops) < 3 {
			r.Loops = append(r.Loops, loop)
		}
	}
	r.choose(rep, f)
	r.plans = plans
	if len(rep.Failures) == 0 {
		r.NotTested = rep.Coverage.Witnesses.NotTested()
	}
	for _, x := range r.failures() {
		if err := r.plans.Save(&x.Failure); err != nil {
			return nil, in("--out", err)
		}
		if x.Plan.Version == 0 { // of a resumed hunt
			if err := plans.Hunt.Again(&x.Failure); err != nil {
				return nil, err
			}
		}
		var err error
		if x.again, err = plans.Hunt.Scenario.Run(x.Plan, scenarios.Options{Records: true}); err != nil {
			return nil, err
		}
		x.Repeats = x.Plan.Expect != nil && x.Plan.Expect.Hash == fmt.Sprintf("%016x", x.again.Result.Hash)
	}
	return r, nil
}

// choose keeps one failure of each extra property, and the first of Maelstrom's checks that decides the verdict. A step that
// has only reached its limit of time decides nothing beside a violation.
func (r *maelstromReport) choose(rep *engine.HuntReport, f *maelstromFlags) {
	counted := f.counted(rep.Failures)
	var byProperty hunt.Groups
	for _, x := range rep.Failures {
		byProperty.Of(x.Property).AddSeed(hunt.Size{Seed: x.Seed})
	}
	for _, g := range byProperty.All {
		first := rep.Failures[slices.IndexFunc(rep.Failures, func(x engine.Failure) bool { return x.Property == g.Name })]
		isAfterEnd := !f.hunt.keep && len(counted) > 0 && first.Seed > counted[0].Seed
		if maelstrom.IsExtra(g.Name) && !isAfterEnd {
			r.Extra = append(r.Extra, maelstromFailure{Failure: first, Seeds: len(g.Seeds)})
		}
	}
	isOwn := func(x engine.Failure) bool { return !maelstrom.IsExtra(x.Property) }
	isViolation := func(x engine.Failure) bool { return !hanglimit.Reached(x.Property, x.Detail) }
	r.ownOpen = rep.Undecided > 0 || slices.ContainsFunc(counted, isOwn)
	violated := slices.ContainsFunc(counted, isViolation)
	decides := func(x engine.Failure) bool { return isOwn(x) && isViolation(x) == violated }
	if i := slices.IndexFunc(counted, decides); i >= 0 {
		r.Failure = &maelstromFailure{Failure: counted[i], Seeds: 1}
	}
}

func (r *maelstromReport) failures() (all []*maelstromFailure) {
	if r.Failure != nil {
		all = append(all, r.Failure)
	}
	for i := range r.Extra {
		all = append(all, &r.Extra[i])
	}
	return all
}

// logMaelstrom prints the logs and messages of one run, if they were asked for.
func (a *app) logMaelstrom(h *engine.Hunt, r *maelstromReport, f *maelstromFlags) error {
	if !f.logStderr && !f.logSends && !f.logReceipts {
		return nil
	}
	plan, err := r.plans.Subject.Seeded(h.From, h.Params, false)
	if all := r.failures(); len(all) > 0 {
		plan = all[0].Plan
	}
	if err != nil {
		return err
	}
	run, err := h.Scenario.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		return err
	}
	for _, x := range run.Result.Trace.Records() {
		switch at := time.Duration(x.At).Seconds(); {
		case x.Kind == sim.KindLog && f.logStderr:
			fmt.Fprintf(a.err, "%.3fs %v: %s\n", at, x.Node, printable(x.Text))
		case x.Kind == sim.KindSend && f.logSends:
			fmt.Fprintf(a.err, "%.3fs send %v → %v %s\n", at, x.From(), x.To(), messageText(run.Result.Trace, &x))
		case x.Kind == sim.KindDeliver && f.logReceipts:
			fmt.Fprintf(a.err, "%.3fs recv %v → %v %s\n", at, x.From(), x.To(), messageText(run.Result.Trace, &x))
		}
	}
	return nil
}

// showMaelstrom prints the failures and the figures, and then explains the first failure.
func (a *app) showMaelstrom(r *maelstromReport, rep *engine.HuntReport, v scenarios.Values, f *maelstromFlags) error {
	if r.Failure != nil && len(failedPlans(rep)) == 0 { // or the headline is about a plan
		a.out.printf("  %s\n", r.Failure.sentence())
	}
	a.showStandingDoubts(rep)
	if len(r.Extra) > 0 {
		a.out.printf("\nChecks that Maelstrom lacks: %s\n", verdictFail)
	}
	for _, x := range r.Extra {
		a.out.printf("  %s, in %s: seed %d: %s\n", x.Property, shareOfSeeds(uint64(x.Seeds), rep), x.Seed, oneLine(x.Detail))
	}
	findings := planFindings(rep)
	if f.hunt.keep || f.hunt.knownFile != "" || len(failedPlans(rep)) > 0 {
		findings = slices.Concat(findings, huntFindings(rep, "", true), a.huntNextSteps(rep, &f.hunt), howToAccept(rep, &f.hunt))
	}
	if len(findings) > 0 {
		a.out.printf("\n%s\n", strings.Join(findings, "\n"))
	}
	a.out.printf("\n")
	failures := r.failures()
	if len(failures) == 0 || !maelstrom.SpeaksForItself(failures[0].Property) {
		a.showFacts(nil, r.summary(rep, v).Lines()...)
	}
	if len(failures) == 0 {
		return nil
	}
	return a.showMaelstromFailure(r.plans, failures[0], f)
}

func maelstromFigures(r *maelstromReport, v scenarios.Values) (rows hunt.Rows) {
	spec, _ := maelstrom.SpecOf(v) // they were validated
	about := r.Runtime
	if p, err := program.Open(spec); err == nil && !p.Simulated {
		about += "; not sandboxed"
	}
	rows.Add("program", fmt.Sprintf("%s (%s)", printable(r.Program), printable(about)))
	if settings := slices.Concat(spec.Env, spec.Build, spec.Interpreter); len(settings) > 0 {
		rows.Add("with", printable(strings.Join(settings, " ")))
	}
	if others := maelstrom.OtherFaults(v.Text("nemesis")); len(others) > 0 {
		rows.Add("faults", "Maelstrom never injects "+strings.Join(others, ", "))
	}
	for _, loop := range r.Loops {
		rows.Add("loop", printable(loop))
	}
	for i := range r.Measures {
		switch m := &r.Measures[i]; m.Name {
		case "msgs-per-op":
			rows.Add("messages", engine.MeanText(m)+" per operation, among nodes and services")
		case "ok-fraction":
			if share, ok := m.Mean(); ok {
				rows.Add("succeeded", fmt.Sprintf("%.4g%% of the operations", float64(int(share*1e4))/100))
			}
		default:
			// Beside lost values, the time until the others became stable would mislead.
			if t, ok := m.Ranks(); ok && m.Samples != nil && *m.Samples > 0 && (r.Failure == nil || m.Name == "latency") {
				label := strings.TrimSuffix(m.Name, "-latency")
				rows.Add(label, fmt.Sprintf("median %s, p99 %s, maximum %s%s", engine.Figure(m.Unit, t.P50), engine.Figure(m.Unit, t.P99), engine.Figure(m.Unit, t.Max),
					map[string]string{"stable": ", until every read has a value"}[label]))
			}
		}
	}
	return rows
}

// showMaelstromFailure shrinks and explains a failure, or shows the log of the node that has failed.
func (a *app) showMaelstromFailure(plans *failure.Finds, x *maelstromFailure, f *maelstromFlags) error {
	if changed := x.again.Result.ChangedFiles(x.Plan.Expect); !x.Repeats && changed != "" {
		a.out.printf("\nA second run of seed %d had another trace (%s).\nKeep files that change, such as logs, out of the program's folder.\n", x.Seed, printable(changed))
	} else if !x.Repeats {
		a.out.printf("\nThe failure DOES NOT REPEAT: a second run of seed %d took another course. The program depends on something\n"+
			"that the simulator does not control, such as a file, a socket or a native extension.\n", x.Seed)
	}
	o := failure.Options{Search: reduce.Options{Width: defaultWorkers()}, Progress: a.searchBar("shrink " + plans.Subject.Label)}
	obvious := maelstrom.SpeaksForItself(x.Property)
	o.Shrink = !obvious && !f.noExplain && x.Repeats && !a.interrupted() && f.counts(x.Property)
	if obvious {
		showLastLog(a.out, x)
		showStack(a.out, failure.GuestStack(x.again.Result, x.Property))
	}
	if strings.HasPrefix(x.again.Report.Params.Text("runtime"), "Go ") && x.Property == "exit" {
		a.out.printf("\nA Go program gets no variable of your shell. If it needs one, add --env NAME=VALUE.\n")
	}
	a.out.printf("\n")
	a.out.flush() // the verdict comes before the long part
	r, err := plans.Process(a.ctx, &x.Failure, x.again, o)
	if r.Failure != nil && r.Why != nil {
		err = cmp.Or(err, a.reportExplained(r, &explainFlags{format: "text"}))
	} else if a.out.printf("replay: %s\n", pastable(a.env.Replay(x.Artifact))); !obvious {
		a.out.printf("explain: %s\n", pastable(a.env.Command("explain", files.Arg(x.Artifact))))
	}
	if r.HTML != "" {
		a.out.printf("report: %s\n", printable(r.HTML))
	}
	return err
}

// node is the one that a failure is about, or else the first.
func (x *maelstromFailure) node() sim.NodeID {
	for _, f := range x.again.Result.Findings {
		if i := slices.IndexFunc(f.Nodes, sim.NodeID.IsServer); f.Property == x.Property && i >= 0 {
			return f.Nodes[i]
		}
		if f.Property == x.Property && len(f.Ops) > 0 {
			return maelstrom.Target(f.Ops[0])
		}
	}
	return sim.Server(1)
}

// sentence is the detail, with the node where that lacks it.
func (x *maelstromFailure) sentence() string {
	if slices.Contains([]string{"panic", "exit", "deadlock"}, x.Property) {
		return x.node().String() + ": " + oneLine(x.Detail)
	}
	return oneLine(x.Detail)
}

// showLastLog prints the last lines that the node of a failure has logged.
func showLastLog(out *results, x *maelstromFailure) {
	const most, longest = 20, 200
	node := x.node()
	var lines []string
	for _, r := range x.again.Result.Trace.Records() {
		if r.Kind == sim.KindLog && r.Node == node {
			lines = append(lines, r.Text)
		}
	}
	if len(lines) == 0 {
		out.printf("%v has logged nothing.\n", node)
		return
	}
	out.printf("The last log lines of %v:\n", node)
	for _, line := range lines[max(0, len(lines)-most):] {
		out.printf("  %.*s\n", longest, printable(guesttrace.Message(line)))
	}
}
