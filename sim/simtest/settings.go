package simtest

import (
	"cmp"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"

	"distsim/internal/hunt"
	"distsim/internal/report/cause"
)

const (
	// parallelBatch is how many seeds may run at once. It is fixed, so that what is reported does not depend on the machine.
	parallelBatch = 32

	causesReported = 5 // in full, by one run of a test

	shortTest = 50 // seeds: a test of handlers with fewer repeats only one, unless it says otherwise
)

// settings are those of the test's hunt.
func (r *runner) settings(t testing.TB) hunt.Settings {
	t.Helper()
	o := r.order
	s := hunt.Settings{
		Known: r.readKnown(t), SkipsOriginals: true,
		From: o.from, To: o.to, Gaps: o.gaps, Shard: o.shard, Batch: 1,
		KeepGoing: *cmp.Or(o.keepGoing, &r.cfg.KeepGoing), FailsUndecided: true, Reruns: causesReported,
		Repeat: r.repeatRule(r.draw != nil), Limits: r.limits(testDeadline(t)),
	}
	switch {
	case r.draw != nil:
		s.Drawn, s.Batch = true, 0
	case r.parallel:
		s.Batch = parallelBatch
	}
	if !o.only && o.plan == "" { // a user who chooses one run wants that, whatever has failed before
		s.Plans = r.savedPlans(t, s.Known)
	}
	return s
}

// savedPlans lists those of the test. It fails the test for a plan that would never run.
func (r *runner) savedPlans(t testing.TB, known hunt.Known) []string {
	t.Helper()
	saved, err := hunt.PlansIn(r.site.folder())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		fatalf(t, "simtest: cannot list the saved plans: %v", err)
	}
	saved = append(saved, known.Plans()...)
	must(t, hunt.Misnamed(r.site.folder(), saved))
	r.site.watchPlans(t, saved)
	return saved
}

// knownFile has the known causes of the test, if it exists.
func (s site) knownFile() string { return path.Join(s.folder(), cause.FileName) }

// readKnown reads the known causes, unless the environment turns them off.
func (r *runner) readKnown(t testing.TB) hunt.Known {
	t.Helper()
	if on := r.order.known; on != nil && !*on {
		return nil
	}
	known, err := hunt.ReadKnown(filepath.FromSlash(r.site.knownFile()))
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) {
		fatalf(t, "simtest: %v", err)
	}
	return known
}

// repeatRule follows Config.Repeat. One chosen seed is a replay, so it is not repeated.
func (r *runner) repeatRule(drawn bool) (rule hunt.RepeatRule) {
	o, n := r.order, r.cfg.Repeat
	if n < 0 || o.from == o.to && o.chosen {
		return rule
	}
	rule.Count, rule.Cheapest, rule.AtEnd = uint64(cmp.Or(n, hunt.RepeatedSeeds)), n == 0, true
	if !drawn {
		rule.Count = 1 + min(rule.Count-1, o.index(o.to))
	}
	if n == 0 && o.index(o.to) < shortTest-1 {
		rule.OfHandlers = 1
	}
	rule.After = rule.Count
	return rule
}

// limits are those of the environment. Without any, only Standard's default number of seeds has a budget.
func (r *runner) limits(timeout time.Time) hunt.Limits {
	o := r.order
	l := hunt.Limits{For: o.keepOn, Timeout: timeout, Meter: r.meter, Workers: 1, AfterFirst: true}
	l.CPU.Time = o.cpuTime
	if r.parallel {
		l.Workers = runtime.GOMAXPROCS(0)
	}
	switch {
	case o.isTimed():
	case r.draw != nil && !r.outlastsRapid():
		l.Owed = checksOfRapid()
	default:
		l.Owed = max(o.index(o.to)+1, 1)
		if r.cfg.hasDefaultBudget && !o.chosen {
			l.CPU = hunt.DefaultCPULimit()
		}
	}
	return l
}

// testDeadline is when go test gives up; zero: never.
func testDeadline(t testing.TB) (deadline time.Time) {
	if test, ok := t.(*testing.T); ok {
		deadline, _ = test.Deadline()
	}
	return deadline
}

// timeoutShare is how much of the time until go test's timeout one step of an analysis may take.
func timeoutShare(t testing.TB) time.Duration {
	const noTimeout = 1000 * time.Hour
	if deadline := testDeadline(t); !deadline.IsZero() {
		return time.Until(deadline) / 2
	}
	return noTimeout
}
