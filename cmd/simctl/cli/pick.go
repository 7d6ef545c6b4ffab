package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"distsim/scenarios"
)

// pickFlags say which run a command repeats, beside its argument.
type pickFlags struct {
	seed  seedValue
	set   settings
	shape shape
	test  string
}

func (f *pickFlags) add(cmd *cobra.Command, what string) {
	f.seed, f.shape = 1, defaultShape
	cmd.Flags().Var(&f.seed, "seed", what+" this seed of a scenario")
	cmd.Flags().Var(&f.set, "set", "set a parameter of a scenario; repeat for more")
	cmd.Flags().Var(&f.shape, "shape", "drawn: use the randomized configuration that a hunt gives this seed")
	cmd.Flags().Lookup("shape").DefValue = "" // or the help would end in "(default default)"
	cmd.Flags().StringVar(&f.test, "test", "", testFlag)
}

// picked is the plan that a user means: a file, or the seed of a scenario or of a go test.
func (a *app) picked(cmd *cobra.Command, args []string, f *pickFlags) (*planFile, error) {
	what := a.subject(args, f.test)
	if what.file == "" {
		s, err := a.find(what.name)
		if err != nil {
			return nil, err
		}
		plan, err := seeded(s, f.seed, f.set, f.shape == drawnShape)
		return &planFile{plan: plan, scenario: s}, err
	}
	if cmd.Flags().Changed("seed") || len(f.set) > 0 || cmd.Flags().Changed("shape") {
		return nil, fmt.Errorf("%s already sets the seed and the parameters; edit it, or omit --seed, --set and --shape", what.file)
	}
	return a.loadPlan(what.file)
}

// repeat runs a plan that was picked, with records.
func (a *app) repeat(file *planFile, f *pickFlags) (*scenarios.Run, error) {
	drawn := f.shape == drawnShape
	run, err := file.run(scenarios.Options{Records: true, Drawn: drawn, Break: file.stop})
	if err != nil {
		return nil, err
	}
	r := run.Report
	switch {
	case file.path != "":
		r.Replay = a.command("replay", asPath(file.path))
	case drawn:
		r.Replay = a.command(file.scenario.DrawnReplayArgs(uint64(f.seed), f.set)...)
	default:
		r.Replay = a.replaySeed(file.scenario, r.Seed, r.Params)
	}
	return run, nil
}
