package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"distsim/scenarios"
	"distsim/sim/run/weaken"
)

// weakenFlags are what a user says about the runs.
type weakenFlags struct {
	seeds   seedRange
	set     settings
	only    []string
	workers int
	out     string
	json    bool
}

func (a *app) weaken() *cobra.Command {
	f := &weakenFlags{seeds: seedRange{from: 1, to: 50}, workers: defaultWorkers()}
	cmd := &cobra.Command{
		Use:   "weaken SCENARIO",
		Short: "Take guarantees away and see whether a run notices",
		Long: `Take one guarantee at a time away from a scenario, and count the seeds in which a
property fails that must hold. If no run notices, the workload has a hole, or the system
does not need that guarantee.

The world is weakened by what the fault model rules out: disks that lie, messages that
arrive twice, clocks beyond their bound. A scenario can add weakenings of its protocol,
such as a smaller quorum, and declare which of the world's it tolerates. Each seed first
runs as it is: the control, which must hold.

Exit codes: 0 every weakening was noticed, except tolerated ones, 1 one was not, or the
control fails, 2 bad usage or input, 130 interrupted.`,
		Example: `  simctl weaken raft
  simctl weaken lock --seeds 1-200 --set ttl=500ms -j 8
  simctl weaken raft --out weakened       a plan of the first run that noticed each`,
		Args:              exactArgs("scenario"),
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := f.check(cmd); err != nil {
				return err
			}
			return a.weakenBy(cmd.Context(), args[0], f)
		},
	}
	cmd.Flags().Var(&f.seeds, "seeds", "the seeds to try, or one seed")
	cmd.Flags().Var(&f.set, "set", "set a parameter; repeat for more ('simctl list SCENARIO' shows them)")
	cmd.Flags().StringSliceVar(&f.only, "only", nil, "take away only these guarantees, by the `NAME` of the weakening")
	cmd.Flags().IntVarP(&f.workers, "jobs", "j", f.workers, "how many worlds run at once")
	cmd.Flags().Lookup("jobs").DefValue = "one per processor"
	cmd.Flags().StringVar(&f.out, "out", "", "write plans of runs that noticed into this `DIR`, named SCENARIO-WEAKENING.yaml")
	a.budget.add(cmd)
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	return cmd
}

func (f *weakenFlags) check(cmd *cobra.Command) error {
	switch {
	case f.workers < 1 || f.workers > maxWorkers:
		return fmt.Errorf("-j %d: want 1 to %d worlds at once", f.workers, maxWorkers)
	case cmd.Flags().Changed("out") && f.out == "":
		return fmt.Errorf("--out: want a directory, such as weakened")
	}
	return nil
}

// weakenBy is the command.
func (a *app) weakenBy(ctx context.Context, name string, f *weakenFlags) error {
	if strings.HasPrefix(name, goTestPrefix) {
		return fmt.Errorf("%s: the system of a go test is weakened there: call simtest.Weaken", name)
	}
	s, err := a.find(name)
	if err != nil {
		return err
	}
	if _, err := s.Resolve(f.set); err != nil {
		return fmt.Errorf("--set: %w", err)
	}
	if f.out != "" {
		if err := checkOutDir(f.out); err != nil {
			return in("--out", err)
		}
	}
	bar := a.progress("weaken "+s.Name, "seed", f.seeds.count())
	a.signals.graceful.Store(true)
	w := scenarios.Weaken{Scenario: s, Params: f.set, Only: f.only, From: f.seeds.from, To: f.seeds.to, Workers: f.workers, Progress: bar.update}
	r, err := w.Run(ctx)
	bar.stop()
	if err != nil {
		return err
	}
	if f.json {
		err = a.out.json(r)
	} else {
		a.out.printf("weaken %s, %s: %s\n\n%s", s.Name, f.seeds.heading(), weakenOutcome(r), r.Text())
	}
	if err != nil {
		return err
	}
	if err := a.saveWeakened(f.out, r); err != nil {
		return in("--out", err)
	}
	return status(r.Exit())
}

// weakenOutcome says in words what the exit code says.
func weakenOutcome(r *weaken.Report) string {
	switch n := len(r.Unnoticed()); {
	case r.Interrupted:
		return "interrupted after " + scenarios.Plural(r.Ran, "seed")
	case r.Control.Noticed > 0:
		return "the control fails"
	case n > 0:
		return scenarios.Plural(n, "weakening") + " not noticed"
	case len(r.Needed()) > 0:
		return "not as declared"
	default:
		return "all noticed"
	}
}

// whyNoPlan explains a weakening that has no plan.
func whyNoPlan(x weaken.Row) string {
	if x.First == nil {
		return "no run detected it"
	}
	return fmt.Sprintf("it changes the protocol, which a plan cannot express; repeat it with --only %s --seeds %d", x.Name, *x.First)
}

// saveWeakened writes a plan of the first run that noticed, for each weakening that a plan can show.
func (a *app) saveWeakened(dir string, r *weaken.Report) error {
	if dir == "" {
		return nil
	}
	for _, x := range r.Weakenings {
		if x.Plan == nil {
			fmt.Fprintf(a.err, "simctl: --out: no plan for %s: %s\n", x.Name, whyNoPlan(x))
			continue
		}
		if err := a.saveInto(dir, filepath.Join(dir, fmt.Sprintf("%s-%s.yaml", fileName(r.Scenario), x.Name)), *x.Plan); err != nil {
			return err
		}
	}
	return nil
}
