// Package sources finds Go sources for the commands that compile something: site, zoo and exercise new.
package sources

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// ErrNotFound means that no directory leads to the sources.
var ErrNotFound = errors.New("cannot find the sources")

// Module is the module that contains a package.
type Module struct {
	From string // the directory in which the go command found it
	Dir  string // its root; "" if it is vendored
	Go   string // the version of Go that it needs
}

// Find returns the module of a package, as seen from the first directory in which the go command can
// import it: from that directory's module, a dependency or the workspace. "" is the current directory.
func Find(ctx context.Context, pkg string, dirs ...string) (Module, error) {
	var reason string
	for _, dir := range dirs {
		if info, err := os.Stat(dir); dir != "" && (err != nil || !info.IsDir()) {
			return Module{}, fmt.Errorf("%s is not a directory", dir)
		}
		for _, env := range [][]string{{"GOWORK=off"}, nil} { // a module comes before the workspace around it
			out, err := goCommand(ctx, dir, env, "list", "-find", "-f", "{{.Module.GoVersion}},{{.Module.Dir}}", pkg)
			exit, failed := errors.AsType[*exec.ExitError](err)
			if !failed {
				version, root, _ := strings.Cut(out, ",")
				return Module{From: dir, Dir: root, Go: version}, err
			}
			if text := string(exit.Stderr); !strings.Contains(text, "is not in std") && !strings.Contains(text, "go.mod file not found") {
				reason = " (" + strings.Join(strings.Fields(text), " ") + ")" // not just absent: a broken go.mod, say
			}
		}
	}
	return Module{}, fmt.Errorf("%w%s", ErrNotFound, reason)
}

// Distsim finds the complete sources of distsim.
func Distsim(ctx context.Context, dirs ...string) (Module, error) {
	const remedy = "change into a checkout of distsim, or name one with --root DIR"
	m, err := Find(ctx, "distsim/sim", dirs...)
	switch {
	case errors.Is(err, ErrNotFound):
		return m, fmt.Errorf("%w: this folder belongs to no module that is distsim or depends on it; %s", err, remedy)
	case err == nil && m.Dir == "":
		return m, errors.New("the vendored copy of distsim is incomplete; " + remedy)
	}
	return m, err
}

// Patchable returns a directory with the module at root in which go build accepts an overlay. It accepts
// none in the module cache, so a module in there is copied. done removes the copy.
func Patchable(ctx context.Context, root string) (dir string, done func(), err error) {
	cache, err := goCommand(ctx, "", nil, "env", "GOMODCACHE")
	if err != nil {
		return "", nil, err
	}
	if within, err := filepath.Rel(cache, root); err != nil || !filepath.IsLocal(within) {
		return root, func() {}, nil
	}
	if dir, err = os.MkdirTemp("", "distsim"); err != nil {
		return "", nil, err
	}
	done = func() { os.RemoveAll(dir) }
	if err := os.CopyFS(dir, os.DirFS(root)); err != nil {
		done()
		return "", nil, fmt.Errorf("cannot copy the sources out of the module cache: %w", err)
	}
	return dir, done, nil
}

func goCommand(ctx context.Context, dir string, env []string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	out, err := cmd.Output()
	if errors.Is(err, exec.ErrNotFound) {
		return "", fmt.Errorf("there is no go command in PATH; install Go (https://go.dev/dl) or set PATH: %w", exec.ErrNotFound)
	}
	return strings.TrimSpace(string(out)), err
}
