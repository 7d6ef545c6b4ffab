package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"distsim/scenarios"
	"distsim/sim/run"
	"distsim/sim/run/reduce"
	"distsim/sim/run/triage"
)

// planToCheck is the plan that the arguments of fixed name.
func (a *app) planToCheck(cmd *cobra.Command, args []string, f *fixedFlags) (*planFile, error) {
	switch {
	case cmd.Flags().Changed("against") && f.against == "":
		return nil, errWantVersion
	case f.test == "" && cmd.Flags().Changed("seed"):
		return nil, fmt.Errorf("%s already sets the seed; omit --seed", args[0])
	case f.test == "":
		return a.loadPlan(args[0])
	case f.against == "":
		return nil, errors.New("--test: a seed does not record how it failed; add --against with a git revision or folder that has the bug, such as --against HEAD")
	}
	s, err := a.find(goTestPrefix + f.test)
	if err != nil {
		return nil, err
	}
	plan, err := seeded(s, f.seed, nil, false)
	return &planFile{plan: plan, scenario: s}, err
}

// measuredOn is the version on which fixed has measured the failures before the fix.
type measuredOn struct {
	Other  string `json:"other"`
	Commit string `json:"commit,omitempty"` // if Other is a revision

	name string // for people
}

// baseline returns the property that a plan used to violate. With --against, it replaces the plan by the one
// that the old version records, with that version's failure counts.
func (a *app) baseline(file *planFile, f *fixedFlags) (property string, on *measuredOn, err error) {
	if property = f.property; property == "" {
		property, err = expected(file)
	}
	switch {
	case f.against == "":
		return property, nil, err
	case file.scenario.Elsewhere == nil:
		return "", nil, errors.New("--against is for go tests; for a scenario, run 'simctl shrink' on the plan with a simctl that has the bug")
	}
	old, err := a.otherTest(f.against)
	if err == nil {
		err = a.build(old)
	}
	if err == nil {
		property, err = a.measure(file, old.test, property)
	}
	switch {
	case a.interrupted():
		return "", nil, exitStatus(exitInterrupted)
	case err != nil:
		return "", nil, in("--against "+f.against, err)
	}
	return property, &measuredOn{Other: f.against, Commit: old.sources.Commit, name: old.sources.String()}, nil
}

// measure records in a plan how it fails on the old version of its test. A property of "" is whichever it violates.
func (a *app) measure(file *planFile, old *scenarios.Scenario, property string) (string, error) {
	failed, err := old.Subject().Run(file.plan, run.Options{})
	if err != nil {
		return "", fmt.Errorf("that version cannot run the plan: %w%s", err, tooOld)
	}
	const remedy = "; name a version with the bug, such as HEAD if the fix is not committed yet, or else the commit before the fix"
	broken := reduce.Broken(failed, nil)
	if broken == "" {
		return "", errors.New("the plan does not fail on that version" + remedy)
	}
	if property == "" {
		property = broken
	}
	if _, fails := reduce.NewJudgeOf(old.Subject(), property).Seen(failed); !fails {
		return "", fmt.Errorf("on that version the plan violates %s, not %s; add --property %[1]s, or name another version", broken, property)
	}
	a.signals.graceful.Store(true)
	f, err := triage.Analyze(old.Subject(), file.plan, triage.Options{Property: property, Search: reduce.Options{Stop: a.interrupted}, Certify: true})
	if err != nil {
		return "", err
	}
	file.plan = f.Plan
	return property, nil
}

// remeasure says how to get a baseline for a plan.
func remeasure(file *planFile) string {
	if file.scenario.Elsewhere != nil {
		return "\nAdd --against with a git revision or folder that has the bug, such as --against HEAD."
	}
	return "\nRun 'simctl shrink' on this plan with the code that has the bug, or hunt again."
}
