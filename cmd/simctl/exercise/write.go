package exercise

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	find "distsim/cmd/simctl/internal/sources"
	"distsim/internal/child"
	"distsim/internal/self"
)

// Checkout is where the sources of distsim are.
type Checkout struct{ Dir, Go string } // and the version of Go that they need

// FindCheckout asks the module that a folder belongs to, which may be distsim or one that uses it; "" is the
// current folder.
func FindCheckout(ctx context.Context, dir string) (Checkout, error) {
	m, err := find.Distsim(ctx, dir)
	return Checkout{m.Dir, m.Go}, err
}

// run runs the go command, in a module and not in a workspace around it.
func run(ctx context.Context, dir string, args ...string) (string, error) {
	return child.Go(ctx, dir, []string{"GOWORK=off"}, args...)
}

func (e Exercise) module() string { return "example.com/" + e.Name }

// Write makes a module in a folder that is new or empty: the task, the skeleton and its test.
func (e Exercise) Write(ctx context.Context, from Checkout, dir string) error {
	if err := checkEmpty(dir); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	task, err := e.task()
	if err != nil {
		return err
	}
	task["go.mod"] = fmt.Appendf(nil, "module %s\n\ngo %s\n", e.module(), from.Go)
	if task["go.sum"], err = os.ReadFile(filepath.Join(from.Dir, "go.sum")); err != nil {
		return err
	}
	if err := fill(ctx, from, dir, task); err != nil {
		for name := range task { // the next attempt wants an empty folder
			os.Remove(filepath.Join(dir, name))
		}
		return err
	}
	return nil
}

// fill writes the files, and lets the go command complete go.mod.
func fill(ctx context.Context, from Checkout, dir string, task map[string][]byte) error {
	for name, text := range task {
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			return err
		}
	}
	if _, err := run(ctx, dir, "mod", "edit", "-require="+self.Module+"@v0.0.0", "-replace="+self.Module+"="+from.Dir, "-tool="+self.Simctl); err != nil {
		return err
	}
	_, err := run(ctx, dir, "list", "-mod=mod", "-deps", "-test", ".", self.Simctl) // adds what distsim itself requires
	return err
}

// checkEmpty refuses a folder in which something could be overwritten.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("cannot write an exercise there: %w", err)
	case len(entries) > 0:
		return fmt.Errorf("%s is not empty; name another directory", dir)
	}
	return nil
}

// task is what a student gets, by file name.
func (e Exercise) task() (map[string][]byte, error) {
	entries, err := fs.ReadDir(e.folder(), ".")
	if err != nil {
		return nil, err
	}
	task := map[string][]byte{}
	for _, entry := range entries {
		if entry.Name() == hintsFile || entry.IsDir() {
			continue
		}
		if task[entry.Name()], err = fs.ReadFile(e.folder(), entry.Name()); err != nil {
			return nil, err
		}
	}
	work, err := fs.ReadFile(files, "testdata/work.md")
	task["README.md"] = append(task["README.md"], strings.ReplaceAll(string(work), "NAME", e.Name)...)
	return task, err
}
