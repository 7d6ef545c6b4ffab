package cli

import (
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/subject"
	"distsim/scenarios"
)

// pickFlags say which run a command repeats, beside its argument.
type pickFlags struct {
	seed  seedValue
	set   settings
	shape shape
	test  string

	needs subject.Feature
	kept  string
}

func (f *pickFlags) add(cmd *cobra.Command, what string) {
	f.seed = 1
	cmd.Flags().Var(&f.seed, "seed", what+" this seed of a scenario")
	cmd.Flags().Var(&f.set, "set", "set a parameter of a scenario; repeat for more")
	f.shape.add(cmd)
	cmd.Flags().StringVar(&f.test, "test", "", testFlag)
}

// picked is the plan that a user means: a file, or the seed of a scenario or of a go test.
func (a *app) picked(cmd *cobra.Command, args []string, f *pickFlags) (*subject.Plan, error) {
	ref := a.env.Ref(args, f.test)
	ref.Seed, ref.Set, ref.Drawn, ref.Needs = uint64(f.seed), scenarios.Values(f.set), f.shape == drawnShape, f.needs
	ref.Kept = f.kept
	if ref.File != "" && (cmd.Flags().Changed("seed") || len(f.set) > 0 || cmd.Flags().Changed("shape")) {
		return nil, fmt.Errorf("%s already sets the seed and the parameters; edit it, or omit --seed, --set and --shape", ref.File)
	}
	return a.openRun(ref)
}

// openRun opens the run that a command line names.
func (a *app) openRun(ref subject.Ref) (*subject.Plan, error) {
	if strings.HasPrefix(ref.Name, subject.TestPrefix) && ref.Seed > math.MaxUint32 { // rapid's seeds have 64 random bits
		a.env.Notef("note: --seed is the number of SIM_SEED. If this one is rapid's, replay the plan that the test has saved, or give it to go test as -rapid.seed")
	}
	return a.env.Open(a.ctx, ref)
}

// subjectArgs wants one argument, called what, unless --test is there in its place.
func subjectArgs(what string, test *string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case !cmd.Flags().Changed("test"):
			return exactArgs(what)(cmd, args)
		case *test == "":
			return errors.New("--test: want PACKAGE.TEST, such as ./store.TestRegister")
		case len(args) > 0:
			return fmt.Errorf("both --test and %q say what to run; leave one out", args[0])
		}
		return nil
	}
}

const testFlag = "use the system of the go test `PACKAGE.TEST`, such as ./store.TestRegister, instead of a scenario"
