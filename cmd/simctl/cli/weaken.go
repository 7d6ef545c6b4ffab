package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/internal/hunt/weaken"
	"distsim/internal/text/english"
	"distsim/scenarios"
)

// weakenFlags are what a user says about the runs.
type weakenFlags struct {
	seeds   seedRange
	set     settings
	shape   shape
	only    []string
	workers int
	out     string
	json    bool
}

func (a *app) weaken() *cobra.Command {
	f := &weakenFlags{seeds: seedRange{from: 1, to: 50}, workers: defaultWorkers()}
	cmd := &cobra.Command{
		Use:   "weaken SCENARIO",
		Short: "Remove an assumption and check that the tests detect it",
		Long: `Remove one assumption of a scenario at a time, and count the seeds that then violate a
property that must hold. If no seed does, either the workload and the checkers have a
gap, or the system does not need that assumption.

The built-in weakenings inject what the fault model rules out, such as disks that lose
synced data, duplicate messages, or clocks beyond their bound. A scenario can add
weakenings of its protocol, such as a smaller quorum, and list the built-in ones that it
tolerates. Each seed first runs unchanged, as a control that must pass.

Exit status: 0 every weakening was detected, except tolerated ones, 1 one was not or the
control fails, 2 usage error, 130 interrupted.`,
		Example: `  simctl weaken raft
  simctl weaken lock --seeds 1-200 --set ttl=500ms -j 8
  simctl weaken raft --out weakened       save a failing plan for each weakening`,
		Args:              exactArgs("scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := chosenSeeds(cmd.Flags().Changed); err != nil {
				return err
			}
			if err := f.check(cmd); err != nil {
				return err
			}
			return a.weakenBy(cmd.Context(), args[0], f)
		},
	}
	f.seeds.addSeeds(cmd.Flags())
	f.shape.add(cmd)
	cmd.Flags().Var(&f.set, "set", "set a parameter; repeat for more ('simctl list SCENARIO' shows them)")
	cmd.Flags().StringSliceVar(&f.only, "only", nil, "apply only the weakening with this `NAME`; separate several with commas")
	cmd.Flags().IntVarP(&f.workers, "jobs", "j", f.workers, "the number of parallel runs")
	cmd.Flags().Lookup("jobs").DefValue = "one per processor"
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write the first failing plan of each weakening into this `DIR`, named SCENARIO-WEAKENING.yaml")
	a.addBudget(cmd)
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	return cmd
}

func (f *weakenFlags) check(cmd *cobra.Command) error {
	switch {
	case f.workers < 1 || f.workers > maxWorkers:
		return fmt.Errorf("-j %d: want 1 to %d parallel runs", f.workers, maxWorkers)
	case cmd.Flags().Changed("out") && f.out == "":
		return fmt.Errorf("--out: want a directory, such as weakened")
	}
	return nil
}

// weakenBy is the command.
func (a *app) weakenBy(ctx context.Context, name string, f *weakenFlags) error {
	s, err := a.env.Open(ctx, subject.Ref{Name: name, Set: scenarios.Values(f.set), Needs: subject.Weakenings})
	if err != nil {
		return err
	}
	if err := checkDir("--out", f.out); err != nil {
		return err
	}
	bar := a.progress("weaken "+s.Label, "seed", f.seeds.count())
	a.signals.graceful.Store(true)
	w := engine.Weaken{Scenario: s.Scenario, Params: f.set, Drawn: f.shape == drawnShape, Only: f.only, From: f.seeds.from, To: f.seeds.to, Gaps: f.seeds.gaps, Workers: f.workers, Progress: bar.update}
	r, err := w.Run(ctx)
	bar.stop()
	if err != nil {
		return err
	}
	err = a.conclude(s.Label+", "+f.seeds.heading(), verdict{exit: r.Exit(), reason: weakenReason(r)}, f.json, r, func() { a.out.printf("\n%s", r.Text()) })
	if err := a.saveWeakened(f.out, s.Name, r); err != nil {
		return in("--out", err)
	}
	if f.out == "" && !f.json && slices.ContainsFunc(r.Weakenings, func(x weaken.Row) bool { return x.First != nil }) {
		a.out.printf("\nA first seed fails only with its weakening. To replay it, save its plan with --out DIR.\n")
	}
	return err
}

// weakenReason is the reason for the verdict on the weakenings.
func weakenReason(r *weaken.Report) string {
	tried := slices.DeleteFunc(slices.Clone(r.Weakenings), func(x weaken.Row) bool { return x.Runs == 0 })
	detectable := slices.DeleteFunc(slices.Clone(tried), func(x weaken.Row) bool { return x.Tolerated })
	switch missed := len(r.Unnoticed()); {
	case r.Interrupted:
		return english.Amount(r.Ran, "seed") + " run"
	case r.Control.Noticed > 0:
		return "the scenario fails without any weakening"
	case missed > 0:
		return fmt.Sprintf("%d of %s not detected", missed, english.Amount(len(detectable), "weakening"))
	case len(r.Needed()) > 0:
		return english.Amount(len(r.Needed()), "tolerated weakening") + " caused a violation"
	case len(tried) == 0:
		return "no weakening applies"
	case len(tried) > len(detectable):
		return fmt.Sprintf("%s detected, %d tolerated", english.Amount(len(detectable), "weakening"), len(tried)-len(detectable))
	}
	return english.Amount(len(tried), "weakening") + " detected"
}

// whyNoPlan explains a weakening that has no plan.
func whyNoPlan(x weaken.Row) string {
	if x.First == nil {
		return "no run detected it"
	}
	return fmt.Sprintf("it changes the protocol, which a plan cannot express; repeat it with --only %s --seed %d", x.Name, *x.First)
}

// saveWeakened writes a plan of the first run that noticed, for each weakening that a plan can show.
func (a *app) saveWeakened(dir, name string, r *weaken.Report) error {
	if dir == "" {
		return nil
	}
	for _, x := range r.Weakenings {
		if x.Plan == nil {
			fmt.Fprintf(a.err, "simctl: --out: no plan for %s: %s\n", x.Name, whyNoPlan(x))
			continue
		}
		usual := name + "-" + x.Name + ".yaml"
		file, err := files.SaveInto(dir, usual, *x.Plan)
		if err != nil {
			return err
		}
		if filepath.Base(file) != usual {
			a.env.Notef("%s was kept; the new plan is %s", usual, file)
		}
	}
	return nil
}
