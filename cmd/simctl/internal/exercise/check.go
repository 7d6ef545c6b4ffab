package exercise

import (
	"context"
	"errors"
	"fmt"
	"io"

	"distsim/cmd/simctl/internal/lab"
	find "distsim/internal/sources"
)

// ErrBuild says that there was nothing to run.
var ErrBuild = errors.New("the code does not compile; see the errors above")

// Check runs the exercise's tests on the code of a student's module, over so many seeds from the first on, and reports
// whether it is solved. A module that belongs to none of these exercises is checked with its own tests. The failure and
// the verdict go to out.
func Check(ctx context.Context, dir string, seeds int, out io.Writer) (ok bool, err error) {
	handout, err := HandoutOf(dir)
	if handout == nil && err == nil {
		handout, err = lab.OwnTests(dir)
	}
	if err != nil {
		return false, err
	}
	distsim, err := find.Distsim(ctx, dir)
	if err != nil {
		return false, err
	}
	grader := lab.Grader{Distsim: distsim, Seeds: seeds, Timeout: lab.DefaultTimeout, Shrink: true}
	result, err := grader.Grade(ctx, handout, dir)
	if err != nil {
		return false, err
	}
	fmt.Fprint(out, result.Explain())
	return result.Verdict == lab.Solved, ErrorOf(result)
}

// HandoutOf is the exercise that the go.mod in a folder names, or nil. It is not part of the API.
func HandoutOf(dir string) (*lab.Exercise, error) {
	module := lab.ModuleOf(dir)
	for _, e := range All() {
		if e.module() == module {
			return e.Handout()
		}
	}
	return nil, nil
}

// ErrorOf says why a submission could not run, or is nil. It is not part of the API.
func ErrorOf(r lab.Result) error {
	switch r.Verdict {
	case lab.NotCompiled:
		return ErrBuild
	case lab.NotChecked:
		return fmt.Errorf("cannot check %s: %s", r.Submission, r.Reason)
	}
	return nil
}
