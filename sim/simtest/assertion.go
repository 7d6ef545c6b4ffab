package simtest

import (
	"errors"
	"testing"

	"distsim/checker"
	"distsim/internal/hunt/remote"
	"distsim/internal/run"
	"distsim/sim"
)

// The code under test may assert with the testing.T of its subtest, or with that of the whole test.

// testProperty is violated by a failed assertion.
const testProperty = "test"

// failedItself is the verdict on a run that has called t.Error or t.Fatal.
func (r *runner) failedItself(t testing.TB) checker.Result {
	detail := t.Name() + " called t.Error or t.Fatal; its messages are above"
	if served, _ := remote.Serves(r.site.test); served {
		detail = r.site.test + " called t.Error or t.Fatal; " + showsMessages
	}
	return checker.Result{Property: testProperty, Verdict: checker.Violated, Detail: detail}
}

// failsTest calls f, and reports whether that has failed or skipped the test. A subtest fails its parents too, so beside other
// runs only the subtest itself can tell.
func (r *runner) failsTest(t testing.TB, a attempt, f func() (exited bool)) (failed, skipped bool) {
	watched := t
	if !a.parallel && !r.root.Failed() {
		watched = r.root
	} else if !a.parallel && forgetFailure(r.root) {
		watched = r.root
		defer r.root.Fail()
	}
	before := watched.Failed()
	exited := f()
	failed = watched.Failed() != before
	skipped = exited && !failed && (t.Skipped() || r.root.Skipped())
	return failed || exited && !skipped, skipped
}

// failsInSearch runs a search of schedules until the test fails itself, and reports whether it has. The search
// passes through schedules that cannot happen, so that failure is taken back.
func (r *runner) failsInSearch(t testing.TB, ask *run.Minimize, search func()) bool {
	t.Helper()
	hadFailed := t.Failed()
	failed, _ := r.failsTest(t, attempt{parallel: r.cfg.Parallel}, func() (exited bool) {
		stop, rootHadFailed := ask.Stop, r.root.Failed()
		ask.Stop = func() bool { return stop != nil && stop() || !r.cfg.Parallel && r.root.Failed() != rootHadFailed }
		search()
		return false
	})
	if failed && (hadFailed || forgetFailure(t)) {
		logf(t, "simtest: ignore the message above: shrinking tried a schedule that may be impossible. It now removes only faults. "+
			"For a shorter counterexample, use sim.Assert or panic in place of t.Error and t.Fatal.")
	}
	return failed
}

// assertions implements [run.Assertions] for the random schedules of a seed.
type assertions struct {
	tests  []testing.TB // that had not failed before
	failed bool         // in some schedule
}

// errUnconfirmed is no verdict. The test cannot pass either, since package testing has already failed its parents.
var errUnconfirmed = errors.New("t.Error or t.Fatal was called in a random schedule, but not in a whole run within the fault model. " +
	"A schedule ends before its clients do: return an error from Judge, and use sim.Assert in nodes. " +
	"To turn schedules off, set cfg.Faults.RoundMode = faults.RoundsWithinMost")

func (a *assertions) watch(t testing.TB) {
	if !t.Failed() {
		a.tests = append(a.tests, t)
	}
}

func (a *assertions) TakeBack() (failed bool) {
	for _, t := range a.tests {
		if t.Failed() {
			failed = true
			forgetFailure(t)
		}
	}
	a.failed = a.failed || failed
	return failed
}

// apart calls f in a goroutine of its own, and reports whether the test has ended that, as t.Fatal does. A panic with
// which rapid ends a check goes on in the caller.
func apart(f func()) (exited bool) {
	done := make(chan any)
	exited = true
	go func() {
		defer func() {
			signal := recover()
			if signal != nil && !sim.EndsTest(signal) {
				panic(signal)
			}
			done <- signal
		}()
		f()
		exited = false
	}()
	if signal := <-done; signal != nil {
		panic(signal)
	}
	return exited
}
