package subject

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/revision"
	"distsim/faults"
	"distsim/internal/delve"
	"distsim/internal/files"
	"distsim/internal/lazyregexp"
	"distsim/internal/sources"
	"distsim/internal/text/shell"
	"distsim/scenarios"
)

// scenario is compiled into this program.
type scenario struct{ s *Subject }

// Of is a scenario as a subject.
func (e *Env) Of(sc *scenarios.Scenario) *Subject {
	if e.Budget > 0 {
		more := *sc
		sc, more.Budget = &more, e.Budget
	}
	s := &Subject{Env: e, Scenario: sc, Name: strings.ReplaceAll(sc.Name, "/", "-"), Label: sc.Name, Title: sc.Name, Verb: "hunt", lacks: map[Feature]string{
		Baseline: "--against is for go tests; for a scenario, run 'simctl shrink' on the plan with a simctl that has the bug",
	}}
	s.kind = scenario{s}
	return s
}

func (k scenario) Owns(p faults.Plan) bool { return p.Scenario == k.s.Scenario.Name }

func (scenario) start(context.Context) error { return nil }

// Debug is "" for a simctl that cannot be compiled again, such as a zoo build or a downloaded one.
func (k scenario) Debug(file string, record uint64) string {
	if pkg, ok := strings.CutPrefix(k.s.Env.Invoked, "go run "); ok && shell.Word(pkg) == pkg && !isDownloaded(pkg) {
		return delve.Scenario(pkg, files.Arg(file), record)
	}
	full, err := filepath.Abs(file)
	if dirs := sources.BuildFolder(); dirs != nil && err == nil && !isDownloaded(dirs[0]) {
		return delve.In(dirs[0], delve.Scenario(".", full, record))
	}
	return ""
}

// isDownloaded reports whether a package or a folder has a module's version. Delve takes no version, and cannot
// write its executable into the module cache.
func isDownloaded(path string) bool { return moduleVersion.MatchString(path) }

var moduleVersion = lazyregexp.New(`@v\d+\.\d+\.\d+`)

// huntTime is how long a suggested hunt takes. It is below the default timeout of go test.
const huntTime = "5m"

func (k scenario) Hunt(file string) string {
	return k.s.Env.Command("hunt", files.Arg(file), "--for", huntTime)
}

func (k scenario) HuntArgs(set scenarios.Values, drawn bool) (command, parameters []string) {
	command = []string{"hunt", k.s.Scenario.Name}
	if !drawn {
		command = append(command, "--shape", "default")
	}
	return command, setArgs(set)
}

// setArgs spells parameters as flags, in the order of their names.
func setArgs(set scenarios.Values) (words []string) {
	for _, v := range slices.SortedFunc(slices.Values(set), func(x, y scenarios.Value) int { return strings.Compare(x.Name, y.Name) }) {
		words = append(words, "--set", v.Name+"="+v.Text)
	}
	return words
}

// At takes another scenario, another simctl, or other sources of this one.
func (k scenario) At(ctx context.Context, name string) (*Version, error) {
	switch twin, known := scenarios.Find(k.s.Env.Known, name); {
	case name == "":
		return nil, errors.New("--against: want a simctl without the bug, such as ./simctl-fixed, a scenario, a git revision or a folder")
	case name == k.s.Scenario.Name:
		return nil, fmt.Errorf("--against %s: that is the scenario to explain; want the fixed scenario, or a simctl without the bug", name)
	case known:
		return &Version{Name: name, of: k.s, Twin: k.s.Env.Of(twin).Scenario}, nil
	}
	path, err := filepath.Abs(name)
	if err != nil {
		return nil, fmt.Errorf("--against: %w", err)
	}
	switch info, err := os.Stat(path); {
	case err == nil && info.IsDir(), errors.Is(err, os.ErrNotExist) && !revision.IsPath(name):
		return k.otherSimctl(ctx, name, err == nil)
	case err != nil:
		return nil, fmt.Errorf("--against: %w", files.Cannot("read", name, err))
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("--against: %s is not a program", name)
	}
	return &Version{Name: name, of: k.s, simctl: path}, nil
}

// otherSimctl is this program in a revision or a folder.
func (k scenario) otherSimctl(ctx context.Context, name string, isFolder bool) (*Version, error) {
	v := &Version{Name: name, of: k.s}
	v.compile = v.compileSimctl
	dir, err := ownPackage(ctx)
	if err == nil {
		v.Sources, err = revision.Find(ctx, name, dir)
	}
	switch {
	case err == nil:
		return v, nil
	case isFolder:
		return nil, fmt.Errorf("--against %s: %w", name, err)
	}
	return nil, fmt.Errorf("--against: %w\n  It is not a file either, and %w", k.s.Env.Unknown(name), err)
}

// ownPackage is the folder of this program's main package: as go finds it from here, or else where it was built.
func ownPackage(ctx context.Context) (string, error) {
	if info, ok := debug.ReadBuildInfo(); ok {
		if found, err := findPackage(ctx, "", info.Path); err == nil && found.dir != "" {
			return found.dir, nil
		}
	}
	if dirs := sources.BuildFolder(); dirs != nil {
		return dirs[0], nil
	}
	return "", errors.New("the sources of this program are needed to build another version; run it in its module")
}
