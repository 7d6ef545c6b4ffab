package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/report/shrunk"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// shrinkFlags are what a user says about a search for a smaller failure.
type shrinkFlags struct {
	pickFlags
	property string
	out      string

	keepClients bool
	records     recordsValue
}

const keepClientsUsage = "run the clients' own code instead of a list of operations, for a bug in a client"

func (a *app) shrink() *cobra.Command {
	f := &shrinkFlags{}
	cmd := &cobra.Command{
		Use:   "shrink FILE | shrink SCENARIO --seed N | shrink --test PACKAGE.TEST --seed N",
		Short: "Reduce a failing run to a small counterexample",
		Long: `Search for a simpler run with the same property and anomaly: few faults first, then few
operations and nodes, a network without randomness, and less time between events. The result
is a plan for 'simctl replay', written to --out or printed. The same input gives the same plan.

The property is the one that 'simctl run' prints first.
If it must hold, it also must with the shrunk plan's parameters; those that changed are listed.
Ctrl-C writes the smallest plan so far. A search that is cut short prints the command that goes on.

Exit status: 0 shrunk, 1 the run passes or does not violate --property, 2 usage error,
130 interrupted (the plan is still written).`,
		Example: `  simctl shrink failures/raft-57.yaml -o small.yaml
  simctl shrink even-cluster --seed 1 -o small.yaml
  simctl shrink --test ./store.TestRegister --seed 8 -o small.yaml
  simctl shrink failures/raft-57.yaml | less`,
		Args:              subjectArgs("plan file or scenario", &f.test),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("out") && f.out == "" {
				return errors.New("--out: want a file, such as small.yaml")
			}
			file, err := a.picked(cmd, args, &f.pickFlags)
			if err != nil {
				return err
			}
			return a.shrinkTo(file, f)
		},
	}
	f.pickFlags.add(cmd, "shrink the run of")
	cmd.Flags().StringVar(&f.property, "property", "", "the `NAME` of the property that must stay violated")
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write the plan to `FILE` and the summary to standard output")
	cmd.Flags().BoolVar(&f.keepClients, "keep-clients", false, keepClientsUsage)
	f.records.add(cmd)
	a.addBudget(cmd)
	return cmd
}

// process runs a plan, and has its failure shrunk until that is done or interrupted.
func (a *app) process(verb string, file *subject.Plan, f *shrinkFlags, o failure.Options) (*failure.Report, error) {
	out, err := a.openOut("--out", f.out, files.Plan)
	if err != nil {
		return nil, err
	}
	failed, err := file.Run(scenarios.Options{})
	if err != nil {
		return nil, err
	}
	o.Property, err = brokenProperty(verb, file, failed.Result, f.property)
	if err != nil {
		return nil, err
	}
	failure.NoteModified(file.Subject, failed)
	a.signals.graceful.Store(true)
	defer collectAt(400)() // short-lived worlds: trade memory for time
	o.Shrink, o.Out, o.Progress = true, cmp.Or(out, o.Out), a.searchBar("shrink "+file.Label)
	o.Search = reduce.Options{KeepClients: f.keepClients, Budget: uint64(f.records), Width: defaultWorkers()}
	return failure.Process(a.ctx, file, failed, o)
}

// shrinkTo is the command: search, write, summarise.
func (a *app) shrinkTo(file *subject.Plan, f *shrinkFlags) error {
	r, err := a.process("shrink", file, f, failure.Options{Out: a.out.file()})
	if err != nil {
		return err
	}
	command, err := r.Continue("shrink")
	if err != nil {
		return err
	}
	var w io.Writer = a.out // unless that has the plan
	if r.Asked.Out.Stdout {
		w = a.err
	}
	a.showShrunk(w, r)
	fmt.Fprint(w, r.Another())
	showUnfinished(w, r.Unfinished.Notes, command)
	return a.ctx.Err()
}

// brokenProperty is the property to shrink for. If the run does not violate it, it says so, and returns exit status 1.
func brokenProperty(verb string, p *subject.Plan, r *run.Result, wanted string) (string, error) {
	found := reduce.Broken(r, p.Plan.Expect)
	var names []string
	for _, x := range r.Properties {
		if names = append(names, x.Name); x.Name == wanted && x.Verdict.Broken() {
			return wanted, nil
		}
	}
	switch {
	case wanted == "" && found != "":
		return found, nil
	case wanted == "":
		p.Env.Notef("seed %d of %s passes, so there is nothing to %s", r.Plan.Seed, p.Label, verb)
	case slices.Contains(names, wanted):
		p.Env.Notef("seed %d of %s does not violate %s%s", r.Plan.Seed, p.Label, wanted, insteadOf(found))
	default:
		return "", fmt.Errorf("--property: there is no property %q%s", wanted, engine.Suggest(wanted, names))
	}
	return "", exitStatus(exitUnexpected)
}

func insteadOf(found string) string {
	if found == "" {
		return " or any other property"
	}
	return "; it violates " + printable(found)
}

// interrupted reports whether the user has asked the command to stop.
func (a *app) interrupted() bool { return a.ctx.Err() != nil }

// showShrunk compares both failures.
func (a *app) showShrunk(w io.Writer, small *failure.Report) {
	failing, property := small.Failed, small.Asked.Property
	before, after := small.Search.Before, small.Search.Size()
	fmt.Fprintf(w, "%s, seed %d: shrunk counterexample for %s\n\n", printable(small.From.Title), failing.Report.Seed, printable(property))
	t := a.sheet("", "before", "after")
	if from, to := small.Before, small.After; from != nil && to != nil {
		t.row("steps", from.Steps, to.Steps)
		after.Faults = to.Faults
		if len(failing.Plan.Overrides) > 0 { // most of those are no faults
			before.Faults = from.Faults
		}
		before.Operations, after.Operations = from.Operations, to.Operations
	}
	if before.Faults+after.Faults > 0 {
		t.row("faults", before.Faults, after.Faults)
	}
	if before.Operations > 0 {
		t.row("operations", before.Operations, after.Operations)
	}
	t.row("nodes", machines(failing.Result), machines(small.Small))
	t.row("records to violation", before.Records, after.Records)
	fmt.Fprintf(w, "%s\n", t)
	if text := small.Outline(a.term.width); text != "" {
		fmt.Fprintf(w, "%s\n", text)
	}
	if steps := small.After.Section("Shrunk counterexample", a.term.width); steps != "" && len(small.Plan.Overrides) > 0 {
		fmt.Fprintf(w, "%s\n", steps)
	}
	for _, p := range small.Small.Properties {
		if p.Name == property && p.Finding != nil && small.After == nil {
			fmt.Fprintf(w, "violation: %s\n", oneLine(p.Finding.Detail))
		}
	}
	if changes := shrunk.Changed(failing.Plan, small.Plan); changes != nil {
		fmt.Fprintf(w, "params:  %s\n", printable(changes.String()))
	}
	if small.File != "" {
		fmt.Fprintf(w, "explain: %s\n", pastable(a.env.Command("explain", files.Arg(small.File))))
		a.showCommands(w, small.File)
	}
}

func machines(r *run.Result) int { return len(r.Servers) + len(r.Clients) }
