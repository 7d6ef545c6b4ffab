package subject

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"distsim/cmd/internal/projects"
	"distsim/cmd/simctl/internal/revision"
	"distsim/internal/child"
	"distsim/internal/delve"
	"distsim/internal/golist"
	"distsim/internal/hunt"
	"distsim/internal/hunt/remote"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/english"
	"distsim/internal/text/shell"
	"distsim/scenarios"
)

// TestPrefix begins the name of a system that a go test defines: go-test/PACKAGE.TEST.
const TestPrefix = projects.TestPrefix

// testName finds where the package ends and the test begins.
var testName = lazyregexp.New(`\.(Test|Fuzz)`)

// goTest is a system whose plans run in the binary of the go test that defines it.
type goTest struct {
	scenario
	goPackage
	test      string // TestRegister, or TestRegister/five_nodes
	from, pkg string // the folder in which go runs, and the package as it is named there

	host    *remote.Host
	pool    *remote.Pool // has the host, and its copies
	sources string       // their digest before the build; only for a fleet
}

var goTestLacks = map[Feature]string{
	Breakpoints: "a go test runs in another process; debug the test itself, with SIM_PLAN and SIM_BREAK",
	Weakenings:  "simctl cannot weaken a go test; call simtest.Weaken in the test",
}

// goTest is PACKAGE.TEST, as go finds it from the current folder or from a plan that the test has written.
func (e *Env) goTest(full, plan string) (*Subject, error) {
	at := testName.FindStringIndex(full)
	if at == nil {
		return nil, fmt.Errorf("%q is not a test name; want PACKAGE.TEST, such as example.com/app/store.TestRegister or ./store.TestRegister", full)
	}
	k := &goTest{pkg: full[:at[0]], test: full[at[0]+1:], from: packageAbove(plan)}
	if k.from != "" {
		k.pkg = "." // the plan lies in the package's own testdata
	}
	k.s = e.Of(&scenarios.Scenario{})
	k.s.kind, k.s.lacks = k, goTestLacks
	return k.s, nil
}

func (k *goTest) start(ctx context.Context) (err error) {
	if k.s.kept != "" {
		return k.startKept(ctx)
	}
	if k.goPackage, err = findPackage(ctx, k.from, k.pkg); err != nil {
		return unknownScenario{err}
	}
	e := k.s.Env
	k.setNames()
	e.Notef("building and starting %s of %s", k.test, k.path)
	if k.s.needs&Fleet != 0 {
		if k.sources, err = k.digest(ctx); err != nil {
			return err
		}
		e.fleetTest = k
	}
	host, err := remote.Start(ctx, k.from, k.pkg, k.test)
	if err != nil {
		return err
	}
	k.attach(host)
	return nil
}

func (k *goTest) setNames() {
	sc := k.s.Scenario
	sc.Name = TestPrefix + k.path + "." + k.test
	k.s.Label, k.s.Title, k.s.Name = sc.Name, sc.Name, path.Base(k.path)+"."+strings.ReplaceAll(k.test, "/", "-")
}

// attach lets a process run the test's plans.
func (k *goTest) attach(host *remote.Host) {
	e, sc := k.s.Env, k.s.Scenario
	k.host, k.pool, k.s.Experiment = host, e.pooled(host), host.Experiment()
	sc.Elsewhere, sc.SizesElsewhere, sc.RankElsewhere = k.pool.Run, host.Sizes(), host.Rank
}

func (k *goTest) Debug(file string, record uint64) string {
	full, err := filepath.Abs(file)
	if err != nil {
		return ""
	}
	command := delve.Test(k.path, k.test, full, record)
	if k.from != "" { // simctl may be outside that module
		return delve.In(k.from, command)
	}
	return command
}

func (k *goTest) Hunt(string) string {
	command := "SIM_TIME=" + huntTime + " go test -run " + shell.TestPattern(k.test)
	if here, _ := os.Getwd(); here != k.dir { // unknown: change to it
		return delve.In(k.dir, command)
	}
	return command
}

// ErrNoVersion is the error for an empty --against.
var ErrNoVersion = errors.New("--against: want a git revision, such as HEAD~1, or a folder with another version of the sources")

// At takes a revision or a folder. If there is none, the version fails when it is used.
func (k *goTest) At(ctx context.Context, name string) (*Version, error) {
	if name == "" {
		return nil, ErrNoVersion
	}
	v := &Version{Name: name, of: k.s}
	v.compile = func(ctx context.Context, dir string, env []string) (err error) {
		v.test, err = k.s.Env.startOther(ctx, dir, env, k.test)
		return err
	}
	v.Sources, v.problem = revision.Find(ctx, name, k.dir)
	if info, err := os.Stat(name); v.problem != nil && err == nil && !info.IsDir() {
		v.problem = errors.New("that is a file, and a go test is built from sources; name a git revision or a folder")
	}
	return v, nil
}

// startOther starts a test in the folder of another version of its package, whose import path may differ.
func (e *Env) startOther(ctx context.Context, dir string, env []string, test string) (*scenarios.Scenario, error) {
	top, _, _ := strings.Cut(test, "/")
	if tests := hunt.TestsIn(dir); !slices.Contains(tests, top) {
		return nil, fmt.Errorf("that version of the package has no test %s%s%s", top, onlyTests(tests), repairIt)
	}
	pkg, err := golist.In(ctx, dir, env...).First("ImportPath", "-find", "-e", ".")
	if err != nil {
		return nil, fmt.Errorf("go cannot read that version: %w%s", err, repairIt)
	}
	host, err := remote.StartWith(ctx, env, dir, pkg.ImportPath, test)
	if other, ok := errors.AsType[*remote.VersionError](err); ok {
		return nil, fmt.Errorf("in that version, %s%s", other.Problem(), matchIt)
	}
	if err != nil {
		return nil, fmt.Errorf("in that version, %w%s", err, repairIt)
	}
	return &scenarios.Scenario{Name: TestPrefix + pkg.ImportPath + "." + test, Budget: e.Budget, Elsewhere: e.pooled(host).Run}, nil
}

// pooled lets a test have a process for each processor, if that many runs wait for it.
func (e *Env) pooled(host *remote.Host) *remote.Pool {
	pool := host.Pool(runtime.GOMAXPROCS(0))
	e.pools = append(e.pools, pool)
	return pool
}

func onlyTests(names []string) string {
	if len(names) == 0 {
		return ""
	}
	return ", only " + english.Some(names, 5)
}

// packageAbove is the folder whose go test has written a plan: the one that holds testdata/sim;
// "" for a plan that lies anywhere else.
func packageAbove(plan string) string {
	full, err := filepath.Abs(plan)
	if plan == "" || err != nil {
		return ""
	}
	const place = "/testdata/sim/"
	at := strings.LastIndex(filepath.ToSlash(full), place)
	if at < 0 {
		return ""
	}
	tests, _ := fs.Glob(os.DirFS(full[:at]), "*_test.go")
	if len(tests) == 0 {
		return ""
	}
	return full[:at]
}

// goPackage is a package by its import path and its folder.
type goPackage struct{ path, dir string }

// findPackage asks go about a package, as it is named from a folder.
func findPackage(ctx context.Context, dir, pkg string) (goPackage, error) {
	found, err := golist.In(ctx, dir).First("ImportPath,Dir", "-find", cmp.Or(pkg, "."))
	switch failed, ran := errors.AsType[*child.Error](err); {
	case ran && strings.Contains(failed.Message, ".go:"):
		return goPackage{}, fmt.Errorf("go cannot read package %s:\n  %s", pkg, failed.Message)
	case ran:
		return goPackage{}, fmt.Errorf("go finds no package %s from here; run simctl in its module\n  %s", pkg, failed.Message)
	}
	return goPackage{found.ImportPath, found.Dir}, err
}

func (k *goTest) HuntArgs(set scenarios.Values, _ bool) (command, parameters []string) {
	return []string{"hunt", "--test", strings.TrimPrefix(k.s.Scenario.Name, TestPrefix)}, setArgs(set)
}
