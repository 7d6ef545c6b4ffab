package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"

	"distsim/cmd/simctl/internal/sources"
)

// buildFolder is the folder of this program's main package at build time. It is empty if the folder
// is gone, or was not recorded (-trimpath).
func buildFolder() []string {
	dir := mainFolder()
	if info, err := os.Stat(dir); err != nil || !info.IsDir() || !filepath.IsAbs(dir) {
		return nil
	}
	return []string{dir}
}

// distsimSources looks in --root if it is given, otherwise here and then where this program was built.
func distsimSources(ctx context.Context, root string) (sources.Module, error) {
	if root != "" {
		return sources.Distsim(ctx, root)
	}
	return sources.Distsim(ctx, append([]string{""}, buildFolder()...)...)
}

// ownSources says how to compile this program again: where it was built, or else here by its import path.
func ownSources(ctx context.Context) (dir, pkg string, err error) {
	dirs, pkg := buildFolder(), "."
	if info, ok := debug.ReadBuildInfo(); ok && dirs == nil {
		dirs, pkg = []string{""}, info.Path
	}
	m, err := sources.Find(ctx, pkg, dirs...)
	if errors.Is(err, sources.ErrNotFound) {
		err = fmt.Errorf("it %w; run it in a module that has the package %s", err, pkg)
	}
	return m.From, pkg, err
}
