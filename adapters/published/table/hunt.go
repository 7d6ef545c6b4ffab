package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distsim/adapters/published"
	"distsim/faults"
	"distsim/internal/child"
	"distsim/internal/plan/planfile"
)

// A hunter runs the tests of hunt_test.go, one at a time.
type hunter struct {
	options
	module string // its folder
	binary string
}

func newHunter(ctx context.Context, o options) (h *hunter, err error) {
	const module = "distsim/adapters/published"
	h = &hunter{options: o}
	if err := adoptOrphans(); err != nil {
		return nil, err
	}
	if h.module, err = child.Go(ctx, "", nil, "list", "-f", "{{.Dir}}", module); err != nil {
		return nil, fmt.Errorf("run it in adapters/published: %w", err)
	}
	if h.out, err = filepath.Abs(o.out); err != nil {
		return nil, err
	}
	temp, err := child.TempDir()
	if err != nil {
		return nil, err
	}
	progress("compiling the tests")
	h.binary = filepath.Join(temp, "published.test")
	_, err = child.Go(ctx, h.module, nil, "test", "-c", "-vet=off", "-tags", "hunt", "-o", h.binary)
	return h, err
}

// A job is a version of a library, and the folder for its logs and plans.
type job struct {
	library string
	version string // "bug", "fixed" or "current"
	folder  string

	watch func(sofar testRun) // is called now and then while a test runs; may be nil
}

func (h *hunter) hunt(ctx context.Context, l published.Library) (row, error) {
	j, r := job{library: l.Name, version: "bug"}, row{library: l.Name, version: l.Bug}
	if h.fixed {
		j.version, r.version = "fixed", l.Fixed
	}
	if l.MinRedis != "" && !h.fixed {
		old, err := redisIsOlder(ctx, l.MinRedis)
		if old || err != nil {
			r.result, r.skipped = result("needs Redis "+l.MinRedis), old
			return r, err
		}
	}
	j.folder = filepath.Join(h.out, fmt.Sprintf("%s-%s-from-%d", l.Name, r.version, h.base))
	if err := errors.Join(os.RemoveAll(j.folder), os.MkdirAll(j.folder, 0o777)); err != nil {
		return r, err
	}
	progress("%s: building %s", l.Name, r.version)
	if err := h.build(ctx, j); err != nil {
		return r, err
	}
	progress("%s: hunting", l.Name)
	for from := h.base; ; from = r.seed + 1 {
		if err := h.huntFrom(ctx, j, l, from, &r); err != nil || r.result != failsBoth {
			return r, err
		}
		r.shared++
		if r.shared == mostShared || r.cpu >= h.cpu {
			return r, nil
		}
	}
}

// mostShared is how many failures of both versions a hunt goes past. Each costs a replay, which is not counted.
const mostShared = 8

// huntFrom goes on with a hunt until its next failure, and gives the row its result.
func (h *hunter) huntFrom(ctx context.Context, j job, l published.Library, from uint64, r *row) error {
	j.folder = filepath.Join(j.folder, fmt.Sprint("seeds-from-", from))
	if err := os.Mkdir(j.folder, 0o777); err != nil {
		return err
	}
	plan, err := h.search(ctx, j, from, r)
	switch {
	case err != nil:
	case plan == nil && h.fixed:
		r.result = passes
	case plan == nil:
		r.result, r.property = missed, ""
	case h.fixed:
		r.result = fails
	default:
		progress("%s: seed %d violates %s; replaying it on %s", l.Name, r.seed, r.property, l.Fixed)
		r.result, err = h.replayOnFixed(ctx, j, *plan)
	}
	return err
}

func (h *hunter) build(ctx context.Context, j job) error {
	run, err := h.test(ctx, j, "TestBuild", "build-"+j.version, 0)
	if err == nil && !strings.Contains(run.output, "--- PASS: TestBuild") { // a skip too
		err = fmt.Errorf("cannot build it:\n%s", run.output)
	}
	return err
}

// search tries seeds, and returns the plan of a failure within what is left of the limit, or nil.
func (h *hunter) search(ctx context.Context, j job, from uint64, r *row) (*faults.Plan, error) {
	seeds := fmt.Sprintf("SIM_SEEDS=%d-%d", from, uint64(math.MaxUint64))
	run, err := h.test(ctx, j, "TestHunt", "hunt", h.cpu-r.cpu, seeds)
	run.cpu += r.cpu
	r.cpu = run.cpu
	r.seeds += seedsEnded(run)
	if err != nil {
		return nil, err
	}
	plans, _ := filepath.Glob(filepath.Join(j.folder, "testdata/sim/TestHunt/*/seed-*.yaml")) // a bad pattern finds none
	if failed, err := h.failureCounts(run, len(plans)); !failed {
		return nil, err
	}
	plan, err := planfile.Read(plans[0])
	if err != nil {
		return nil, err
	}
	r.seed, r.property = plan.Seed, violated(plan.Expect)
	if r.property == "" || testTrouble.MatchString(run.output) {
		return nil, fmt.Errorf("seed %d has no verdict on the library; see %s", plan.Seed, run.log)
	}
	return &plan, nil
}

func (h *hunter) replayOnFixed(ctx context.Context, j job, plan faults.Plan) (result, error) {
	j.version = "fixed"
	plan.Expect = nil // its trace hash is that of the other version
	file := filepath.Join(j.folder, "on-fixed.yaml")
	if err := errors.Join(planfile.Write(file, plan), h.build(ctx, j)); err != nil {
		return broken, err
	}
	run, err := h.test(ctx, j, "TestHunt", "on-fixed", 0, "SIM_PLAN="+file)
	if err != nil {
		return broken, err
	}
	return resultOnFixed(run)
}

type testRun struct {
	usage
	failed      bool
	log, output string // the file, and its content
}

// test runs a test until it ends, or has used so much CPU time; 0 is no limit.
func (h *hunter) test(ctx context.Context, j job, test, logName string, limit time.Duration, env ...string) (run testRun, err error) {
	run.log = filepath.Join(j.folder, logName+".log")
	log, err := os.Create(run.log)
	if err != nil {
		return run, err
	}
	defer log.Close()
	cmd := child.Command(ctx, h.module, h.binary, "-test.v", "-test.run=^"+test+"$")
	cmd.Stdout, cmd.Stderr, cmd.OwnTemp = log, log, true
	inherited := slices.DeleteFunc(cmd.Environ(), func(v string) bool { return strings.HasPrefix(v, "SIM_") })
	cmd.Env = slices.Concat(inherited, env, []string{
		"SIM_SHRINK=0",
		"SIM_WORKERS=0", // the table runs several hunts at once
		published.LibraryVariable + "=" + j.library,
		published.VersionVariable + "=" + j.version,
		published.OutVariable + "=" + j.folder,
	})
	run.usage, err = measure(cmd, limit, func(cpu time.Duration) {
		progress("%s: %.0f CPU-s so far", j.library, cpu.Seconds())
		if j.watch != nil {
			output, _ := os.ReadFile(run.log) // an error is reported below
			j.watch(testRun{usage: usage{cpu: cpu}, output: string(output)})
		}
	})
	run.failed = errors.As(err, new(*exec.ExitError))
	if err != nil && !run.failed {
		return run, err
	}
	output, err := os.ReadFile(run.log)
	run.output = string(output)
	return run, errors.Join(err, ctx.Err())
}
