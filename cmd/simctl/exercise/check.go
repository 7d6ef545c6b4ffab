package exercise

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"distsim/internal/child"
)

// ErrBuild says that there was nothing to run.
var ErrBuild = errors.New("the code does not compile; see the errors above")

// Check runs the tests of a student's module over so many seeds, from the first on, and reports whether they
// pass. What go test prints goes to out.
func Check(ctx context.Context, dir string, seeds int, out io.Writer) (ok bool, err error) {
	tests, err := fs.Glob(os.DirFS(filepath.Clean(dir)), "*_test.go")
	if err != nil || len(tests) == 0 {
		return false, fmt.Errorf("%s has no tests; name a directory created by 'simctl exercise new'", dir)
	}
	env := []string{fmt.Sprintf("SIM_SEEDS=%d", seeds), "SIM_SEED=", "SIM_PLAN=", "SIM_TIME=", "SIM_CPU_TIME="}
	cmd := child.GoCommand(ctx, dir, env, "test", "-count=1", "-timeout=0", ".")
	var text bytes.Buffer
	cmd.Stdout = io.MultiWriter(out, &text)
	cmd.Stderr = cmd.Stdout
	err = cmd.Run()
	var failed *exec.ExitError
	switch {
	case err == nil:
		return true, nil
	case !errors.As(err, &failed):
		return false, err
	case strings.Contains(text.String(), "[build failed]") || strings.Contains(text.String(), "[setup failed]"):
		return false, ErrBuild
	}
	return false, nil
}
