package subject

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"

	"distsim/cmd/simctl/internal/instrument"
	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/explain/causes"
	"distsim/internal/plan/planfile"
	"distsim/internal/run"
	"distsim/internal/sources"
	"distsim/scenarios"
)

// Probes ask for source lines in explanations. A go test is built with probes from the start. For a
// scenario, a second simctl with probes ranks the steps of the plan that this one has shrunk.
type Probes struct {
	Skip []string // packages

	target   instrument.Target
	packages []instrument.Package
}

// A Ranking is what the simctl with probes reports.
type Ranking struct {
	Hash    uint64
	Unusual *causes.Unusual
}

// Probed reports whether the subject was opened with probes.
func (s *Subject) Probed() bool { return s.probes != nil }

// SkipsPackages reports whether some are to get no probes.
func (s *Subject) SkipsPackages() bool { return s.Probed() && len(s.probes.Skip) > 0 }

// probesEnv is the environment in which go test compiles with probes; nil without them.
func (k *goTest) probesEnv(ctx context.Context) ([]string, error) {
	p := k.s.probes
	if p == nil {
		return nil, nil
	}
	if err := k.s.selectPackages(ctx, instrument.Target{Dir: k.from, Package: k.pkg, Test: true}); err != nil {
		return nil, err
	}
	variable, err := k.s.compileProbes(ctx, p.target.Env)
	return []string{variable}, err
}

// selectPackages decides which packages of a target get probes.
func (s *Subject) selectPackages(ctx context.Context, t instrument.Target) error {
	t.Skip = s.probes.Skip
	found, err := t.Select(ctx)
	if err != nil {
		return fmt.Errorf("--lines: %w", err)
	}
	if len(found.Cached) > 0 {
		s.Env.Notef("no lines from %s in the module cache, such as %s; for those, replace the module with a checkout in go.mod",
			scenarios.Plural(len(found.Cached), "package"), found.Cached[0])
	}
	s.probes.target, s.probes.packages = t, found.Packages
	return nil
}

// compileProbes calls the target's Build or Env, in a temporary folder.
func (s *Subject) compileProbes(ctx context.Context, step func(context.Context, string, []instrument.Package) (string, error)) (string, error) {
	temp, err := child.TempDir()
	if err != nil {
		return "", err
	}
	s.Env.Notef("compiling with probes in %s", scenarios.Plural(len(s.probes.packages), "package"))
	return step(ctx, temp, s.probes.packages)
}

// RankWithProbes has a simctl with probes rank the steps of a plan, whose run is given. It returns nil
// if the subject's own process is to rank them, as it does for guests, which it compiles itself.
func (s *Subject) RankWithProbes(ctx context.Context, plan faults.Plan, small *run.Result, property string) (*Ranking, error) {
	if s.probes == nil || s.probes.target.Test || small.Guests.Any() || ctx.Err() != nil {
		return nil, nil
	}
	program, err := s.compileProbes(ctx, s.probes.target.Build)
	if err != nil {
		return nil, err
	}
	ranking, err := s.Env.askChild(ctx, program, plan, property)
	if err == nil && ranking.Hash != small.Hash {
		return nil, fmt.Errorf("the sources differ from this binary: they give trace hash %016x, not %016x; build it again from the sources that have the bug", ranking.Hash, small.Hash)
	}
	return ranking, err
}

// askChild runs the simctl with probes. The files for the plan and the result are beside it.
func (e *Env) askChild(ctx context.Context, program string, plan faults.Plan, property string) (*Ranking, error) {
	e.Notef("ranking the steps with probes")
	input, result := program+".yaml", program+".json"
	if err := planfile.Write(input, plan); err != nil {
		return nil, err
	}
	args := []string{"explain", input, "--property", property, "--probed-ranking", result}
	if e.Budget > 0 {
		args = append(args, "--budget", fmt.Sprint(int64(e.Budget)))
	}
	if _, err := child.Command(ctx, "", program, args...).Text("the build with probes"); err != nil {
		return nil, fmt.Errorf("%w\nIf the sources differ from this binary, build it again", err)
	}
	data, err := os.ReadFile(result)
	if err != nil {
		return nil, err
	}
	var ranking Ranking
	if err := json.Unmarshal(data, &ranking); err != nil {
		return nil, err
	}
	return &ranking, nil
}

// patchable moves a target that is in the module cache to a temporary copy of its module.
func patchable(ctx context.Context, t instrument.Target) (instrument.Target, error) {
	m, err := sources.Find(ctx, t.Package, t.Dir)
	if err != nil {
		return t, err
	}
	root, err := sources.Patchable(ctx, m.Dir)
	if err != nil || root == m.Dir {
		return t, err
	}
	within, err := filepath.Rel(m.Dir, t.Dir)
	if err != nil { // the package is named by its import path
		within = ""
	}
	t.Dir = filepath.Join(root, within)
	t.Flags = append(t.Flags, "-trimpath") // lets the next copy use the build cache
	return t, nil
}

// ownBuildFlags are the flags of this build that select its sources.
func ownBuildFlags() (flags []string) {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "-tags" || s.Key == "-trimpath" {
				flags = append(flags, s.Key+"="+s.Value)
			}
		}
	}
	return flags
}
