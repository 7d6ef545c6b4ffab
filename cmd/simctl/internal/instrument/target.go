package instrument

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"distsim/internal/child"
	"distsim/internal/self"
)

// Target is a program, or the tests of a package, to build with probes.
type Target struct {
	Dir     string   // where the go command runs
	Package string   // as the go command names it from there
	Test    bool     // build the package's tests, not its program
	Flags   []string // build flags, such as -tags
	Skip    []string // packages that get no probes: import paths or directories in their module; "/..." includes those below
}

// Selection is the code under test in a [Target].
type Selection struct {
	Packages []Package
	Cached   []string // import paths that are left out because go build accepts no overlay in the module cache
}

// listed is what go list says about a package.
type listed struct {
	ImportPath, ForTest, Dir string
	DepOnly                  bool
	GoFiles                  []string
	Module                   *struct {
		Path string
		Main bool
	}
}

// Select finds the code under test: the packages of the target's module or workspace that it uses, with
// their test files. Of distsim only the systems under test count, never the simulator.
func (t Target) Select(ctx context.Context) (Selection, error) {
	var s Selection
	all, err := t.list(ctx)
	if err != nil {
		return s, err
	}
	cache, err := child.Go(ctx, t.Dir, nil, "env", "GOMODCACHE")
	if err != nil {
		return s, err
	}
	unused := slices.Clone(t.Skip)
	for _, p := range t.underTest(all) {
		unused = slices.DeleteFunc(unused, p.matches)
		switch {
		case slices.ContainsFunc(t.Skip, p.matches):
		case strings.HasPrefix(p.Dir, filepath.Clean(cache)+string(filepath.Separator)):
			s.Cached = append(s.Cached, p.ImportPath)
		default:
			root := strings.TrimSuffix(p.Dir, filepath.FromSlash(p.inModule()))
			s.Packages = append(s.Packages, Package{Root: root, Dir: p.Dir, Files: p.GoFiles})
		}
	}
	switch {
	case len(unused) > 0:
		return s, fmt.Errorf("cannot skip %q: no package under test matches it; want an import path, or a directory such as nodes/wal or nodes/kv/... with the packages below it", unused[0])
	case len(s.Packages) == 0 && len(s.Cached) > 0:
		return s, fmt.Errorf("%s is in the module cache, where Go allows no overlay; use a checkout of its module", s.Cached[0])
	case len(s.Packages) == 0:
		return s, errors.New("no package is left to instrument")
	}
	return s, nil
}

// list returns the packages of the build that belong to a module. Each occurs once, with its test files.
func (t Target) list(ctx context.Context) ([]listed, error) {
	args := []string{"list", "-deps", fmt.Sprint("-test=", t.Test), "-json=ImportPath,ForTest,Dir,DepOnly,GoFiles,Module"}
	out, err := child.Go(ctx, t.Dir, nil, slices.Concat(args, t.Flags, []string{t.Package})...)
	if err != nil {
		return nil, err
	}
	var all []listed
	for in := json.NewDecoder(strings.NewReader(out)); in.More(); {
		var p listed
		if err := in.Decode(&p); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		p.ImportPath, _, _ = strings.Cut(p.ImportPath, " [") // compiled again for the test
		if p.ImportPath == p.ForTest+"_test" {
			p.ImportPath = p.ForTest
		}
		if p.Module == nil || slices.ContainsFunc(p.GoFiles, filepath.IsAbs) { // or it is the main package that go test generates
			continue
		}
		if i := slices.IndexFunc(all, func(q listed) bool { return q.ImportPath == p.ImportPath }); i >= 0 {
			all[i].GoFiles = slices.Compact(slices.Sorted(slices.Values(append(all[i].GoFiles, p.GoFiles...))))
		} else {
			all = append(all, p)
		}
	}
	return all, nil
}

// underTest keeps the files that get probes.
func (t Target) underTest(all []listed) (kept []listed) {
	i := slices.IndexFunc(all, func(p listed) bool { return !p.DepOnly })
	if i < 0 {
		return nil
	}
	own := all[i].Module.Path
	for _, p := range all {
		switch module := p.Module.Path; {
		case module != self.Module && module != own && !p.Module.Main:
			continue
		case module == self.Module && module != own && t.Test:
			continue // a library of the test, whereas a simctl runs its scenarios
		case module == self.Module && !IsSystem(p.ImportPath):
			p.GoFiles = slices.DeleteFunc(p.GoFiles, func(name string) bool { return !strings.HasSuffix(name, "_test.go") })
		}
		if len(p.GoFiles) > 0 {
			kept = append(kept, p)
		}
	}
	return kept
}

// IsSystem reports whether a package of distsim is a system under test. The allocator is not:
// whether a step happens to fill a block says nothing about a bug.
func IsSystem(pkg string) bool {
	return strings.HasPrefix(pkg, self.Prefix+"nodes/") && path.Base(pkg) != "invariant" && pkg != self.Prefix+"nodes/internal/slab" ||
		strings.HasPrefix(pkg, self.Prefix+"sim/simtest/internal/fixtures/")
}

// inModule is the package's directory below its module's root, such as "/nodes/wal"; "" for the root.
func (p listed) inModule() string { return strings.TrimPrefix(p.ImportPath, p.Module.Path) }

// matches reports whether an entry of Target.Skip names the package.
func (p listed) matches(pattern string) bool {
	pattern, below := strings.CutSuffix(filepath.ToSlash(pattern), "/...")
	for _, full := range []string{path.Clean(pattern), path.Join(p.Module.Path, pattern)} {
		if p.ImportPath == full || below && strings.HasPrefix(p.ImportPath, full+"/") {
			return true
		}
	}
	return false
}

// Build compiles a program with probes in the given packages, and returns the executable. It writes only to
// work, an absolute directory, and to Go's caches. When ctx ends, it stops the compilers and waits for them.
func (t Target) Build(ctx context.Context, work string, packages []Package) (string, error) {
	overlay, err := Overlay(work, packages)
	if err != nil {
		return "", err
	}
	program := filepath.Join(work, "probed.exe") // Windows needs the suffix
	args := []string{"build", "-overlay", overlay, "-buildvcs=false", "-ldflags=-w", "-o", program}
	_, err = child.Go(ctx, t.Dir, nil, slices.Concat(args, t.Flags, []string{t.Package})...)
	return program, err
}

// Env is Build for tests: it returns the environment variable that makes go test compile with probes.
func (t Target) Env(ctx context.Context, work string, packages []Package) (string, error) {
	overlay, err := Overlay(work, packages)
	if err != nil {
		return "", err
	}
	flags, err := child.Go(ctx, t.Dir, nil, "env", "GOFLAGS")
	return fmt.Sprintf(`GOFLAGS=%s -vet=off "-overlay=%s"`, flags, overlay), err
}
