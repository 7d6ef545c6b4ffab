package cli

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/faults"
	"distsim/internal/delve"
	"distsim/internal/explain/account"
	"distsim/internal/files"
	"distsim/internal/report/cause"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
	"distsim/sim"
)

// replayFlags are what a user says about a replay.
type replayFlags struct {
	pickFlags
	view          viewFlags
	html          string
	ops           string     // where the history goes
	page, history *files.Out // nil: none
	json          bool
	steps         bool   // go through the run as the input says
	breakAt       string // a record
}

func (a *app) replay() *cobra.Command {
	f := &replayFlags{}
	cmd := &cobra.Command{
		Use:   "replay FILE | replay SCENARIO --seed N | replay --test PACKAGE.TEST --seed N",
		Short: "Reproduce a run (--trace prints its trace, -i steps through it)",
		Long: `Reproduce the run of a plan or a seed, and print its verdict and an outline of the
failure. If the plan has an expect: section, the results are compared with it. So is
the trace hash, if the same build recorded the plan, and neither it nor an input has changed.

--trace first prints the trace, and for a short failing run of handlers the list of its steps.
So do -v, and the flags that select a part of the trace or its form.

A seed gives the same run as in a hunt with the same --set flags.

With -i, step through the run forwards and backwards, inspect its nodes and messages,
and branch it: drop, delay or deliver a message, and continue from there.

Exit status: 0 the run matches the plan's expect: section, 1 it does not; without that
section, 0 and 1 are as for 'simctl run'. 2 usage error, 3 inconclusive, 130 interrupted.`,
		Example: `  simctl replay failures/raft-57.yaml
  simctl replay store/testdata/sim/TestRegister/seed-8.yaml     a plan that go test wrote
  simctl replay raft-joint-naive --seed 9                       a seed that fails in a hunt
  simctl replay raft --seed 57 --from 1s --to 2s
  simctl replay raft --seed 57 --trace | less
  simctl replay split-brain --seed 1 -i           step by step; ? lists the commands`,
		Args:              subjectArgs("plan file or scenario", &f.test),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.view.check(cmd); err != nil {
				return err
			}
			if f.steps {
				if err := checkSteps(cmd); err != nil {
					return err
				}
			}
			var err error
			if f.page, err = a.openPage(f.html, f.json, cmd.Flags().Changed("html")); err != nil {
				return err
			}
			if f.history, err = a.openSide("--history", "raft-57.jsonl", f.ops, historyKind, f.json, cmd.Flags().Changed("history")); err != nil {
				return err
			}
			file, err := a.picked(cmd, args, &f.pickFlags)
			if err != nil {
				return err
			}
			stop, err := breakpoint(cmd, f.breakAt)
			if err = cmp.Or(err, f.view.readNodes()); err != nil {
				return err
			}
			if stop != nil && (delve.Attached() != nil || file.Lacks(subject.Breakpoints) != nil) {
				return debugGuest(cmd, file, stop.Record)
			}
			return a.retell(file, stop, f)
		},
	}
	f.pickFlags.add(cmd, "replay")
	a.addBudget(cmd)
	cmd.Flags().BoolVarP(&a.verbose, "verbose", "v", false, verboseFlag+"; implies --trace")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document instead of the report")
	cmd.Flags().BoolVarP(&f.steps, "interactive", "i", false, "step through the run and change it, with commands from standard input (? lists them)")
	cmd.Flags().StringVar(&f.breakAt, "break", "", "in a debugger, stop before the step that begins at this `RECORD`; for a Go guest, start Delve there")
	cmd.Flags().StringVar(&f.html, "html", "", pageFlag)
	cmd.Flags().StringVar(&f.ops, "history", "", historyFlag)
	f.view.add(cmd)
	return cmd
}

// replayDocument is what `replay --json` prints: the report, and how it compares
// with the plan's expectation.
type replayDocument struct {
	*scenarios.Report
	AsExpected   *bool            `json:"as_expected"` // null: the plan expects nothing
	edited       bool             // the plan is no longer the one that was recorded
	noCause      bool             // guests have failed, and the plan does not say how
	noHash       bool             // the plan expects none
	onlyHash     bool             // of a Compose project, nothing else differs
	HashCompared bool             `json:"hash_compared"`
	Differences  []run.Difference `json:"differences"`
	ChangedFiles string           `json:"changed_files,omitempty"`
	Account      *account.Account `json:"account,omitempty"`
}

// retell runs a plan, prints the verdict, and compares with what the plan expects.
func (a *app) retell(file *subject.Plan, stop *sim.Breakpoint, f *replayFlags) error {
	run, err := file.Run(scenarios.Options{Records: true, Break: stop})
	if err != nil {
		return err
	}
	if stop == nil { // or the user's own breakpoints would see a second run
		failure.NoteModified(file.Subject, run)
	} else if err := delve.Missed(stop, run.Result.Trace); err != nil {
		return in("--break "+f.breakAt, err)
	}
	if f.steps {
		return a.steps(file, run, f)
	}
	if stop == nil {
		run.Report.Stories = failure.Stories(file.Scenario, run.Result)
	} else {
		run.Report.Stories = run.Result.Stories()
	}
	if err := saveHistory(f.history, file.Subject, run); err != nil {
		return in("--history", err)
	}
	if err := failure.SavePage(f.page, file.Subject, run); err != nil {
		return in("--html", err)
	}
	doc := asExpected(run, file.Plan.Expect)
	if stop == nil && (f.json || f.view.trace || a.verbose) {
		doc.Account = failure.Account(file.Subject, run.Result, reduce.Broken(run.Result, file.Plan.Expect))
	}
	if f.json {
		return cmp.Or(a.out.json(doc), doc.status())
	}
	if f.view.trace || a.verbose {
		if err := a.transcript(run, &f.view); err != nil {
			return err
		}
		a.showAccount(doc.Account, &f.view)
	}
	if ran := a.deliver(file.Label, run.Report, nil, false); doc.AsExpected == nil {
		return ran
	}
	a.showExpectation(doc, file.Unrecorded)
	return doc.status()
}

func asExpected(r *scenarios.Run, e *faults.Expect) *replayDocument {
	doc := &replayDocument{Report: r.Report, Differences: []run.Difference{}}
	if e != nil {
		doc.Differences, doc.HashCompared = cause.Differences(r.Result, e)
		doc.noCause = len(e.Causes) == 0 && r.Result.Evidence().Causes && r.Result.Verdict().Broken()
		doc.edited, doc.ChangedFiles = e.Edited, r.Result.ChangedFiles(e)
		doc.noHash = e.Hash == ""
		doc.onlyHash = r.Result.Plan.Scenario == "compose" && len(doc.Differences) == 1 && doc.Differences[0].What == "trace hash"
		same := len(doc.Differences) == 0
		doc.AsExpected = &same
	}
	return doc
}

// status is the exit code: the plan's expectation comes before the declaration.
func (d *replayDocument) status() error {
	switch {
	case d.AsExpected == nil:
		return status(d.Exit())
	case *d.AsExpected:
		return nil
	case d.Exit() == exitBadInput:
		return exitStatus(exitBadInput)
	default:
		return exitStatus(exitUnexpected)
	}
}

func (a *app) showExpectation(d *replayDocument, unrecorded string) {
	switch {
	case *d.AsExpected && d.HashCompared:
		a.out.printf("\nExact replay: the results and the trace hash match the plan.\n")
	case *d.AsExpected && d.edited:
		a.out.printf("\nThe results match the plan. It was edited, so the trace hash is not compared.\n")
	case *d.AsExpected && d.ChangedFiles != "":
		a.out.printf("\nThe results match the plan. The run has other inputs now, so the trace hash is not compared.\n")
	case *d.AsExpected && d.noHash:
		a.out.printf("\nThe results match the plan. It has no trace hash to compare.\n")
	case *d.AsExpected:
		a.out.printf("\nThe results match the plan. Another build recorded it, so the trace hash is not compared.\n")
	case d.HashCompared:
		a.out.printf("\nMISMATCH: this run differs from the one that the plan recorded.\n")
	case d.edited:
		a.out.printf("\nMISMATCH: the results differ from those in the plan, which was edited after it was recorded.\n")
	case d.ChangedFiles != "":
		a.out.printf("\nMISMATCH: the results differ from those in the plan, and so do the inputs of the run.\n")
	case d.noHash:
		a.out.printf("\nMISMATCH: the results differ from those in the plan.\n")
	default:
		a.out.printf("\nMISMATCH: the results differ from those in the plan, which this build did not record.\n")
	}
	if *d.AsExpected && !d.HashCompared && d.noCause {
		a.out.printf("  The plan names no cause, so this may be another failure of the same property.\n")
	}
	if d.ChangedFiles != "" {
		a.out.printf("  %s\n", d.ChangedFiles)
	}
	for _, x := range d.Differences {
		a.out.printf("  %s\n", x)
	}
	if d.onlyHash {
		a.out.printf("  No file that the programs have read differs. A program that lists the project's folder, as Python does, also sees files\n")
		a.out.printf("  that have been added or removed there, such as logs. Keep those in another folder.\n")
	}
	if !*d.AsExpected {
		a.out.printf("%s", unrecorded)
	}
}

// debugGuest is --break outside a debugger.
func debugGuest(cmd *cobra.Command, file *subject.Plan, record uint64) error {
	for _, flag := range []string{"interactive", "json", "html", "history"} {
		if cmd.Flags().Changed(flag) {
			return fmt.Errorf("outside a debugger, --break starts Delve on a guest; leave out --%s", flag)
		}
	}
	run, err := file.DebugGuest(cmd.Context(), record)
	if err != nil {
		return in("--break", err)
	}
	return asExpected(run, file.Plan.Expect).status()
}

// breakpoint reads --break; nil if it is not given.
func breakpoint(cmd *cobra.Command, record string) (*sim.Breakpoint, error) {
	if !cmd.Flags().Changed("break") {
		return nil, nil
	}
	n, err := delve.ParseRecord(record)
	if err != nil {
		return nil, in("--break: want a record number such as 126", err)
	}
	return &sim.Breakpoint{Record: n}, nil
}
