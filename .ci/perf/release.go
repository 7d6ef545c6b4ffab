package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// released is the commit that speedups are measured against.
const released = "137f6ad"

// besideRelease is a simctl command that the release and the checkout run in turn. Both must report
// the same work; speedup is the ratio of their CPU times.
type besideRelease struct {
	args  string
	extra string // arguments for the checkout alone
	turns int
}

func (c besideRelease) measure(w *workspace) (metrics, error) {
	release, err := w.program("simctl-"+released, w.buildRelease)
	if err != nil {
		return nil, err
	}
	current, err := w.program("simctl", func(path string) error {
		return runAll(w.command(".", "go", "build", "-o", path, "./cmd/simctl"))
	})
	if err != nil {
		return nil, err
	}
	var before, after time.Duration
	for range c.turns {
		want, theirs, err := w.simctl(release, c.args)
		if err != nil {
			return nil, err
		}
		got, ours, err := w.simctl(current, c.args+" "+c.extra)
		if err != nil {
			return nil, err
		}
		if got != want {
			return nil, fmt.Errorf("simctl %s is not comparable: it does %+v, and %+v in %s", c.args, got, want, released)
		}
		before, after = before+theirs, after+ours
	}
	return metrics{"speedup": float64(before) / float64(after)}, nil
}

func (w *workspace) buildRelease(path string) error {
	if runAll(w.command(".", "git", "cat-file", "-e", released+"^{commit}")) != nil {
		return fmt.Errorf("%w: no commit %s in this clone", errSkipped, released)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return err
	}
	// The folder is fixed so that Go's build cache applies. With -trimpath it would compile the standard library again.
	sources, archive := filepath.Join(cache, "distsim", "releases", released), filepath.Join(w.dir, "release.tar")
	if err := os.MkdirAll(sources, 0o777); err != nil {
		return err
	}
	return runAll(
		w.command(".", "git", "archive", "-o", archive, released),
		w.command(sources, "tar", "-xf", archive),
		w.command(sources, "go", "build", "-o", path, "./cmd/simctl"),
	)
}

func (w *workspace) simctl(program, args string) (work, time.Duration, error) {
	out, cpu, err := timed(w.command(w.dir, program, strings.Fields(args+" --json")...))
	if err != nil {
		return work{}, 0, err
	}
	done, err := parseWork(out)
	return done, cpu, err
}

// work is the runs and events of a hunt, or the cases of an enumeration.
type work struct{ runs, events, cases uint64 }

func parseWork(out string) (work, error) {
	var report struct {
		Ran, Events uint64
		Families    []struct{ Cases uint64 }
	}
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		return work{}, fmt.Errorf("simctl's report: %w", err)
	}
	done := work{runs: report.Ran, events: report.Events}
	for _, f := range report.Families {
		done.cases += f.Cases
	}
	if done == (work{}) {
		return work{}, fmt.Errorf("simctl reported no runs or cases: %s", out)
	}
	return done, nil
}
