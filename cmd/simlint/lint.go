package main

import (
	"cmp"
	"errors"
	"fmt"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/packages"

	"distsim/cmd/simlint/internal/layer"
	"distsim/cmd/simlint/internal/rules"
	"distsim/internal/self"
)

// deterministic are the folders of distsim whose packages run inside a simulation, or must give the same result in each
// run for another reason. Those in outside drive simulations, start processes, or keep totals and caches of many runs.
var (
	deterministic = []string{
		"sim", "nodes", "faults", "internal/kernel", "internal/plan", "internal/guests/network", "internal/guests/disk",
		"internal/describe/transcript", "internal/describe/compare", "internal/describe/portable", "internal/text/phrase",
		"internal/text/english", "internal/shrink",
	}
	outside = []string{
		"sim/simtest", "sim/guest", "internal/shrink/reduce", "internal/shrink/reorder",
		"internal/kernel/names", "internal/plan/matrix", "internal/plan/recovery", "internal/plan/schedule",
	}
)

func simulated(path string) bool {
	within := func(folder string) bool { return strings.HasPrefix(path+"/", self.Prefix+folder+"/") }
	return slices.ContainsFunc(deterministic, within) && !slices.ContainsFunc(outside, within)
}

// exempt says whether patterns with "..." leave a package out: distsim's own that drive
// simulations, judge them or show them. Of another module none is left out.
func exempt(path string) bool {
	return ours(path) && !simulated(path) && !layer.Contains(path)
}

func ours(path string) bool { return path == self.Module || strings.HasPrefix(path, self.Prefix) }

// result is what lint found in how many packages.
type result struct {
	packages int
	findings []finding
}

// finding is one diagnostic, ready to print.
type finding struct {
	at      token.Position
	message string // rule: what; what to do instead
}

func (f finding) String() string {
	return fmt.Sprintf("%s:%d:%d: %s", f.at.Filename, f.at.Line, f.at.Column, f.message)
}

// lint checks the packages that patterns match in the module at dir; no patterns
// means ./.... It fails if there are none or one does not compile.
func lint(dir string, patterns []string) (result, error) {
	if len(patterns) == 0 {
		patterns = []string{"./..."}
	}
	all, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedFiles, Dir: dir}, patterns...)
	if err != nil {
		return result{}, err
	}
	pkgs, err := load(dir, patterns, all)
	if err != nil {
		return result{}, err
	}
	tests, err := loadTests(dir, pkgs)
	if err != nil {
		return result{}, err
	}
	graph, err := checker.Analyze([]*analysis.Analyzer{rules.Analyzer}, slices.Concat(pkgs, tests), nil)
	if err != nil {
		return result{}, err
	}
	found := result{packages: len(pkgs)}
	if found.findings, err = injected(all); err != nil {
		return result{}, err
	}
	for _, action := range graph.Roots {
		if action.Err != nil {
			return result{}, fmt.Errorf("%s: %w", action.Package.PkgPath, action.Err)
		}
		checked := func(token.Pos) bool { return true }
		if slices.Contains(tests, action.Package) {
			checked = insideSimulation(action.Package)
		}
		for _, d := range action.Diagnostics {
			if !checked(d.Pos) {
				continue
			}
			found.findings = append(found.findings, finding{action.Package.Fset.Position(d.Pos), d.Message})
		}
	}
	slices.SortFunc(found.findings, compare)
	relativize(found.findings)
	return found, nil
}

func compare(a, b finding) int {
	return cmp.Or(
		cmp.Compare(a.at.Filename, b.at.Filename),
		cmp.Compare(a.at.Line, b.at.Line),
		cmp.Compare(a.at.Column, b.at.Column),
		cmp.Compare(a.message, b.message),
	)
}

// relativize shortens the names of files below the current directory.
func relativize(findings []finding) {
	here, err := os.Getwd()
	if err != nil {
		return
	}
	for i := range findings {
		name := &findings[i].at.Filename
		if rel, err := filepath.Rel(here, *name); err == nil && filepath.IsLocal(rel) {
			*name = rel
		}
	}
}

func load(dir string, patterns []string, all []*packages.Package) ([]*packages.Package, error) {
	paths := withoutExempt(patterns, all)
	if len(paths) == 0 {
		return nil, fmt.Errorf("no packages match %s, or none that run inside a simulation", strings.Join(patterns, " "))
	}
	pkgs, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax | packages.NeedModule, Dir: dir}, paths...)
	if err != nil {
		return nil, err
	}
	return pkgs, broken(pkgs)
}

// withoutExempt is what patterns with "..." match if that has packages which they leave out:
// those are not even compiled.
func withoutExempt(patterns []string, all []*packages.Package) []string {
	if !slices.ContainsFunc(patterns, func(p string) bool { return strings.Contains(p, "...") }) {
		return patterns
	}
	var paths []string
	for _, p := range all {
		if !exempt(p.PkgPath) {
			paths = append(paths, p.PkgPath)
		}
	}
	if len(paths) == len(all) && len(all) > 0 {
		return patterns
	}
	return paths
}

// broken joins what keeps the packages, or what they import, from compiling: their
// types cannot be trusted.
func broken(pkgs []*packages.Package) error {
	var all []error
	packages.Visit(pkgs, nil, func(p *packages.Package) {
		for _, e := range precise(p.Errors) {
			all = append(all, explained(e))
		}
	})
	return errors.Join(all...)
}

// explained adds to what the go command says of a directory that is in no module, or
// in none that go.work lists.
func explained(e packages.Error) error {
	if strings.Contains(e.Msg, "directory prefix . does not contain") {
		return fmt.Errorf("%s (run simlint where go vet ./... works: inside a module, and if there is a go.work, inside one that it lists)", e.Msg)
	}
	return e
}

// precise drops the go command's summary of errors when the parser and the type
// checker have reported the same ones one by one.
func precise(reported []packages.Error) []packages.Error {
	var exact []packages.Error
	for _, e := range reported {
		if e.Kind == packages.ParseError || e.Kind == packages.TypeError {
			exact = append(exact, e)
		}
	}
	if len(exact) == 0 {
		return reported
	}
	return exact
}
