package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/lab/watch"
	"distsim/internal/child"
	"distsim/internal/lazyregexp"
	"distsim/internal/sources"
)

// DefaultTimeout is how long the tests of one submission may run.
const DefaultTimeout = 5 * time.Minute

// A Grader checks submissions, one at a time.
type Grader struct {
	Distsim sources.Module
	Seeds   int
	Timeout time.Duration // for the tests of one submission; they must exceed it in both real and CPU time
	Shrink  bool          // a failure is shrunk, which takes seconds

	modules map[string]map[string][]byte // go.mod and go.sum, by the module of an exercise
}

// Grade checks the code in a folder with the tests of an exercise. The tests read nothing else from that folder, and
// the plan of a failure is saved there. What is wrong with the submission is in the result; an error means that none can be checked.
func (g *Grader) Grade(ctx context.Context, e *Exercise, dir string) (Result, error) {
	r, err := g.grade(ctx, e, dir)
	r.Submission, r.Exercise = dir, e.Name
	r.ChangedTests = e.changedTests(dir)
	return r, cmp.Or(ctx.Err(), err)
}

func (g *Grader) grade(ctx context.Context, e *Exercise, dir string) (Result, error) {
	module := cmp.Or(ModuleOf(dir), e.Module)
	code, err := readCode(dir, module)
	if err != nil {
		return Result{Verdict: NotChecked, Reason: err.Error()}, nil
	}
	if reason := e.Refusal(module, code); reason != "" {
		return Result{Verdict: NotSolved, Reason: reason}, nil
	}
	packages, unread := parsePackages(code)
	files, err := g.assemble(ctx, e, module, code, packages)
	if err != nil {
		return Result{}, err
	}
	temp, err := child.TempDir()
	if err != nil {
		return Result{}, err
	}
	defer child.Remove(temp)
	if err := writeFiles(temp, files); err != nil {
		return Result{}, err
	}
	r, err := g.buildAndRun(ctx, temp, packages, unread)
	r.Details = strings.ReplaceAll(r.Details, temp+string(filepath.Separator), "")
	r.Reason = strings.ReplaceAll(r.Reason, temp+string(filepath.Separator), "")
	if r.Plan == "" {
		return r, err
	}
	if renamed, err := keepFailure(temp, dir, r.Plan); err == nil {
		r.Plan, r.Details = filepath.Join(dir, renamed.Replace(r.Plan)), renamed.Replace(r.Details)
	} else {
		r.Plan = ""
		r.Reason += fmt.Sprintf("; cannot save the plan: %v", err)
	}
	return r, nil
}

// buildAndRun returns the verdict on a temporary module. unread is the error of parsePackages.
func (g *Grader) buildAndRun(ctx context.Context, temp string, packages map[string]*codePackage, unread error) (Result, error) {
	binary := filepath.Join(temp, "submission.test.exe")
	out, err := child.GoCommand(ctx, temp, []string{"GOWORK=off"}, "test", "-c", "-json=false", "-mod=readonly", "-vet=off", "-ldflags=-s -w", "-o", binary, ".").CombinedOutput()
	if _, failed := errors.AsType[*exec.ExitError](err); failed {
		return notBuilt(string(out), err), nil
	}
	if err != nil {
		return Result{}, err
	}
	if unread != nil { // its variables would go unwatched
		const reason = "build simctl with the Go that compiles this code; %s, which has built it, cannot parse %v"
		return Result{Verdict: NotChecked, Reason: fmt.Sprintf(reason, runtime.Version(), unread), Trouble: true}, nil
	}
	for _, folder := range slices.Sorted(maps.Keys(packages)) {
		if name := packages[folder].assigned(); name != "" {
			return Result{Verdict: NotSolved, Reason: sharedMemory(name)}, nil
		}
	}
	return g.run(ctx, binary, temp), nil
}

// assemble returns the files of a module with the code of a submission, and everything else from the exercise.
func (g *Grader) assemble(ctx context.Context, e *Exercise, module string, code map[string][]byte, packages map[string]*codePackage) (map[string][]byte, error) {
	files, err := g.moduleFiles(ctx, e)
	if err != nil {
		return nil, err
	}
	files["go.mod"] = moduleLine.Compiled().ReplaceAllLiteral(files["go.mod"], []byte("module "+module))
	for name, text := range code {
		files[name] = withOwnFmt(text, module)
	}
	for name, text := range e.Files {
		if !isCode(name) {
			files[name] = text
		}
	}
	for folder, p := range packages {
		files[path.Join(folder, "zz_simctl.go")] = p.registration(module)
	}
	if top := packages["."]; top != nil {
		files["zz_simctl_test.go"] = top.lastTest(module)
	}
	return files, addWatch(files)
}

// moduleFiles returns go.mod and go.sum as students get them.
func (g *Grader) moduleFiles(ctx context.Context, e *Exercise) (map[string][]byte, error) {
	if files, known := g.modules[e.Module]; known {
		return maps.Clone(files), nil
	}
	temp, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	defer child.Remove(temp)
	if err := e.Write(ctx, g.Distsim, temp); err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, name := range []string{"go.mod", "go.sum"} {
		if files[name], err = os.ReadFile(filepath.Join(temp, name)); err != nil {
			return nil, err
		}
	}
	if g.modules == nil {
		g.modules = map[string]map[string][]byte{}
	}
	g.modules[e.Module] = files
	return maps.Clone(files), nil
}

// codeError matches what the go command says about the code in its own folder. It names other files by paths that begin with "..", "/" or a drive.
var codeError = lazyregexp.New(`(?m)^(?:\.[/\\])?[^#\s./\\$:][^:\n]*\.go:\d+:.*|^found packages .*|ambiguous import: .*|import cycle not allowed.*`)

// notBuilt blames a submission for a failed build only if the go command has found an error in the code.
func notBuilt(out string, err error) Result {
	out = strings.TrimSpace(out)
	if reason := codeError.FindString(out); reason != "" {
		return Result{Verdict: NotCompiled, Reason: reason, Details: out}
	}
	r := MachineTrouble("the go command failed: " + cmp.Or(firstProblem.FindString(out), err.Error()))
	r.Details = out
	return r
}

var firstProblem = lazyregexp.New(`(?m)^[^#\s].*`)

// run runs the compiled tests in a folder. Package watch ends them at the timeout, unless they get too little CPU time.
func (g *Grader) run(ctx context.Context, binary, dir string) Result {
	patience := 4*g.Timeout + time.Minute
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	var out Output
	var crashed crash
	cmd := child.Command(limited, dir, binary)
	cmd.OwnTemp = true
	cmd.Env = g.environment(cmd.Environ())
	cmd.Stdout, cmd.Stderr = &out, &crashed
	err := cmd.Run()
	r := out.Result(err == nil, g.Seeds)
	switch code := cmd.ProcessState.ExitCode(); {
	case err != nil && limited.Err() != nil:
		return MachineTrouble(fmt.Sprintf("the tests got less than %v of CPU time in %v, so the machine is busy or the code sleeps", g.Timeout, patience))
	case code < 0:
		return MachineTrouble(fmt.Sprintf("the tests were killed or could not start: %v", err))
	case code == crashExit:
		return crashed.explain(r)
	}
	return r
}

// environment replaces all settings of the simulator, so that neither the caller's shell nor a file of known failures changes a verdict.
func (g *Grader) environment(inherited []string) []string {
	env := slices.DeleteFunc(inherited, func(setting string) bool { return strings.HasPrefix(setting, "SIM_") })
	env = append(env, fmt.Sprintf("SIM_SEEDS=%d", g.Seeds), "SIM_KNOWN=0", "SIM_WORKERS=0", watch.Env+"="+g.Timeout.String(), "GOGC=400", "GOTRACEBACK=single")
	if !g.Shrink {
		env = append(env, "SIM_SHRINK=0")
	}
	return env
}
