// Package sources finds Go sources for the commands that compile something: site, zoo and exercise new.
package sources

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distsim/internal/child"
	"distsim/internal/golist"
	"distsim/internal/self"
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
			found, err := golist.In(ctx, dir, env...).First("Module", "-find", pkg)
			if err == nil && found.Module.Path == "" { // it is in GOPATH
				continue
			}
			exit, failed := errors.AsType[*child.Error](err)
			if !failed {
				return Module{From: dir, Dir: found.Module.Dir, Go: found.Module.GoVersion}, err
			}
			if text := exit.Message; !strings.Contains(text, "is not in std") && !strings.Contains(text, "go.mod file not found") {
				reason = " (" + strings.Join(strings.Fields(text), " ") + ")" // not just absent: a broken go.mod, say
			}
		}
	}
	return Module{}, fmt.Errorf("%w%s", ErrNotFound, reason)
}

// Distsim finds the complete sources of distsim.
func Distsim(ctx context.Context, dirs ...string) (Module, error) {
	const remedy = "change into a checkout of distsim, or name one with --root DIR"
	m, err := Find(ctx, self.Prefix+"sim", dirs...)
	switch {
	case errors.Is(err, ErrNotFound):
		return m, fmt.Errorf("%w: this folder belongs to no module that is distsim or depends on it; %s", err, remedy)
	case err == nil && m.Dir == "":
		return m, errors.New("the vendored copy of distsim is incomplete; " + remedy)
	}
	return m, err
}

// Patchable returns a directory with the module at root in which go build accepts an overlay. It accepts
// none in the module cache, so a module in there is copied to a temporary folder.
func Patchable(ctx context.Context, root string) (string, error) {
	cache, err := child.Go(ctx, "", nil, "env", "GOMODCACHE")
	if err != nil {
		return "", err
	}
	if within, err := filepath.Rel(cache, root); err != nil || !filepath.IsLocal(within) {
		return root, nil
	}
	dir, err := child.TempDir()
	if err != nil {
		return "", err
	}
	if _, err := child.Create(func() (string, error) { return dir, os.CopyFS(dir, os.DirFS(root)) }); err != nil {
		return "", fmt.Errorf("cannot copy the sources out of the module cache: %w", err)
	}
	return dir, nil
}
