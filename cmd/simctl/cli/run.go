package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/failure"
	"distsim/cmd/simctl/internal/subject"
	"distsim/internal/files"
	"distsim/internal/hunt/engine"
	"distsim/scenarios"
	"distsim/sim"
)

// runFlags are what a user says about one run.
type runFlags struct {
	seed  seedValue
	set   settings
	shape shape
	test  string
	plan  string
	out   string
	html  string
	ops   string // where the history goes
	list  bool
	twice bool
	json  bool

	pageAsked, opsAsked bool // --html and --history are there, if only with an empty name

	drawnAsked bool // the user has written --shape drawn
}

func (a *app) run() *cobra.Command {
	f := &runFlags{seed: 1}
	cmd := &cobra.Command{
		Use:   "run SCENARIO | run FILE | run --test PACKAGE.TEST",
		Short: "Run one seed and check its properties",
		Long: `Run a scenario once, from a seed or a plan, and check its properties. The first line
is the verdict:

  PASS                    every property holds
  FAIL (expected)         a scenario that is broken on purpose violates a property
  FAIL                    a property that must hold is violated
  FAIL (unexpected pass)  a scenario that should always fail did not
  INCONCLUSIVE            a checker could not decide; try a larger --budget

A violation comes with the few steps that led to it, and a livelock with one cycle.

An experiment (such as livelock-spread) runs the same seeds, starting at --seed, for
each value of one parameter. It prints a table of its measures and a plot of the first.
If --set fixes that parameter, it is a single run.

An exhaustive scenario (twopc-exhaustive) checks every combination of crashes and lost
messages within bounds. --set selects its configurations, and --out writes the plan of
a smallest failing case.

With --test, or a plan that a test wrote, go test builds and runs the system that the
test defines with package simtest. For a test that calls simtest.Vary, or whose system
is an experiment, run prints the table and the plot.

run ignores the expect: section of a plan; 'simctl replay' compares with it.

Exit status: 0 PASS or FAIL (expected), 1 any other FAIL, 2 usage error,
3 inconclusive, 130 interrupted.`,
		Example: `  simctl run raft --seed 57
  simctl run raft --set nodes=7 --set ops=500 --check-determinism
  simctl run raft --seed 57 --out raft-57.yaml       save the run as a plan
  simctl run raft --out p.yaml --list-operations     with every operation, for editing
  simctl run --test ./store.TestRegister --seed 8    run your own test's system
  simctl run livelock-spread                         election time by timeout spread
  simctl run twopc-exhaustive                        every crash and loss in one transaction`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 && f.plan != "" { // which names the scenario
				return nil
			}
			return subjectArgs("scenario or plan file", &f.test)(cmd, args)
		},
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			what := a.env.Ref(args, f.test)
			if err := f.check(cmd, what); err != nil {
				return err
			}
			if s, ok := scenarios.Find(a.env.Known, what.Name); ok && s.Vary != nil && f.plan == "" && !f.set.has(s.Vary.Param) {
				return a.experiment(cmd.Context(), s, f)
			}
			if s, ok := scenarios.Find(a.env.Known, what.Name); ok && s.Cases != nil && f.plan == "" {
				return a.cases(cmd.Context(), s, f)
			}
			return a.runOnce(what.Name, f)
		},
	}
	f.add(cmd)
	a.addBudget(cmd)
	cmd.Flags().BoolVarP(&a.verbose, "verbose", "v", false, verboseFlag)
	return cmd
}

func (f *runFlags) add(cmd *cobra.Command) {
	cmd.Flags().Var(&f.seed, "seed", "the seed of the run; for an experiment, the first seed")
	cmd.Flags().Var(&f.set, "set", "set a parameter; repeat for more ('simctl list SCENARIO' shows them)")
	f.shape.add(cmd)
	cmd.Flags().StringVar(&f.test, "test", "", testFlag)
	cmd.Flags().StringVar(&f.plan, "plan", "", "run the plan in this `FILE`")
	cmd.Flags().BoolVar(&f.twice, "check-determinism", false, "run twice and compare the traces, including payloads and views")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	cmd.Flags().StringVarP(&f.out, "out", "o", "", "write the plan of this run to `FILE`; - is standard output")
	cmd.Flags().StringVar(&f.html, "html", "", pageFlag)
	cmd.Flags().StringVar(&f.ops, "history", "", historyFlag)
	cmd.Flags().BoolVar(&f.list, "list-operations", false, "list every client operation in the plan of --out, instead of workload: drawn")
}

func (f *runFlags) check(cmd *cobra.Command, what subject.Ref) error {
	changed := func(flag string) bool { return cmd.Flags().Changed(flag) || flag == "plan" && what.File != "" }
	if what.File != "" && f.plan != "" {
		return fmt.Errorf("%s and --plan %s are two plans; leave one out", what.File, f.plan)
	}
	f.plan = cmp.Or(f.plan, what.File)
	f.pageAsked, f.opsAsked, f.drawnAsked = changed("html"), changed("history"), changed("shape") && f.shape == drawnShape
	switch {
	case changed("out") && f.out == "":
		return errors.New("--out: want a file, such as raft-57.yaml")
	case changed("plan") && f.plan == "":
		return errors.New("--plan: want a file, such as failures/raft-57.yaml")
	case f.list && f.out == "":
		return errors.New("--list-operations changes the plan that --out writes; add --out FILE")
	case changed("plan") && (changed("seed") || len(f.set) > 0 || changed("shape")):
		return fmt.Errorf("a plan already sets the seed and the parameters; edit %s, or omit --seed and --set", f.plan)
	}
	return nil
}

func (a *app) completeScenario(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return engine.Names(a.env.Known), cobra.ShellCompDirectiveDefault
}

// runOnce is the command: run, record, show.
func (a *app) runOnce(name string, f *runFlags) error {
	plan, err := a.request(name, f)
	if err != nil {
		return err
	}
	if x := plan.Subject.Experiment; x.Run != nil && f.plan == "" && !f.set.has(x.Param) {
		return a.testExperiment(plan.Subject, f)
	}
	s := plan.Scenario
	out, err := a.openSide("--out", "raft-57.yaml", f.out, files.Plan, f.json, false)
	if err != nil {
		return err
	}
	html, err := a.openPage(f.html, f.json, f.pageAsked)
	if err != nil {
		return err
	}
	history, err := a.openSide("--history", "raft-57.jsonl", f.ops, historyKind, f.json, f.opsAsked)
	if err != nil {
		return err
	}
	drawn := ""
	if f.list {
		if drawn, err = listOperations(s, plan); err != nil {
			return err
		}
	}
	run, d, err := execute(plan, f.twice)
	if err != nil {
		return plan.Blame(err)
	}
	if run.Report.Replay = plan.Replay(run.Report); out != nil && out.Through == nil {
		run.Report.Replay = a.env.Replay(f.out)
	}
	if err := saveRun(out, run); err != nil {
		return in("--out", err)
	}
	if err := saveHistory(history, plan.Subject, run); err != nil {
		return in("--history", err)
	}
	a.noteExpectation(plan)
	failure.NoteModified(plan.Subject, run)
	a.noteListing(drawn, run.Report)
	if f.twice {
		addDeterministic(run.Report, d)
	}
	recorded, err := failure.Summarize(s, run, html != nil)
	if err != nil {
		return err
	}
	recorded.Report.Replay = run.Report.Replay
	if err := failure.SavePage(html, plan.Subject, recorded); err != nil {
		return in("--html", err)
	}
	return a.deliver(plan.Label, run.Report, recorded, f.json)
}

// noteExpectation says who compares a run with what its plan expects.
func (a *app) noteExpectation(file *subject.Plan) {
	if file.Plan.Expect != nil {
		fmt.Fprintf(a.err, "simctl: run ignores the expect: section of a plan; to compare with it: %s\n",
			pastable(a.env.Replay(file.Path)))
	}
}

// request is the plan that the flags ask for. A plan file is for any scenario if none is
// named.
func (a *app) request(name string, f *runFlags) (*subject.Plan, error) {
	file, err := a.openRun(subject.Ref{File: f.plan, Name: name, Seed: uint64(f.seed), Drawn: f.shape == drawnShape, Set: scenarios.Values(f.set)})
	if err != nil || f.plan == "" || name == "" || file.Scenario.Name == name {
		return file, err
	}
	named, err := a.env.Open(a.ctx, subject.Ref{Name: name})
	if named != nil && named.Subject != nil && named.Scenario != nil && !named.Owns(file.Plan) {
		err = fmt.Errorf("%s is a plan for %s, not for %s", f.plan, file.Plan.Scenario, name)
	}
	return file, err
}

func execute(p *subject.Plan, twice bool) (*scenarios.Run, sim.Divergence, error) {
	if twice {
		return runTwice(p)
	}
	run, err := p.Scenario.Run(p.Plan, scenarios.Options{Drawn: p.Drawn()})
	return run, sim.Divergence{}, err
}
