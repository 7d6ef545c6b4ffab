package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/exercise"
	"distsim/cmd/simctl/internal/lab"
	"distsim/internal/hunt/engine"
)

func (a *app) exercise() *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use:   "exercise",
		Short: "Start a programming exercise",
		Long: `Each exercise is a small Go module: a task, a skeleton that compiles, and a test that
fails until the task is solved. The test simulates your code with many seeds, with lost
messages and crashes, and explains a shrunk counterexample.

Without a command, list the exercises, easiest first.`,
		Example: `  simctl exercise                    the exercises
  simctl exercise new echo ~/echo    begin with the first
  simctl exercise hint echo          the next hint
  simctl exercise check ~/echo       run its tests over thousands of seeds`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				return unknownExerciseCommand(cmd, args[0])
			}
			return a.listExercises(asJSON)
		},
	}
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the list as JSON")
	cmd.AddCommand(a.newExercise(), a.hintExercise(), a.checkExercise())
	return cmd
}

func unknownExerciseCommand(cmd *cobra.Command, typed string) error {
	if _, err := exercise.Find(typed); err == nil {
		return fmt.Errorf("to start this exercise: simctl exercise new %s", typed)
	}
	return fmt.Errorf("simctl exercise has no command %q%s", typed, engine.Suggest(typed, []string{"new", "hint", "check"}))
}

func (a *app) listExercises(asJSON bool) error {
	if asJSON {
		return a.out.json(exercise.All())
	}
	t := a.sheet("name", "you build", "topics", "time")
	for _, e := range exercise.All() {
		t.row(e.Name, e.Builds, e.Teaches, fmt.Sprintf("%d min", e.Minutes))
	}
	a.out.printf("%s\nstart with: simctl exercise new %s\n", t, exercise.All()[0].Name)
	return nil
}

func (a *app) newExercise() *cobra.Command {
	var root string
	cmd := &cobra.Command{
		Use:   "new NAME|FOLDER [DIR]",
		Short: "Create the module of an exercise",
		Example: `  simctl exercise new echo
  simctl exercise new election ~/election`,
		Long: `Write a module with the task (README.md), the skeleton and its test into a new or empty
directory, by default named after the exercise. Nothing is overwritten.

FOLDER is an exercise of your own: a task (README.md), a skeleton (*.go) and a test
(*_test.go). Its subfolders are not copied, so one of them can hold your solution.

The module refers to the sources of distsim. They are looked for in --root, in the current
module or its dependencies, and where this simctl was built.`,
		Args: nameAndMore("an exercise", 2),
		RunE: func(cmd *cobra.Command, args []string) error {
			e, err := findExercise(args[0])
			if err != nil {
				return err
			}
			dir := e.Name
			if len(args) > 1 {
				dir = args[1]
			}
			from, err := distsimSources(cmd.Context(), root)
			if err != nil {
				return err
			}
			if err := e.Write(cmd.Context(), from, dir); err != nil {
				return err
			}
			a.out.printf("%s: the task is in %s\nrun its test: go test -C %s\n",
				printable(e.Name), printable(filepath.Join(dir, "README.md")), printable(dir))
			return nil
		},
	}
	cmd.Flags().StringVar(&root, "root", "", "a `DIR` in the checkout of distsim (default: the current directory)")
	return cmd
}

func (a *app) hintExercise() *cobra.Command {
	return &cobra.Command{
		Use:   "hint NAME [N]",
		Short: "Show the next hint, or hint N",
		Example: `  simctl exercise hint echo
  simctl exercise hint echo 2`,
		Long: `Show a hint; the hints go from a nudge to nearly the solution. In the exercise's directory
or its parent, this shows the next new hint, and HINTS.md keeps the earlier ones. Elsewhere
it shows the first, unless you give N.`,
		Args: nameAndMore("an exercise", 2),
		RunE: func(_ *cobra.Command, args []string) error {
			e, err := exercise.Find(args[0])
			if err != nil {
				return err
			}
			return a.hint(e, args[1:])
		},
	}
}

// hint shows the one that was asked for, or the next one.
func (a *app) hint(e exercise.Exercise, asked []string) error {
	hints, err := e.Hints()
	if err != nil {
		return err
	}
	module := e.Module(".")
	n := 1
	if len(asked) > 0 {
		if n, err = strconv.Atoi(asked[0]); err != nil || n < 1 || n > len(hints) {
			return fmt.Errorf("%s has no hint %q; want a number from 1 to %d", e.Name, asked[0], len(hints))
		}
	} else if module != "" {
		had, err := exercise.Given(module)
		if err != nil {
			return err
		}
		if had >= len(hints) {
			a.out.printf("you have seen all %d hints; they are in %s\n", len(hints), printable(filepath.Join(module, exercise.HintsGiven)))
			return nil
		}
		n = had + 1
		if err := exercise.Give(module, n, hints[n-1]); err != nil {
			return err
		}
	}
	a.out.printf("hint %d of %d\n\n%s\n", n, len(hints), hints[n-1])
	if module == "" && n < len(hints) {
		a.out.printf("\nnext hint: simctl exercise hint %s %d\n", e.Name, n+1)
	}
	return nil
}

// findExercise returns the built-in exercise of a name, or else a teacher's folder.
func findExercise(name string) (*lab.Exercise, error) {
	e, err := exercise.Find(name)
	if err == nil {
		return e.Handout()
	}
	if info, statErr := os.Stat(name); statErr == nil && info.IsDir() {
		return lab.Load(name)
	}
	return nil, err
}

// nameAndMore wants the name of what, and up to most arguments in all.
func nameAndMore(what string, most int) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return errors.New(cmd.CommandPath() + " needs the name of " + what + "; 'simctl exercise' lists them")
		}
		return maximumArgs(most)(cmd, args)
	}
}
