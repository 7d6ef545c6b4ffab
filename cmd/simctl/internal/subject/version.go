package subject

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"distsim/cmd/simctl/internal/export"
	"distsim/cmd/simctl/internal/revision"
	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/describe/portable"
	"distsim/internal/files"
	"distsim/internal/run"
	"distsim/internal/self"
	"distsim/internal/shrink/reduce"
	"distsim/scenarios"
)

// How long another build may take for a small run, and for one whose guests it has to compile first.
const (
	usualPatience = time.Minute
	guestPatience = 20 * time.Minute
)

// repairIt ends a message about a version that does not build or run.
const repairIt = "\nName another version, or copy this one to a folder beside the current one, repair it there and name that folder."

// matchIt ends a message about a version with another release of distsim.
const matchIt = "\nCopy that version to a folder beside the current one, as 'git worktree add ../old REVISION' does in the repository's root. " +
	"Give its go.mod the same distsim as the current one, run 'go mod tidy' there, and name that folder."

// lacksIt ends a message about a version that rejects a plan.
const lacksIt = "\nIt may lack something that the plan uses; name a later version."

// A Version runs the plans of a subject with other code: another scenario, another simctl, or other sources.
type Version struct {
	Name    string              // as it was typed
	Twin    *scenarios.Scenario // if it is another scenario
	Sources *revision.Version   // if it is built, which happens when it is first used

	of      *Subject
	compile func(ctx context.Context, dir string, env []string) error // sets simctl or test
	simctl  string                                                    // its path
	dir     string                                                    // where simctl runs, and so finds its guests; "": here
	env     []string                                                  // for the go command there
	test    *scenarios.Scenario
	problem error // why it cannot run anything
}

// Run runs a shrunk plan.
func (v *Version) Run(ctx context.Context, plan faults.Plan, hasGuests bool) (*portable.Run, error) {
	if v.Twin != nil {
		plan.Scenario, plan.Params = v.Twin.Name, sharedParams(v.of.Scenario, v.Twin, plan.Params)
		return Portable(v.Twin, plan)
	}
	if err := v.build(ctx); err != nil {
		return nil, err
	}
	switch {
	case v.test != nil && hasGuests:
		return runPatiently(ctx, v.test, plan, guestPatience)
	case v.test != nil:
		return runPatiently(context.WithoutCancel(ctx), v.test, plan, usualPatience)
	case hasGuests:
		return v.exported(ctx, plan, guestPatience)
	}
	return v.exported(context.WithoutCancel(ctx), plan, usualPatience)
}

// Try runs a plan on a version of a subject with the feature [Baseline], and returns what runs more of them.
func (v *Version) Try(ctx context.Context, plan faults.Plan) (reduce.Subject, *run.Result, error) {
	if err := v.build(ctx); err != nil {
		return reduce.Subject{}, nil, err
	}
	r, err := v.test.Subject().Run(plan, run.Options{})
	if err != nil {
		err = fmt.Errorf("that version cannot run the plan: %w%s", err, lacksIt)
	}
	return v.test.Subject(), r, err
}

// build compiles the sources, once.
func (v *Version) build(ctx context.Context) error {
	if v.problem != nil || v.simctl != "" || v.test != nil {
		return v.problem
	}
	temp, err := child.TempDir()
	if err != nil {
		return err
	}
	v.of.Env.Notef("building %v", v.Sources)
	dir, env, err := v.Sources.Open(ctx, temp)
	if err == nil {
		err = v.compile(ctx, dir, env)
	}
	if v.problem = err; err != nil && ctx.Err() != nil {
		v.problem = errors.New("interrupted")
	}
	return v.problem
}

func (v *Version) compileSimctl(ctx context.Context, dir string, env []string) error {
	temp, err := child.TempDir()
	if err != nil {
		return err
	}
	v.simctl = filepath.Join(temp, "simctl.exe") // Windows needs the suffix
	v.dir, v.env = cmp.Or(v.Sources.WorkingDir(), dir), env
	args := []string{"build", "-buildvcs=false", "-ldflags=-w", "-o", v.simctl}
	// With -trimpath the next copy of a revision uses the build cache, but its dependencies are compiled a second time.
	// That pays only if distsim is not one of them.
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path == self.Module {
		args = append(args, "-trimpath")
	}
	if _, err := child.Go(ctx, dir, env, append(args, ".")...); err != nil {
		return fmt.Errorf("that version does not compile: %w%s", err, repairIt)
	}
	return nil
}

// Portable runs a plan, and returns the run in the form that versions are compared in.
func Portable(s *scenarios.Scenario, plan faults.Plan) (*portable.Run, error) {
	done, err := s.Run(plan, scenarios.Options{Records: true})
	if err != nil {
		return nil, err
	}
	return export.Portable(done.Result), nil
}

// sharedParams are those that another scenario has, too. One that has its default gets the other's, as
// that may be the fix, unless it is a size.
func sharedParams(s, twin *scenarios.Scenario, params []faults.Param) (out []faults.Param) {
	for _, p := range params {
		named := func(x scenarios.Param) bool { return x.Name == p.Name }
		usual := slices.ContainsFunc(s.Params, func(x scenarios.Param) bool {
			return named(x) && x.Default == p.Value && x.Kind != scenarios.Int
		})
		if !usual && slices.ContainsFunc(twin.Params, named) {
			out = append(out, p)
		}
	}
	return out
}

// exported has another simctl run a plan.
func (v *Version) exported(ctx context.Context, plan faults.Plan, patience time.Duration) (*portable.Run, error) {
	dir, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	defer child.Remove(dir)
	if _, err := files.SaveInto(dir, "small.yaml", plan); err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	cmd := child.Command(limited, v.dir, v.simctl, "export", filepath.Join(dir, "small.yaml"), "--format", "jsonl")
	cmd.Env, cmd.OwnTemp, cmd.WaitDelay = append(cmd.Environ(), v.env...), true, time.Second
	var problems bytes.Buffer
	cmd.Stderr = &problems
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, fmt.Errorf("it cannot be run: %w", err)
	}
	run, unreadable := portable.Read(out)
	if unreadable != nil {
		_, _ = io.CopyN(io.Discard, out, portable.MaxLine) // it may have more to say before it fails
		cancel()
	}
	err = cmd.Wait()
	_, said, _ := strings.Cut("\n"+strings.TrimSpace(problems.String()), "\nsimctl: ") // notes on progress may come first
	switch {
	case ctx.Err() != nil:
		return nil, errors.New("interrupted")
	case errors.Is(limited.Err(), context.DeadlineExceeded):
		return nil, fmt.Errorf("it did not finish the shrunk plan in %v", patience)
	case said != "" && err != nil:
		return nil, fmt.Errorf("it rejects the shrunk plan: %s", strings.ReplaceAll(said, dir+string(filepath.Separator), ""))
	case unreadable != nil:
		return nil, fmt.Errorf("it is not a simctl, or an incompatible version: %w", unreadable)
	}
	return run, nil
}

// runPatiently runs a plan on another version of a test, where it may never end.
func runPatiently(ctx context.Context, test *scenarios.Scenario, plan faults.Plan, patience time.Duration) (*portable.Run, error) {
	var run *portable.Run
	done := make(chan error, 1)
	go func() {
		var err error
		run, err = Portable(test, plan)
		done <- err
	}()
	select {
	case err := <-done:
		if err != nil {
			return nil, fmt.Errorf("that version cannot run the shrunk plan: %w%s", err, lacksIt)
		}
		return run, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(patience):
		return nil, fmt.Errorf("that version did not finish the shrunk plan in %v; name another one", patience)
	}
}
