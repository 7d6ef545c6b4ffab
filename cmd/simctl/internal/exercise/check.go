package exercise

import (
	"errors"
	"fmt"

	"distsim/cmd/simctl/internal/lab"
)

// ErrBuild says that there was nothing to run.
var ErrBuild = errors.New("the code does not compile; see the errors above")

// HandoutOf is the exercise that the go.mod in a folder names, or nil.
func HandoutOf(dir string) (*lab.Exercise, error) {
	module := lab.ModuleOf(dir)
	for _, e := range All() {
		if e.module() == module {
			return e.Handout()
		}
	}
	return nil, nil
}

// ErrorOf says why a submission could not run, or is nil.
func ErrorOf(r lab.Result) error {
	switch r.Verdict {
	case lab.NotCompiled:
		return ErrBuild
	case lab.NotChecked:
		return fmt.Errorf("cannot check %s: %s", r.Submission, r.Reason)
	}
	return nil
}
