package sources

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"

	"distsim/internal/self"
)

// MainFolder is where the source of the running program's main function is.
func MainFolder() string {
	var callers [64]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(1, callers[:])])
	for {
		f, more := frames.Next()
		if f.Function == "main.main" {
			return filepath.Dir(f.File)
		}
		if !more {
			return "."
		}
	}
}

// MarkPatched is the linker's flag for a simctl that is built from other sources than those in its folder.
const MarkPatched = "-X=" + self.Simctl + "/internal/sources.patched=true"

var patched string

// BuildFolder is the folder of this program's main package at build time. It is empty if the folder
// is gone, was not recorded (-trimpath), or lacks a patch that the program has.
func BuildFolder() []string {
	dir := MainFolder()
	if info, err := os.Stat(dir); err != nil || !info.IsDir() || !filepath.IsAbs(dir) || patched != "" {
		return nil
	}
	return []string{dir}
}

// Own says how to compile this program again: where it was built, or else here by its import path.
func Own(ctx context.Context) (dir, pkg string, err error) {
	dirs, pkg := BuildFolder(), "."
	if info, ok := debug.ReadBuildInfo(); ok && dirs == nil {
		dirs, pkg = []string{""}, info.Path
	}
	m, err := Find(ctx, pkg, dirs...)
	if errors.Is(err, ErrNotFound) {
		err = fmt.Errorf("it %w; run it in a module that has the package %s", err, pkg)
	}
	return m.From, pkg, err
}
