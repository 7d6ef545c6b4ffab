package simtest

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/hunt/weaken"
	"distsim/internal/run"
	"distsim/sim"
)

// Weakening is an assumption of your protocol for [Weaken] to remove, in addition to the built-in ones
// about network, disks, clocks and processes.
type Weakening struct {
	Name  string             // such as smaller-quorum
	Shows string             // a one-line description of the change
	Build func(w *sim.World) // builds the world without the assumption; replaces Weaken's build

	Params []faults.Param // parameters of Config.System that remove the assumption; Build then adds to the world that Config.System builds
}

// Weakened is the result of [Weaken].
type Weakened struct {
	Report *WeakenReport // nil if nothing ran because the environment selects other runs
	t      T

	unhurried func() (*weaken.Report, error) // runs Config.Seeds; nil unless the environment has asked for others
}

// WeakenReport has a row for each assumption that was removed, with the number of runs that failed without it:
//
//	go doc distsim/internal/hunt/weaken.Row
type WeakenReport = weaken.Report

// Weaken checks that the test can detect bugs. It removes one assumption at a time by injecting faults
// that Config.Faults rules out, such as lost syncs, duplicate messages or excess clock drift, and logs
// how many seeds then fail. The test fails if a seed fails with no assumption removed. An undetected
// weakening is only logged, unless Want requires it:
//
//	simtest.Weaken(t, cfg, cluster).Want("lying-disk", "erased-disk")
//
// It runs as many seeds as [Run] for each weakening, and honors SIM_SEED, SIM_SEEDS and SIM_TIME, but not SIM_CPU_TIME.
// Config.KeepGoing, StopEarly, Repeat, Marks and Demand do not apply.
func Weaken(t *testing.T, cfg Config, build func(w *sim.World), own ...Weakening) *Weakened {
	t.Helper()
	r := newRunner(t, cfg, func(_ testing.TB, w *sim.World) { add(build, w) })
	o := r.order
	out := &Weakened{t: t}
	if r.served(t) || o.plan != "" {
		return out
	}
	if o.shard.Index > 1 {
		say(t, fmt.Sprintf("simtest: %s: Weaken needs all its seeds together, so it runs only in the first shard\n", t.Name()))
		return out
	}
	test, err := cfg.complete().weakened(build, own)
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	for _, line := range cfg.ignoredByWeaken() {
		say(t, fmt.Sprintf("simtest: %s: note: %s\n", t.Name(), line))
	}
	if !o.chosen && o.keepOn == 0 { // SIM_CPU_TIME does not limit it
		o.to = uint64(r.cfg.Seeds)
	}
	ctx := context.Background()
	if o.keepOn > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, o.keepOn)
		defer cancel()
	}
	test.Scenario, test.From, test.To, test.Gaps = t.Name(), o.from, o.to, o.gaps
	if o.shard.Count > 0 {
		test.From = o.unsharded
	}
	if out.Report, err = test.Run(ctx); err != nil {
		fatalf(t, "simtest: %v", err)
	}
	if seeds := uint64(r.cfg.Seeds); test.From != 1 || out.Report.Ran < seeds {
		out.unhurried = sync.OnceValues(func() (*weaken.Report, error) {
			test.From, test.To, test.Gaps = 1, seeds, nil
			return test.Run(context.Background())
		})
	}
	tell(t, out.Report, o.gaps)
	return out
}

// weakened prepares the runs.
func (c resolved) weakened(build func(w *sim.World), own []Weakening) (*weaken.Test, error) {
	if err := c.check(); err != nil {
		return nil, err
	}
	system, params, err := c.system(faults.Plan{}, build)
	if err != nil {
		return nil, err
	}
	test := &weaken.Test{System: system, Params: params, Weakenings: weaken.World(system), Workers: 1,
		Options: run.Options{Records: c.Records, FreezeCheck: c.FreezeCheck, Budget: c.Budget, Hang: c.Hang}}
	if c.Parallel {
		test.Workers = runtime.GOMAXPROCS(0)
	}
	if s, ok := c.System.(interface {
		Weakenings(given []faults.Param) ([]weaken.Weakening, error)
	}); ok {
		if test.Weakenings, err = s.Weakenings(params); err != nil {
			return nil, err
		}
	}
	for _, x := range own {
		if x.Name == "" || x.Build == nil && x.Params == nil {
			return nil, fmt.Errorf("the weakening %q needs a name, and a Build or Params that remove an assumption", x.Name)
		}
		weaker := c
		weaker.Params = slices.Concat(c.Params, x.Params)
		w := weaken.Weakening{Name: x.Name, Shows: x.Shows}
		if w.System, w.Params, err = weaker.system(faults.Plan{}, x.Build); err != nil {
			return nil, fmt.Errorf("the weakening %s: %w", x.Name, err)
		}
		test.Weakenings = append(test.Weakenings, w)
	}
	return test, nil
}

// tell logs the table, and says what nobody noticed also without -v.
func tell(t *testing.T, r *weaken.Report, gaps hunt.Gaps) {
	t.Helper()
	if r.Control.Noticed > 0 {
		errorf(t, "simtest: seed %d violates %s with no assumption removed; use simtest.Run to debug it", *r.Control.First, r.Control.By[0].Name)
	}
	logf(t, "simtest: assumptions removed one at a time, seeds %s:\n%s", gaps.Text(r.From, gaps.At(r.From, r.Ran-1)), r.Text())
	if lost := r.Unnoticed(); len(lost) > 0 && !testing.Verbose() {
		say(t, fmt.Sprintf("simtest: %s: no run detects %s (go test -v shows more)\n", t.Name(), strings.Join(namesOf(lost), ", ")))
	}
}

// Want fails the test unless each named weakening was detected by some run. Without names, it requires
// all that were tried. If the environment has chosen the seeds, and they miss one, Config.Seeds decide.
func (w *Weakened) Want(names ...string) {
	w.t.Helper()
	if w.Report == nil {
		return
	}
	if len(names) == 0 {
		names = namesOf(w.Report.Unnoticed())
	}
	for _, name := range names {
		at := slices.IndexFunc(w.Report.Weakenings, func(x weaken.Row) bool { return x.Name == name })
		switch {
		case at < 0:
			errorf(w.t, "simtest: unknown weakening %q; this test has %s", name, strings.Join(namesOf(w.Report.Weakenings), ", "))
		case w.Report.Weakenings[at].Noticed == 0:
			x := w.Report.Weakenings[at]
			if w.unhurried != nil {
				all, err := w.unhurried()
				if err != nil {
					fatalf(w.t, "simtest: %v", err)
				}
				x = all.Weakenings[at]
			}
			if x.Noticed == 0 {
				errorf(w.t, "simtest: no run detects %s: %s (%s)", name, x.Shows, count(int(x.Runs), "run"))
			}
		}
	}
}

func namesOf(rows []weaken.Row) []string {
	out := make([]string, len(rows))
	for i, x := range rows {
		out[i] = x.Name
	}
	return out
}
