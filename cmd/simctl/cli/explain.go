package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/export"
	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/describe/nodenames"
	"distsim/internal/explain/counterfactual"
	"distsim/internal/explain/outline"
	"distsim/internal/files"
	"distsim/internal/guests/guesttrace"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink"
	"distsim/internal/text/english"
)

// explainFlags are what a user says about an explanation.
type explainFlags struct {
	shrinkFlags
	against string
	json    bool
	format  string
	steps   bool
}

func (a *app) explain() *cobra.Command {
	f := &explainFlags{}
	cmd := &cobra.Command{
		Use:   "explain FILE | explain SCENARIO --seed N | explain --test PACKAGE.TEST --seed N",
		Short: "Show which events caused a failure",
		Long: `Shrink a failing run, and print its outline: the faults that it needs (!), the new leaders, the
operations, the changes of state that matter, and the violation (✗). Reruns test that those faults
are enough, and that each is needed; the line below the outline says with what result.

For your own code, up to three hints (?) follow: the most unusual steps that the outline lacks.
They come from a comparison with passing runs, and most are not the faulty step. -v adds the statistics.

--steps adds every delivery, timer, crash and restart, with the fields that it changed (old→new)
and what it wrote and sent. A liveness violation then also shows the steps that repeat, and the
state of the healthy servers. The steps always follow if the bug needs one exact order of events.

Programs with sockets get the same outline, from their calls and log lines. Their reruns are costly,
so the line below it may say that not all faults were tested. A plan that is already shrunk is
explained as it is, unless -o is given. --json adds the results of further reruns.

--against also runs the shrunk plan without the bug, and shows the first step that differs and
later ones that lead to the failure. Its argument is a git revision or a folder with other
sources; a revision is built in a temporary folder. For a scenario it can also be a simctl
without the bug, or a scenario that differs only in the fix. If the listed operations fail
there too, the bug may be in the clients, and --keep-clients is tried.

Exit status: 0 explained, 1 the run passes or does not violate --property, 2 usage error
or nothing to compare with, 130 interrupted.`,
		Example: `  simctl explain failures/raft-57.yaml
  simctl explain stale-read --seed 1
  simctl explain stale-read --seed 1 -o small.yaml     also save the shrunk plan
  simctl explain --test ./store.TestRegister --seed 8 --against HEAD~5
  simctl explain failures/raft-57.yaml --against ./simctl-fixed`,
		Args:              subjectArgs("plan file or scenario", &f.test),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.check(cmd); err != nil {
				return err
			}
			file, err := a.picked(cmd, args, &f.pickFlags)
			if err != nil {
				return err
			}
			return a.explainPlan(file, f, cmd.Flags().Changed("against"))
		},
	}
	f.pickFlags.add(cmd, "explain")
	cmd.Flags().StringVar(&f.property, "property", "", "the `NAME` of the violated property to explain")
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write the shrunk plan to `FILE`")
	cmd.Flags().StringVar(&f.against, "against", "", "compare with `OTHER`, which lacks the bug: a git revision, folder, simctl or scenario")
	cmd.Flags().BoolVar(&f.steps, "steps", false, "also list every step of a run of handlers")
	cmd.Flags().BoolVarP(&a.verbose, "verbose", "v", false, "also print the statistics behind the hints, and the command for a debugger")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	cmd.Flags().StringVar(&f.format, "format", "text", "text, json, or mermaid: a sequence diagram of the steps")
	cmd.Flags().BoolVar(&f.keepClients, "keep-clients", false, keepClientsUsage)
	f.records.add(cmd)
	a.addBudget(cmd)
	return cmd
}

func (f *explainFlags) check(cmd *cobra.Command) error {
	switch {
	case cmd.Flags().Changed("out") && f.out == "":
		return errors.New("--out: want a file, such as small.yaml")
	case !slices.Contains([]string{"text", "json", "mermaid"}, f.format):
		return fmt.Errorf("--format %s: want text, json or mermaid", f.format)
	case f.out == standardOutput && (f.json || f.format != "text"):
		return errors.New("--out: the explanation in that format also goes to standard output; name a file")
	case f.json:
		f.format = "json"
	}
	return nil
}

// explained is what `explain --json` prints.
type explained struct {
	Scenario string `json:"scenario"`
	Seed     uint64 `json:"seed"` // of the run that was asked about
	*counterfactual.Explanation
	Before  counterfactual.Size `json:"before"` // of that run
	Against *failure.Comparison `json:"against,omitempty"`
	Replay  string              `json:"replay,omitempty"`
	Debug   string              `json:"debug,omitempty"`

	StepsBefore int `json:"steps_before,omitempty"` // of a run of handlers

	Params     shrunk.Changes `json:"changed_params,omitempty"`
	Unfinished []string       `json:"unfinished,omitempty"` // the steps that were cut short
	Continue   string         `json:"continue,omitempty"`   // the command that goes on with them
	Another    *shrunk.Switch `json:"another,omitempty"`    // says that the shrunk plan may have another bug than the original

	of    *subject.Subject
	run   *run.Result // the small one, with its records
	kept  bool        // no search was made
	steps bool        // they were asked for
	file  string      // that has the plan; may be empty
}

// reportExplained prints an explanation, and then returns what has gone wrong beside it.
func (a *app) reportExplained(r *failure.Report, f *explainFlags) (err error) {
	doc := &explained{Scenario: r.Failed.Report.Scenario, Seed: r.Failed.Report.Seed, Explanation: r.Why, Before: sizeOf(r.Failed.Result, r.Search.Before),
		Against: r.Against, Replay: r.Replay, Debug: r.Debug, Params: shrunk.Changed(r.Failed.Plan, r.Plan), Unfinished: r.Unfinished.Notes,
		of: r.From.Subject, run: r.Small, steps: f.steps, Another: r.Another()}
	if r.Saved() {
		doc.file = cmp.Or(r.File, r.From.Path)
	}
	doc.kept = r.Search.Runs == 1 && !r.Search.CutShort
	if r.Before != nil {
		doc.StepsBefore = r.Before.Steps
	}
	if r.Before != nil && len(r.Failed.Plan.Overrides) > 0 { // most of those are no faults
		doc.Before.Faults = r.Before.Faults
	}
	if doc.Continue, err = r.Continue("explain"); err != nil {
		return err
	}
	err = cmp.Or(a.showExplained(doc, f.format), a.ctx.Err())
	if err == nil && r.Against != nil && r.Against.Problem != "" {
		return fmt.Errorf("--against %s: %s", r.Against.Other, r.Against.Problem)
	}
	return err
}

// explainPlan is the command.
func (a *app) explainPlan(file *subject.Plan, f *explainFlags, compare bool) (err error) {
	o := failure.Options{Explain: true, Rank: f.format != "mermaid", TextOnly: f.format == "text"}
	if compare {
		if o.Against, err = file.At(a.ctx, f.against); err != nil {
			return err
		}
	}
	r, err := a.process("explain", file, &f.shrinkFlags, o)
	if err != nil {
		return err
	}
	return a.reportExplained(r, f)
}

func sizeOf(r *run.Result, s shrink.Size) counterfactual.Size {
	return counterfactual.Size{Servers: len(r.Servers), Clients: len(r.Clients), Faults: s.Faults, Operations: s.Operations, Records: s.Records}
}

// showExplained prints an explanation in a format.
func (a *app) showExplained(x *explained, format string) error {
	switch format {
	case "json":
		return a.out.json(x)
	case "mermaid":
		fmt.Fprint(a.err, x.Another)
		showUnfinished(a.err, x.Unfinished, x.Continue)
		return a.drawExplained(x)
	}
	a.showExplanation(x)
	if x.Against != nil {
		a.showAgainst(x.Against)
	}
	if x.of.ListsMessages {
		showMessages(a.out, x.run.Trace)
	}
	showStack(a.out, failure.GuestStack(x.run, x.Property))
	a.out.printf("\n")
	if x.Params != nil {
		a.paragraph("params: " + printable(x.Params.String()))
	}
	if x.Debug != "" && a.verbose {
		a.out.printf("debug:  %s\n", printable(x.Debug))
	}
	a.showNext(x)
	a.out.printf("%s", x.Another)
	showUnfinished(a.out, x.Unfinished, x.Continue)
	return nil
}

// showExplanation prints the outline, the hints and the steps.
func (a *app) showExplanation(x *explained) {
	width := cmp.Or(a.term.width, outline.Width)
	a.out.printf("%s", x.Outline(width))
	a.paragraph(x.origin())
	for _, line := range guesttrace.Appendix(x.run.Trace, 0) {
		a.out.printf("%s\n", printable(line))
	}
	a.out.printf("%s", x.Hints(width))
	if steps := x.Account.Section("Shrunk counterexample", width); steps != "" && x.listsSteps() {
		a.out.printf("\n%s", steps)
	}
	switch {
	case a.verbose && x.Account == nil:
		a.out.printf("%s", x.Unusual.Text(width))
	case a.verbose && x.Unusual != nil:
		a.out.printf("%s", (&counterfactual.Unusual{Steps: x.Unusual.Hints}).Text(width))
	}
}

// listsSteps reports whether they were asked for, or the plan pins their order.
func (x *explained) listsSteps() bool { return x.steps || len(x.Plan.Overrides) > 0 }

// showNext prints the commands that go on from an explanation. Most need a file with its plan.
func (a *app) showNext(x *explained) {
	switch steps := x.Account; {
	case steps == nil || x.listsSteps() && (steps.Whole() || steps.Stall != nil):
	case steps.Whole() || steps.Stall != nil:
		a.out.printf("Add --steps to list every step.\n")
	case x.listsSteps():
		a.out.printf("The steps are too many to list; the replay shows them.\n")
	}
	if x.file == "" {
		a.out.printf("Add -o FILE to save the shrunk plan, which simctl replay, serve and fixed take.\n")
		return
	}
	a.showCommands(a.out, x.file)
}

// showCommands prints those that end the report on a shrunk plan.
func (a *app) showCommands(w io.Writer, file string) {
	fmt.Fprintf(w, "replay:  %s\n", pastable(a.env.Replay(file)))
	fmt.Fprintf(w, "browser: %s\n", pastable(a.env.Command("serve", files.Arg(file))))
	fmt.Fprintf(w, "fixed:   %s\n", pastable(a.env.Command("fixed", files.Arg(file))))
}

// drawExplained prints the steps as a diagram.
func (a *app) drawExplained(x *explained) error {
	var records []uint64
	for _, s := range x.Steps {
		records = append(records, s.Record)
	}
	for _, p := range x.run.Properties {
		if p.Name == x.Property && p.Finding != nil {
			return export.Diagram(a.out, &export.Run{Title: fmt.Sprintf("%s, seed %d, shrunk", x.of.Title, x.Seed), Result: x.run}, p.Finding, records)
		}
	}
	return fmt.Errorf("the shrunk counterexample does not violate %s", x.Property)
}

// origin says which run is explained and how far it was shrunk.
func (x *explained) origin() string {
	how := "for which shrinking found nothing smaller"
	from, to := x.Before, x.Size
	to.Faults += x.IdleFaults // Before has those too
	switch {
	case x.kept:
		how = "as it was saved"
	case x.Account != nil && (x.Account.Steps < x.StepsBefore || to.Faults < from.Faults):
		how = fmt.Sprintf("shrunk from %s and %s to %s and %s", english.Amount(from.Faults, "fault"), english.Amount(x.StepsBefore, "step"),
			english.Amount(to.Faults, "fault"), english.Amount(x.Account.Steps, "step"))
	case to.Operations < from.Operations:
		how = fmt.Sprintf("shrunk from %s to %d", english.Plural(from.Operations, "operation"), to.Operations)
	case to.Faults < from.Faults:
		how = fmt.Sprintf("shrunk from %s to %d", english.Plural(from.Faults, "fault"), to.Faults)
	case to.Records < from.Records:
		how = fmt.Sprintf("shrunk from %d trace records to %d", from.Records, to.Records)
	case len(x.Unfinished) > 0:
		how += " within its budget"
	}
	if x.Plan.Seed != x.Seed {
		how += fmt.Sprintf("; shrinking changed the seed to %d", x.Plan.Seed)
	}
	text := fmt.Sprintf("Seed %d, %s.", x.Seed, how)
	if ended := shrunk.Quotas(x.run, nodenames.Of(x.run.Trace).In); ended != "" {
		text += " " + ended + "."
	}
	return text
}
