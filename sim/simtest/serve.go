package simtest

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"testing"

	"distsim/checker"
	"distsim/faults"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
	"distsim/internal/shrink/reduce"
)

// served answers simctl or another process of the test, if that has started this binary, and reports whether it has:
// then no test runs by itself.
func (r *runner) served(t testing.TB) bool {
	t.Helper()
	this, asked := remote.Serves(t.Name())
	if call := r.callOf(t); !this || call != remote.AskedCall() {
		return asked
	}
	s := &remote.Server{Connections: 1, Experiment: r.experiment}
	if remote.ServesPage() {
		r.cfg.patience = &patience{}
	} else {
		s.Copy = remote.Self(t.Name(), r.callOf(t))
	}
	if r.cfg.Parallel && !remote.IsCopy() {
		s.Connections = runtime.GOMAXPROCS(0)
	}
	s.Task = func(ctx context.Context, task any) any {
		if seeds, ok := task.(seedsTask); ok {
			return r.runSeeds(t.(*testing.T), seeds)
		}
		return r.shrinkFor(ctx, t, task.(shrinkTask))
	}
	s.Rerun = func(plan faults.Plan, opt run.Options) (*run.Result, error) { return r.rerunFor(t, plan, opt) }
	s.Decode = func(data []byte) (faults.Plan, error) { return r.decode(t, "plan", data) }
	s.Subject = reduce.Subject{Sizes: r.cfg.sizes(), Run: func(plan faults.Plan, opt run.Options) (*run.Result, error) { return r.answer(t, plan, opt) }}
	if err := s.Serve(); err != nil {
		errorf(t, "simtest: %v", err)
	}
	return true
}

// callsOfTests counts, in an int, how often each testing.TB has been passed to simtest.
var callsOfTests sync.Map

// callOf is how many calls of simtest the test had made when this runner first asked.
func (r *runner) callOf(t testing.TB) int {
	if r.call == nil {
		earlier, _ := callsOfTests.LoadOrStore(t, 0)
		r.call = new(earlier.(int))
		callsOfTests.Store(t, *r.call+1)
	}
	return *r.call
}

// answer runs a plan for simctl. If the test fails meanwhile, that may be due to another run, so the plan runs again alone.
func (r *runner) answer(t testing.TB, plan faults.Plan, opt run.Options) (*run.Result, error) {
	if err := r.checkNumber(plan); err != nil {
		return nil, err
	}
	if r.cfg.Parallel && opt.Witnesses == nil {
		r.serving.RLock()
		result, err := r.answerOnce(t, attempt{plan: plan, parallel: true}, opt)
		failed := t.Failed()
		r.serving.RUnlock()
		if !failed {
			return result, err
		}
	}
	r.serving.Lock()
	defer r.serving.Unlock()
	defer forgetFailure(t)
	return r.answerOnce(t, attempt{plan: plan}, opt)
}

// answerOnce makes the run in a subtest, which may end itself in the middle: the result is there all the same.
func (r *runner) answerOnce(t testing.TB, a attempt, opt run.Options) (result *run.Result, err error) {
	once := func(t testing.TB) {
		var tr *trial
		if tr, err = r.execute(t, a, opt); tr == nil {
			return
		}
		if err == errSkipped {
			err = nil
			tr.Find(checker.Result{Property: testProperty, Verdict: checker.Unknown, Detail: r.site.test + " was skipped, so nothing was checked"})
		}
		result = tr.shown()
		r.cfg.patience.note(result)
		if result != nil && opt.Witnesses != nil {
			r.seekWitnesses(t, result, opt.Witnesses)
			result.Coverage.Doubts.Add(r.testSuspicions(t, result)...)
		}
	}
	if test, ok := t.(*testing.T); ok {
		test.Run("run", func(t *testing.T) { once(t) })
	} else {
		once(t) // a fuzz target has no subtests before it fuzzes
	}
	if result == nil && (err == nil || err == errSkipped) {
		err = fmt.Errorf("%s stopped while building the world for seed %d; %s", t.Name(), a.plan.Seed, showsMessages)
	}
	return result, err
}

const showsMessages = "run go test with SIM_SEED or SIM_PLAN to see its messages"
