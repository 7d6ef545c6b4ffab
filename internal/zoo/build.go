package zoo

import (
	"context"
	"debug/buildinfo"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"distsim/internal/child"
	"distsim/internal/sources"
)

// exe ends the name of each executable that the zoo builds and starts. Windows needs the
// suffix, and other systems ignore it.
const exe = ".exe"

// Root is the root of the module that a folder belongs to; "" is the current folder.
func Root(ctx context.Context, dir string) (string, error) {
	if dir != "" {
		if info, err := os.Stat(dir); err != nil || !info.IsDir() {
			return "", fmt.Errorf("%s is not a directory", dir)
		}
	}
	mod, err := child.Go(ctx, dir, nil, "env", "GOMOD")
	if err != nil {
		return "", err
	}
	if mod == "" || mod == os.DevNull {
		return "", errors.New("the zoo patches sources, and this folder belongs to no module; change into a checkout, or name one with --root DIR")
	}
	return filepath.Dir(mod), nil
}

// builtTag marks a build with -trimpath, which does not record the flags of its linker.
const builtTag = "distsim_zoo"

// IsBuild reports whether a file is an executable that [Patch.Build] has made.
func IsBuild(file string) bool {
	info, err := buildinfo.ReadFile(file)
	return err == nil && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-ldflags" && strings.Contains(s.Value, sources.MarkPatched) || s.Key == "-tags" && s.Value == builtTag
	})
}

// build makes the executable of a main package, over an overlay if there is one.
func build(ctx context.Context, root, main string, over *overlay, to string) error {
	args := []string{"build", "-buildvcs=false", "-ldflags=-w " + sources.MarkPatched, "-o", to}
	if child.IsTemp(root) { // lets the next copy use the build cache; elsewhere it would compile even the standard library again
		args = append(args, "-trimpath", "-tags="+builtTag)
	}
	if over != nil {
		args = append(args, "-overlay", over.file)
	}
	_, err := child.Go(ctx, root, nil, append(args, main)...)
	return err
}

// Check applies a patch to the sources under root and compiles the packages that it
// changes.
func (p *Patch) Check(ctx context.Context, root string) error {
	dir, err := child.TempDir()
	if err != nil {
		return err
	}
	defer child.Remove(dir)
	over, err := p.apply(root, dir)
	if err != nil {
		return err
	}
	if _, err := child.Go(ctx, root, nil, append([]string{"build", "-o", os.DevNull, "-overlay", over.file}, over.packages...)...); err != nil {
		return fmt.Errorf("%s does not compile: %w", p.File, err)
	}
	return nil
}

// Build makes a simctl that has the bug: the main package of the module under root, patched.
func (p *Patch) Build(ctx context.Context, root, main, to string) error {
	dir, err := child.TempDir()
	if err != nil {
		return err
	}
	defer child.Remove(dir)
	over, err := p.apply(root, dir)
	if err != nil {
		return err
	}
	return build(ctx, root, main, over, to)
}
