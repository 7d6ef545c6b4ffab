package simtest

import (
	"flag"
	"fmt"
	"os"
	"testing"
	"time"

	"distsim/faults"
	"distsim/sim"

	"pgregory.net/rapid"
)

// Check is a property-based test. For each check rapid draws a seed, which has the same run as in [Run]: with
// [Standard], that includes scenes, rounds, patterns and aimed faults. A failure is shrunk to a short list of explicit
// faults, and reported like a failing seed. It is saved in testdata/sim/<Test>, and runs first until it passes.
//
// The flag -rapid.checks sets the number of checks, and -rapid.seed which ones; without it, every go test makes
// different ones. -rapid.shrinktime stands for SIM_SHRINK. SIM_SEED, SIM_SEEDS and the limits of time are ignored;
// SIM_PLAN applies. build may run many times, and must not reuse state between calls.
//
// The seeds of a Config.System with scripted faults would all play the script, so it gets the lists of [Plans].
func Check(t *testing.T, cfg Config, build func(w *sim.World)) {
	t.Helper()
	h := newSearch(t, cfg, build)
	plans := h.plans(t)
	h.check(t, func(t *rapid.T) {
		t.Helper()
		h.tryDrawn(t, plans.Draw(t, "plan"))
	})
}

// plans generates those of Check. Each begins with a list of faults, and the bits after the list are a seed that
// replaces it. The fail files of earlier versions end after the list, and so keep their plans.
func (h *search) plans(t testing.TB) *rapid.Generator[faults.Plan] {
	t.Helper()
	lists, scripted := h.lists(t)
	if scripted {
		return lists
	}
	return rapid.Custom(func(t *rapid.T) (plan faults.Plan) {
		plan = lists.Draw(t, "list")
		defer func() { _ = recover() }() // that is how rapid says that its input has ended
		return seedPlan(seeds().Draw(t, "seed"))
	})
}

// lists generates plans that list their faults, and reports whether the seeds have scripted faults.
func (h *search) lists(t testing.TB) (_ *rapid.Generator[faults.Plan], scripted bool) {
	t.Helper()
	space, err := h.cfg.space(h.world)
	if err != nil {
		fatalf(t, "simtest: %v", err)
	}
	return plansOf(space, space.Faults.Servers), space.Script != nil
}

// seedBits is the size of a generated seed: short enough to type, and long enough to be new.
const seedBits = 30

// seeds generates each seed equally often. rapid's integers prefer small values, which would repeat runs.
func seeds() *rapid.Generator[uint64] {
	bit := rapid.Bool()
	return rapid.Custom(func(t *rapid.T) (seed uint64) {
		for i := range seedBits {
			if bit.Draw(t, "bit") {
				seed |= 1 << i
			}
		}
		return seed + 1
	})
}

func seedPlan(seed uint64) faults.Plan { return faults.Plan{Version: faults.Version, Seed: seed} }

// tryDrawn fails t if a plan fails. A smaller seed is no smaller failure, so rapid may shrink only a list.
func (h *search) tryDrawn(t *rapid.T, plan faults.Plan) {
	t.Helper()
	name := plan.GoString()
	if h.failing != nil && h.failing.generated && h.failing.name != name {
		return
	}
	h.try(t, name, func() *failure { return h.run(t, plan) })
}

// check runs the saved plans and then a property, and reports the result.
func (h *search) check(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	if h.served(t) {
		return
	}
	if h.order.plan != "" {
		h.replay(t, h.order.plan)
		return
	}
	if !h.saved(t) {
		return
	}
	h.seen = sightings{}                          // without what saved plans have shown
	passed := t.Run("plans", func(t *testing.T) { // apart, for rapid ends the test that it fails
		t.Helper()
		rapid.Check(t, property)
	})
	switch {
	case h.failing != nil:
		h.report(t)
	case passed:
		h.sum(t)
	}
}

// sum says what the checks have covered.
func (h *search) sum(t *testing.T) {
	t.Helper()
	runs := h.seen.coverage.Runs
	h.seen.fail(t, h.seen.sweep(h.cfg.Judge), "the plans")
	verdict, summary := "FAIL (see above) after", h.seen.covered(h.cfg)
	if !t.Failed() {
		verdict = "PASS, no violations in"
		summary += h.gaps(t, runs > 1) + fewChecks(runs)
	}
	say(t, fmt.Sprintf("simtest: %s: %s %s\n%s", t.Name(), verdict, count(runs, "plan"), summary))
}

// fewChecks is the note of a test that has passed with no more than rapid's default number of checks.
func fewChecks(runs int) string {
	const byDefault = 100
	checks := min(runs, rapidFlag[int]("checks"))
	if checks == 0 || rapidFlag[int]("checks") > byDefault {
		return ""
	}
	return labelledLines("note", []string{
		fmt.Sprintf("%s prove little: they usually miss a bug that fails 1 check in %d", count(checks, "check"), 3*checks),
		fmt.Sprintf("to run more, add -rapid.checks=%d or set RAPID_CHECKS=%[1]d", standardSeeds),
	})
}

// shrinkBudget is that of SIM_SHRINK, or else -rapid.shrinktime if that differs from its default.
func shrinkBudget(o order) time.Duration {
	const byDefault = 30 * time.Second
	if d := rapidFlag[time.Duration]("shrinktime"); d != byDefault && os.Getenv("SIM_SHRINK") == "" {
		return max(d, 0)
	}
	return o.shrink
}

// rapidFlag is the value of one of rapid's flags.
func rapidFlag[V any](name string) V {
	return flag.Lookup("rapid." + name).Value.(flag.Getter).Get().(V)
}
