package cli

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"distsim/internal/lazyregexp"
	"distsim/scenarios"
)

// A slip is a command line that does not parse. word is the unknown flag with its dashes, the extra argument, or "".
type slip struct {
	error
	word string
}

// reword replaces the error of a usual slip with one that names the right form. It returns any other as it is.
func (a *app) reword(cmd *cobra.Command, args []string, err error) error {
	if end := slices.Index(args, "--"); end >= 0 {
		args = args[:end]
	}
	s := a.scenarioIn(args)
	var text string
	if x, ok := errors.AsType[slip](err); ok {
		text = rightForm(cmd, args, x.word, s)
	}
	if text == "" && s != nil {
		text = a.commandForScenario(cmd, args, s.Name)
	}
	if text == "" {
		return err
	}
	return errors.New(text)
}

// scenarioIn is the first scenario that the words name, or nil.
func (a *app) scenarioIn(args []string) *scenarios.Scenario {
	for _, word := range args {
		if s, ok := scenarios.Find(a.env.Known, word); ok {
			return s
		}
	}
	return nil
}

// commandForScenario is for a scenario in place of a command, or after a command that takes none.
func (a *app) commandForScenario(cmd *cobra.Command, args []string, name string) string {
	if _, err := os.Stat(name); err == nil {
		return ""
	}
	hunt := a.env.Command("hunt", name)
	switch at := slices.Index(args, name); {
	case at == 0 && !cmd.HasParent() && offers(cmd, "run"):
		return fmt.Sprintf("%s is a scenario, not a command; run one seed with '%s', or many with '%s'", name, a.env.Command("run", name), hunt)
	case at != 1:
		return ""
	case cmd.Name() == "help":
		return fmt.Sprintf("%s is a scenario, not a command; '%s' describes it", name, a.env.Command("list", name))
	case slices.Contains([]string{"test", "stress", "check"}, cmd.Name()):
		return fmt.Sprintf("%s takes no scenario; to test %s, run '%s'", cmd.Name(), name, hunt)
	}
	return ""
}

// offers reports whether the program has a command.
func offers(cmd *cobra.Command, name string) bool {
	return slices.ContainsFunc(cmd.Root().Commands(), func(c *cobra.Command) bool { return c.Name() == name })
}

// rightForm says how to write what a slip has meant, or is "". s may be nil.
func rightForm(cmd *cobra.Command, args []string, word string, s *scenarios.Scenario) string {
	for _, arg := range args {
		name, _, _ := strings.Cut(strings.TrimPrefix(arg, "-"), "=")
		switch {
		case !strings.HasPrefix(arg, "-") || cmd.DisableFlagParsing:
		case len(name) > 1 && cmd.Flag(name) != nil:
			return fmt.Sprintf("%s: -%s needs two dashes; write --%[2]s", cmd.Name(), name)
		case strings.HasPrefix(strings.TrimLeft(name, "-"), "rapid."):
			return fmt.Sprintf("%s: -%s is a flag of go test; give %s the plan that the failing test has saved", cmd.Name(), name, cmd.Root().Name())
		}
	}
	if flag, ok := strings.CutPrefix(word, "--"); ok {
		if hint := insteadOfFlag(cmd, flag, s); hint != "" {
			return fmt.Sprintf("%s has no flag %s; %s", cmd.Name(), word, hint)
		}
	} else if hint := insteadOfArgument(cmd, word); hint != "" {
		return fmt.Sprintf("%s: unexpected argument %q; %s", cmd.Name(), word, hint)
	}
	return ""
}

var faultWord = lazyregexp.New(`skew|drift|clock|partition|crash|pause|loss|fault`)

func insteadOfFlag(cmd *cobra.Command, flag string, s *scenarios.Scenario) string {
	if s == nil || cmd.Flag("set") == nil {
		return ""
	}
	program := cmd.Root().Name()
	switch {
	case slices.ContainsFunc(s.Params, func(p scenarios.Param) bool { return p.Name == flag }):
		return fmt.Sprintf("it is a parameter of %s, so write --set %s=VALUE", s.Name, flag)
	case flag == "seeds":
		return fmt.Sprintf("it takes one --seed, and '%s hunt %s --seeds N' runs many", program, s.Name)
	case faultWord.MatchString(flag) && offers(cmd, "run"):
		return fmt.Sprintf("the seed chooses the faults. To choose them yourself, edit the plan that '%s run %s --out plan.yaml' writes", program, s.Name)
	}
	return ""
}

var seedRangeText = lazyregexp.New(`^\d+([-,]\d+)+$`)

func insteadOfArgument(cmd *cobra.Command, word string) string {
	_, err := strconv.ParseUint(word, 10, 64)
	isNumber := err == nil
	name, value, isSetting := strings.Cut(word, "=")
	switch {
	case isNumber && cmd.Flag("seeds") != nil:
		return fmt.Sprintf("write --seed %s for that seed, or --seeds %[1]s for so many", word)
	case isNumber && cmd.Flag("seed") != nil:
		return "write --seed " + word
	case seedRangeText.MatchString(word) && cmd.Flag("seeds") != nil:
		return "write --seeds " + word
	case isSetting && cmd.Flag(name) != nil:
		return fmt.Sprintf("write --%s %s", name, value)
	case isSetting && cmd.Flag("set") != nil:
		return "write --set " + word
	}
	return ""
}
