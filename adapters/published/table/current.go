package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strings"

	"distsim/adapters/published"
	"distsim/internal/report/cause"
)

// surveyAll hunts the current releases. After Ctrl-C it prints how far it has come.
func (h *hunter) surveyAll(ctx context.Context) error {
	var surveys []survey
	var problems []error
	for _, l := range h.libraries {
		s, err := h.survey(ctx, l)
		surveys = append(surveys, s)
		if ctx.Err() != nil {
			break
		}
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %w", l.Name, err))
		}
	}
	printSurveys(os.Stdout, surveys, h.out)
	return errors.Join(problems...)
}

// survey begins or continues the hunt of a current release.
func (h *hunter) survey(ctx context.Context, l published.Library) (survey, error) {
	folder := filepath.Join(h.out, fmt.Sprintf("%s-%s-current-from-%d", l.Name, l.Current, h.base))
	j := job{library: l.Name, version: "current", folder: folder}
	s := survey{Library: l.Name, Version: l.Current, First: h.base, Next: h.base}
	if err := errors.Join(s.load(folder), h.copyTraced(j)); err != nil {
		return s, err
	}
	progress("%s: building %s", l.Name, l.Current)
	if err := h.build(ctx, j); err != nil {
		return s, err
	}
	if s.CPU < h.cpu {
		if err := h.checkWithoutFaults(ctx, j); err != nil {
			return s, err
		}
		if err := h.extend(ctx, j, &s); err != nil {
			return s, err
		}
	}
	return s, h.savePlans(ctx, j, s)
}

// plans is the folder in which simtest saves plans, and looks for known causes.
func (j job) plans() string { return filepath.Join(j.folder, "testdata/sim/TestHunt", j.library) }

// copyTraced gives simtest the causes that have been traced. They are kept elsewhere, or they would hide the published
// bug of an older version.
func (h *hunter) copyTraced(j job) error {
	known := filepath.Join(j.plans(), cause.FileName)
	if err := os.MkdirAll(j.plans(), 0o777); err != nil {
		return err
	}
	traced, err := os.ReadFile(filepath.Join(h.module, "testdata/traced", j.library+".txt"))
	if errors.Is(err, fs.ErrNotExist) {
		return os.RemoveAll(known)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(known, traced, 0o666)
}

// checkWithoutFaults refuses a release on which the operations fail anyway, since no seed could then violate safety.
// simtest would notice that only after its last seed.
func (h *hunter) checkWithoutFaults(ctx context.Context, j job) error {
	run, err := h.test(ctx, j, "TestWithoutFaults", "without-faults", 0)
	if err == nil && !strings.Contains(run.output, "--- PASS: TestWithoutFaults") {
		err = fmt.Errorf("it fails even without faults; see %s", run.log)
	}
	return err
}

// extend runs further seeds until the limit, and saves its progress on the way.
func (h *hunter) extend(ctx context.Context, j job, s *survey) error {
	progress("%s: hunting from seed %d", j.library, s.Next)
	before := *s
	j.watch = func(sofar testRun) {
		_ = before.after(sofar).save(j.folder) // an error is reported below
	}
	seeds := fmt.Sprintf("SIM_SEEDS=%d-%d", s.Next, uint64(math.MaxUint64))
	run, err := h.test(ctx, j, "TestHunt", fmt.Sprint("seeds-from-", s.Next), h.cpu-s.CPU, seeds, "SIM_KEEP_GOING=1")
	*s = before.after(run)
	if err == nil && !run.stopped {
		err = fmt.Errorf("the test has ended without a verdict on seed %d; see %s", s.Next, run.log)
	}
	return errors.Join(err, s.save(j.folder))
}

// savePlans runs the first seed of each new cause again, unless it has a plan. simtest would do so only after its last seed.
func (h *hunter) savePlans(ctx context.Context, j job, s survey) error {
	for _, g := range s.groups() {
		name := fmt.Sprint("seed-", g.seeds[0])
		plan := filepath.Join(j.plans(), name+".yaml")
		if g.traced || exists(plan) {
			continue
		}
		progress("%s: saving the plan of seed %d", j.library, g.seeds[0])
		run, err := h.test(ctx, j, "TestHunt", name, 0, fmt.Sprint("SIM_SEED=", g.seeds[0]), "SIM_KNOWN=0")
		if err != nil {
			return err
		}
		if !exists(plan) {
			return fmt.Errorf("seed %d has left no plan; if the test has changed, delete %s; see %s", g.seeds[0], j.folder, run.log)
		}
	}
	return nil
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}
