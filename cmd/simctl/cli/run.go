package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"distsim/faults"
	"distsim/scenarios"
	"distsim/sim"
)

// runFlags are what a user says about one run.
type runFlags struct {
	seed  seedValue
	set   settings
	test  string
	plan  string
	out   string
	html  string
	ops   string // where the history goes
	list  bool
	twice bool
	json  bool

	pageAsked, opsAsked bool // --html and --history are there, if only with an empty name
}

func (a *app) run() *cobra.Command {
	f := &runFlags{seed: 1}
	cmd := &cobra.Command{
		Use:   "run SCENARIO | run FILE | run --test PACKAGE.TEST",
		Short: "Run a scenario once and judge it",
		Long: `Run a scenario once, from a seed or a plan, and judge its properties. A run that
breaks a promise ends with its story: how that came about, in two to six steps. If
the run stalls and provably repeats itself, one round of the loop is printed too.

An experiment (such as livelock-spread) runs the same seeds, from --seed on, for each
value of one parameter. It prints a table of its measures and a plot of the first. If
--set fixes that parameter, it is a single run.

An exhaustive scenario (twopc-exhaustive) checks every case of small systems: every
crash and every lost message within bounds. It takes under a minute. --set selects
the systems, and --out writes the plan of a smallest case that violates a property.

--test takes the system that a go test defines with package simtest, in place of a
scenario. go test then builds and runs it. So it does for a plan that such a test wrote.

run judges by what the scenario declares and ignores what a plan expects (expect:).
'simctl replay' compares with that.

Exit codes: 0 the outcome is as declared, 1 it is not (or two runs differ with
--check-determinism), 2 bad usage or input, 3 undecided, 130 interrupted.`,
		Example: `  simctl run raft --seed 57
  simctl run raft --set nodes=7 --set ops=500 --check-determinism
  simctl run raft --seed 57 --out raft-57.yaml    write the plan that repeats it
  simctl run raft --seed 57 --out raft-57.yaml --list-operations    with every operation, to edit
  simctl run --test ./store.TestRegister --seed 8               the system of your own test
  simctl run livelock-spread                      time to elect a leader, by timeout spread
  simctl run twopc-exhaustive                     every crash and loss in one transaction`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 && f.plan != "" { // which names the scenario
				return nil
			}
			return subjectArgs("scenario or plan file", &f.test)(cmd, args)
		},
		ValidArgsFunction: a.completeScenario,
		RunE: func(cmd *cobra.Command, args []string) error {
			var what subject
			if len(args) > 0 || f.test != "" {
				what = a.subject(args, f.test)
			}
			if err := f.check(cmd, what); err != nil {
				return err
			}
			if s, ok := scenarios.Find(a.scenarios, what.name); ok && s.Vary != nil && f.plan == "" && !f.set.has(s.Vary.Param) {
				return a.experiment(cmd.Context(), s, f)
			}
			if s, ok := scenarios.Find(a.scenarios, what.name); ok && s.Cases != nil && f.plan == "" {
				return a.cases(cmd.Context(), s, f)
			}
			return a.runOnce(what.name, f)
		},
	}
	f.add(cmd)
	a.budget.add(cmd)
	return cmd
}

func (f *runFlags) add(cmd *cobra.Command) {
	cmd.Flags().Var(&f.seed, "seed", "the seed that decides everything; for an experiment, the first seed")
	cmd.Flags().Var(&f.set, "set", "set a parameter; repeat for more ('simctl list SCENARIO' shows them)")
	cmd.Flags().StringVar(&f.test, "test", "", testFlag)
	cmd.Flags().StringVar(&f.plan, "plan", "", "run the plan in this `FILE`")
	cmd.Flags().BoolVar(&f.twice, "check-determinism", false, "run twice and compare everything, payloads and views included")
	cmd.Flags().BoolVar(&f.json, "json", false, "print one JSON document")
	cmd.Flags().StringVar(&f.out, "out", "", "write the plan that repeats this run to `FILE`; devices and pipes are written through")
	cmd.Flags().StringVar(&f.html, "html", "", pageFlag)
	cmd.Flags().StringVar(&f.ops, "history", "", historyFlag)
	cmd.Flags().BoolVar(&f.list, "list-operations", false, "list in the plan of --out what the clients asked, and when, in place of workload: drawn")
}

func (f *runFlags) check(cmd *cobra.Command, what subject) error {
	changed := func(flag string) bool { return cmd.Flags().Changed(flag) || flag == "plan" && what.file != "" }
	if what.file != "" && f.plan != "" {
		return fmt.Errorf("%s and --plan %s are two plans; leave one out", what.file, f.plan)
	}
	f.plan = cmp.Or(f.plan, what.file)
	f.pageAsked, f.opsAsked = changed("html"), changed("history")
	switch {
	case changed("out") && f.out == "":
		return errors.New("--out: want a file, such as raft-57.yaml")
	case changed("plan") && f.plan == "":
		return errors.New("--plan: want a file, such as failures/raft-57.yaml")
	case f.list && f.out == "":
		return errors.New("--list-operations is about the plan that --out writes: add --out FILE")
	case changed("plan") && (changed("seed") || len(f.set) > 0):
		return fmt.Errorf("a plan already says seed and parameters: edit %s, or leave --seed and --set out", f.plan)
	}
	return nil
}

func (a *app) completeScenario(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return scenarios.Names(a.scenarios), cobra.ShellCompDirectiveDefault
}

// runOnce is the command: run, record, show.
func (a *app) runOnce(name string, f *runFlags) error {
	plan, err := a.request(name, f)
	if err != nil {
		return err
	}
	s := plan.scenario
	out, err := a.outFor(f)
	if err != nil {
		return in("--out", err)
	}
	html, err := a.openPage(f.html, f.json, f.pageAsked)
	if err != nil {
		return err
	}
	history, err := a.openSide("--history", "raft-57.jsonl", f.ops, f.json, f.opsAsked)
	if err != nil {
		return err
	}
	drawn := ""
	if f.list {
		if drawn, err = listOperations(s, plan); err != nil {
			return err
		}
	}
	run, d, err := execute(s, plan.plan, f.twice)
	if err != nil {
		return plan.blame(err)
	}
	run.Report.Replay = a.replayLine(s, f, out, run.Report)
	if err := out.saveRun(run); err != nil {
		return in("--out", err)
	}
	if err := saveHistory(history, run); err != nil {
		return in("--history", err)
	}
	a.noteExpectation(plan)
	a.noteModified(s, run)
	a.noteListing(drawn, run.Report)
	if f.twice {
		addDeterministic(run.Report, d)
	}
	recorded, err := tellStories(s, run, html != nil)
	if err != nil {
		return err
	}
	recorded.Report.Replay = run.Report.Replay
	if err := a.savePage(html, recorded); err != nil {
		return in("--html", err)
	}
	if f.json {
		return a.deliver(run.Report, true)
	}
	verdict := a.deliver(run.Report, false)
	if err := a.showLasso(recorded); err != nil {
		return err
	}
	a.showStories(run.Report)
	return verdict
}

// noteExpectation says who compares a run with what its plan expects.
func (a *app) noteExpectation(file *planFile) {
	if file.plan.Expect != nil {
		fmt.Fprintf(a.err, "simctl: run judges by the declaration; to compare with what the plan expects: %s\n",
			printable(a.command("replay", asPath(file.path))))
	}
}

// outFor is where the plan goes, or nil.
func (a *app) outFor(f *runFlags) (*outFile, error) {
	if f.out == "" {
		return nil, nil
	}
	out, err := a.openOut(f.out)
	if err == nil && f.json && out.through == a.out {
		return nil, fmt.Errorf("%s is where the document of --json goes; name a file, or leave --json out", f.out)
	}
	return out, err
}

// request is the plan that the flags ask for. A plan file is for any scenario if none is
// named.
func (a *app) request(name string, f *runFlags) (*planFile, error) {
	if f.plan == "" {
		s, err := a.find(name)
		if err != nil {
			return nil, err
		}
		plan, err := seeded(s, f.seed, f.set, false)
		return &planFile{plan: plan, scenario: s}, err
	}
	file, err := a.loadPlan(f.plan)
	if err == nil && name != "" && file.scenario.Name != name {
		if _, err := a.find(name); err != nil {
			return nil, err
		}
		err = fmt.Errorf("%s is a plan for %s, not for %s", f.plan, file.plan.Scenario, name)
	}
	return file, err
}

// seeded is the plan of a bare seed, with the shape that it has in a hunt if that is drawn.
func seeded(s *scenarios.Scenario, seed seedValue, set settings, drawn bool) (faults.Plan, error) {
	values, err := s.Resolve(set)
	if drawn && err == nil {
		values, err = s.Shape(uint64(seed), set)
	}
	if err != nil {
		return faults.Plan{}, fmt.Errorf("--set: %w", err)
	}
	plan := faults.Plan{Version: faults.Version, Scenario: s.Name, Seed: uint64(seed)}
	for _, v := range values {
		plan.Params = append(plan.Params, faults.Param{Name: v.Name, Value: v.Text})
	}
	return plan, nil
}

func execute(s *scenarios.Scenario, plan faults.Plan, twice bool) (*scenarios.Run, sim.Divergence, error) {
	if twice {
		return runTwice(s, plan)
	}
	run, err := s.Run(plan, scenarios.Options{})
	return run, sim.Divergence{}, err
}

// deliver prints a report and returns its verdict as the exit code.
func (a *app) deliver(r *scenarios.Report, asJSON bool) error {
	a.explainPanic(r)
	if !asJSON {
		a.showReport(r)
	} else if err := a.out.json(r); err != nil {
		return err
	}
	return status(r.Exit())
}

// replayLine is the command that repeats a run exactly: from the plan it wrote, if
// that stays.
func (a *app) replayLine(s *scenarios.Scenario, f *runFlags, out *outFile, r *scenarios.Report) string {
	switch {
	case out != nil && out.through == nil:
		return a.command("replay", asPath(f.out))
	case f.plan != "":
		return a.command("replay", asPath(f.plan))
	default:
		return a.replaySeed(s, r.Seed, r.Params)
	}
}

func (a *app) replaySeed(s *scenarios.Scenario, seed uint64, values scenarios.Values) string {
	return a.command(s.ReplayArgs(seed, values)...)
}
