package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/internal/exercise"
	"distsim/cmd/simctl/internal/lab"
	"distsim/internal/sources"
)

// gradeOptions are the flags of exercise check.
type gradeOptions struct {
	exercise, root string
	seeds          int
	timeout        time.Duration
	asJSON, asCSV  bool
}

func (a *app) checkExercise() *cobra.Command {
	var o gradeOptions
	cmd := &cobra.Command{
		Use:   "check [DIR...]",
		Short: "Check one solution, or grade many",
		Long: `Check the code in the current directory or in DIR with the exercise's own tests, and with
many more seeds than go test uses. A failure saves its plan in DIR, and go test repeats it.

With several directories, --json or --csv, print a row as soon as each submission is
checked. A submission may import only packages that cannot touch the machine; the file
imports.txt of an exercise allows more. That guard is no sandbox.

Exit status: 0 all are solved, 1 one is not, 2 an error, also of this machine. Code that
does not compile is an error, unless it gets a row. After Ctrl-C the status is 130.`,
		Example: `  simctl exercise check
  simctl exercise check --exercise election --csv class/* > grades.csv`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, dirs []string) error {
			if err := o.validate(); err != nil {
				return err
			}
			if len(dirs) == 0 {
				dirs = []string{"."}
			}
			if len(dirs) > 1 || o.asJSON || o.asCSV {
				return a.gradeClass(cmd.Context(), o, dirs)
			}
			return a.checkSolution(cmd.Context(), o, dirs[0])
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&o.seeds, "seeds", 5000, "how many seeds to run")
	flags.StringVar(&o.exercise, "exercise", "", "use the tests of the exercise with this `NAME` or folder (default: the one that go.mod names)")
	flags.DurationVar(&o.timeout, "timeout", lab.DefaultTimeout, "how long the tests of one submission may run")
	flags.BoolVar(&o.asJSON, "json", false, "print the rows as JSON")
	flags.BoolVar(&o.asCSV, "csv", false, "print the rows as CSV")
	flags.StringVar(&o.root, "root", "", "a `DIR` in the checkout of distsim (default: the current directory)")
	return cmd
}

func (o gradeOptions) validate() error {
	switch {
	case o.seeds < 1:
		return fmt.Errorf("--seeds %d: want a positive number", o.seeds)
	case o.timeout <= 0:
		return fmt.Errorf("--timeout %v: want a positive duration, such as 5m", o.timeout)
	case o.asJSON && o.asCSV:
		return errors.New("--json and --csv are both set; choose one")
	}
	return nil
}

// exerciseOf is the exercise whose tests check a folder, or nil if it is unknown.
func (o gradeOptions) exerciseOf(dir string) (*lab.Exercise, error) {
	if o.exercise != "" {
		return findExercise(o.exercise)
	}
	return exercise.HandoutOf(dir)
}

// checkSolution explains to a student why a solution fails.
func (a *app) checkSolution(ctx context.Context, o gradeOptions, dir string) error {
	e, err := o.exerciseOf(dir)
	usesOwnTests := e == nil && err == nil
	if usesOwnTests {
		e, err = lab.OwnTests(dir)
	}
	if err != nil {
		return err
	}
	distsim, err := distsimSources(ctx, o.root)
	if _, missing := os.Stat(dir); err != nil && missing == nil && o.root == "" {
		if own, ownErr := sources.Distsim(ctx, dir); ownErr == nil {
			distsim, err = own, nil
		}
	}
	if err != nil {
		return err
	}
	grader := lab.Grader{Distsim: distsim, Seeds: o.seeds, Timeout: o.timeout, Shrink: true}
	result, err := grader.Grade(ctx, e, dir)
	if err != nil {
		return err
	}
	if usesOwnTests {
		a.out.printf("this is no built-in exercise, so the check used the folder's own tests; --exercise FOLDER uses the teacher's\n")
	}
	a.out.printf("%s", result.Explain())
	if err := exercise.ErrorOf(result); err != nil || result.Verdict == lab.Solved {
		return err
	}
	return exitStatus(1)
}

// gradeClass prints one row for each submission. It never uses a submission's tests, or the sources that its go.mod names.
func (a *app) gradeClass(ctx context.Context, o gradeOptions, dirs []string) error {
	distsim, err := distsimSources(ctx, o.root)
	if err != nil {
		return err
	}
	exercises := make([]*lab.Exercise, len(dirs))
	for i, dir := range dirs {
		if exercises[i], err = o.exerciseOf(dir); err != nil {
			return err
		}
	}
	grader := &lab.Grader{Distsim: distsim, Seeds: o.seeds, Timeout: o.timeout}
	rows := o.rows(dirs, exercises)
	a.signals.graceful.Store(true)
	newBar := func() progress { return a.progress("exercise check", "submission", uint64(len(dirs))) }
	bar := newBar()
	before, solved, trouble := rows.header, 0, error(nil)
	for i, dir := range dirs {
		result := gradeOne(ctx, grader, exercises[i], dir)
		if result.Verdict == lab.Solved {
			solved++
		}
		if result.Trouble && trouble == nil {
			trouble = exercise.ErrorOf(result)
		}
		if a.term.live { // the bar would overwrite the row
			bar.stop()
		}
		fmt.Fprint(a.out.data, before, rows.row(result))
		before = rows.separator
		_ = a.out.flush() // so that the row survives a kill; the last flush reports an error
		if a.term.live {
			bar = newBar()
		}
		if ctx.Err() == nil {
			bar.update(uint64(i + 1))
		}
	}
	bar.stop()
	a.out.printf("%s", rows.footer(solved))
	switch {
	case ctx.Err() != nil:
		return exitStatus(exitInterrupted)
	case trouble != nil:
		return trouble
	case solved < len(dirs):
		return exitStatus(1)
	}
	return nil
}

// gradeOne returns the row of a folder, also after an interrupt or an error. Its exercise is nil if it is unknown.
func gradeOne(ctx context.Context, grader *lab.Grader, e *lab.Exercise, dir string) lab.Result {
	if e == nil {
		return lab.Result{Submission: dir, Verdict: lab.NotChecked, Reason: "it has no go.mod of a built-in exercise; name the exercise with --exercise"}
	}
	var result lab.Result
	err := ctx.Err()
	if err == nil {
		result, err = grader.Grade(ctx, e, dir)
	}
	switch {
	case ctx.Err() != nil:
		result = lab.Result{Verdict: lab.NotChecked, Reason: "the check was interrupted"}
	case err != nil:
		result = lab.MachineTrouble(err.Error())
	}
	result.Submission, result.Exercise = dir, e.Name
	return result
}
