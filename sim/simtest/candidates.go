package simtest

import (
	"errors"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// A run of guests takes far longer than a request to another process. So workers run the single candidates that a search
// will probably try next. The test runs a candidate itself if no worker has answered, so only the speed depends on them.

var errNoWorker = errors.New("no worker can run this candidate")

// withEarlyRuns returns a subject that gives its early runs to workers, and how many of those it may have at once.
// The workers start only if the search takes long.
func (r *runner) withEarlyRuns(s reduce.Subject, failed *run.Result) (_ reduce.Subject, width int) {
	if r.cfg.Parallel || r.workers == nil || r.workers.shrinkers == nil || !failed.Cost().Costly {
		return s, 1
	}
	repeatsFailure := func(host *remote.Host) error {
		again, err := r.rerunOn(host, failed.Plan, run.Options{})
		isSame := func(a, b run.Finding) bool { return a.Property == b.Property && a.Verdict == b.Verdict }
		if err == nil && (again.Hash != failed.Hash || !slices.EqualFunc(again.Findings, failed.Findings, isSame)) {
			return errUnfit
		}
		return err
	}
	hasWorkers := sync.OnceValue(func() bool { return r.takeShrinkers(repeatsFailure) > 0 })
	own, began := s.Run, time.Now()
	s.Run = func(plan faults.Plan, opt run.Options) (*run.Result, error) {
		switch {
		case !opt.Shortcuts.Early:
			return own(plan, opt)
		case time.Since(began) < remote.Patience || !hasWorkers():
			return nil, errNoWorker
		}
		return r.runEarly(plan, opt)
	}
	return s, runtime.GOMAXPROCS(0)
}

// runEarly runs a plan in a worker.
func (r *runner) runEarly(plan faults.Plan, opt run.Options) (*run.Result, error) {
	s := r.workers.shrinkers
	host := s.pool.TryBorrow(s.starting)
	if host == nil {
		return nil, errNoWorker
	}
	result, err := r.rerunOn(host, plan, opt)
	if !errors.Is(err, remote.ErrLost) {
		s.pool.Return(host)
	}
	return result, err
}

func (r *runner) rerunOn(host *remote.Host, plan faults.Plan, opt run.Options) (*run.Result, error) {
	plan.Scenario = r.site.scenario()
	return host.Rerun(plan, opt)
}

// rerunFor is the other side of rerunOn, in the worker.
func (r *runner) rerunFor(t testing.TB, plan faults.Plan, opt run.Options) (result *run.Result, err error) {
	isClean := r.workQuietly(t, func() { result, err = r.candidate(t, plan, opt) })
	if !isClean {
		return nil, errNoWorker
	}
	return result, err
}
