package lab

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"

	"distsim/internal/child"
	"distsim/internal/golist"
	"distsim/internal/self"
	"distsim/internal/sources"
)

// Write makes a module in a folder that is new or empty: the task, the skeleton and its test.
func (e *Exercise) Write(ctx context.Context, distsim sources.Module, dir string) error {
	if err := checkEmpty(dir); err != nil {
		return err
	}
	sums, err := os.ReadFile(filepath.Join(distsim.Dir, "go.sum"))
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	files := maps.Clone(e.Files)
	files[taskFile] = e.task()
	files["go.mod"] = fmt.Appendf(nil, "module %s\n\ngo %s\n", e.Module, distsim.Go)
	files["go.sum"] = sums
	if err := fill(ctx, distsim, dir, files); err != nil {
		for name := range files { // the next attempt wants an empty folder
			os.Remove(filepath.Join(dir, name))
		}
		return err
	}
	return nil
}

// fill writes the files, and lets the go command complete go.mod.
func fill(ctx context.Context, distsim sources.Module, dir string, files map[string][]byte) error {
	if err := writeFiles(dir, files); err != nil {
		return err
	}
	env := []string{"GOWORK=off"}
	if _, err := child.Go(ctx, dir, env, "mod", "edit", "-require="+self.Module+"@v0.0.0", "-replace="+self.Module+"="+distsim.Dir, "-tool="+self.Simctl); err != nil {
		return err
	}
	_, err := golist.In(ctx, dir, env...).List("ImportPath", "-mod=mod", "-deps", "-test", ".", self.Simctl) // adds what distsim itself requires
	return err
}

func writeFiles(dir string, files map[string][]byte) error {
	for name, text := range files {
		if folder := path.Dir(name); folder != "." { // only a temporary module has folders
			if err := child.MkdirAll(filepath.Join(dir, folder)); err != nil {
				return err
			}
		}
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o666); err != nil {
			return err
		}
	}
	return nil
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
