package simtest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"distsim/faults"
	"distsim/internal/hunt"
	"distsim/internal/testcache"
	"distsim/sim"

	"pgregory.net/rapid"
)

// Check is a property-based test. For each check rapid draws a seed, which has the same faults and the same run as in
// [Run]. A failure is shrunk and reported like a failing seed. It is saved in testdata/sim/<Test>, and runs first until
// it passes.
//
// With Standard it searches as long as Run does, unless -rapid.checks, RAPID_CHECKS or -short sets the number of checks.
// So does a scenarios.Protocol. Any other Config, or one with up to 100 Seeds, gets rapid's 100. Without -rapid.seed, every go test makes different
// checks, and none takes its result from the cache. -rapid.shrinktime stands for SIM_SHRINK. With SIM_TIME or SIM_CPU_TIME, rapid goes on for that long.
// SIM_SEED, SIM_SEEDS, SIM_SHARD and SIM_NO_FAULTS run numbered seeds in its place. All else is as in Run.
//
// build may run many times, and must not reuse state between calls. Nodes may assert with t. Such a failure is saved too,
// but not shrunk, since each run would print its message; a panic is shrunk.
//
// The seeds of a Config.System with scripted faults would all play the script, so it gets the lists of [Plans].
func Check(t *testing.T, cfg Config, build func(w *sim.World)) {
	t.Helper()
	h := newSearch(t, cfg, build)
	if h.served(t) { // first, because making the generator runs the nodes, which may hang or exit
		return
	}
	h.checkPlans(t)
}

// checkPlans is Check, once the test is known to run by itself.
func (h *search) checkPlans(t *testing.T) {
	t.Helper()
	plans := h.plans(t)
	h.workers.draws = func(c check) (drawn, bool) {
		plan := plans.Example(int(c.Seed))
		return drawn{Seed: plan.Seed}, isSeedPlan(plan)
	}
	h.check(t, func(t *rapid.T) {
		t.Helper()
		h.workers.beginCheck(t)
		plan := plans.Draw(t, "plan")
		h.workers.drawn = drawn{Seed: plan.Seed}
		h.tryDrawn(t, plan)
	})
}

// plans generates those of Check. Each begins with a list of faults, and the bits after the list are a seed that
// replaces it. The fail files of earlier versions end after the list, and so keep their plans.
func (h *search) plans(t testing.TB) *rapid.Generator[faults.Plan] {
	t.Helper()
	lists, scripted := h.lists(t)
	if _, draws := h.cfg.System.(drawsParams); scripted && !draws {
		return lists
	}
	return rapid.Custom(func(t *rapid.T) (plan faults.Plan) {
		if h.failing != nil && h.failing.generated {
			dropList(t, h.failing.plan.Seed)
		}
		plan = lists.Draw(t, "list")
		defer func() { _ = recover() }() // that is how rapid says that its input has ended
		return seedPlan(seeds().Draw(t, "seed"))
	})
}

// dropList replaces an input that rapid is shrinking with the shortest one of a seed. rapid cannot remove faults from
// a full list at once, and would spend seconds on values that the seed replaces anyway.
func dropList(t *rapid.T, seed uint64) {
	const emptyList = 3 // draws: its end, and two for its own seed
	input := listedInput(t)
	if input == nil || len(*input) <= emptyList+seedBits {
		return
	}
	*input = make([]uint64, emptyList)
	for i := range seedBits {
		*input = append(*input, (seed-1)>>i&1)
	}
}

// lists generates plans that list their faults, and reports whether the seeds have scripted faults.
func (h *search) lists(t testing.TB) (_ *rapid.Generator[faults.Plan], scripted bool) {
	t.Helper()
	space, err := h.cfg.space(h.builder(t))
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
	h.tryCase(t, name, func() *failure { return h.run(t, plan) })
}

// check is the test, with a property in place of numbered seeds.
func (h *search) check(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	switch {
	case !h.order.isNumbered():
		testcache.Never() // rapid chooses new seeds each time
		h.draw = func(t *testing.T) {
			t.Helper()
			h.drawPlans(t, property)
		}
	case h.cfg.input != nil && h.order.plan == "":
		if h.order.from == h.order.to {
			must(t, h.checkNumber(seedPlan(h.order.from)))
		}
		say(t, fmt.Sprintf("simtest: %s: a numbered seed generates its own %s; to repeat a failure that rapid has found, use SIM_PLAN\n", t.Name(), h.cfg.input.param))
	}
	h.test(t)
}

// drawPlans lets rapid check a property, and reports the failure that it has shrunk.
func (h *search) drawPlans(t *testing.T, property func(*rapid.T)) {
	t.Helper()
	defer func() {
		if h.secured {
			h.secured = false
			interrupts.release(func() {})
		}
	}()
	passed := t.Run("plans", func(t *testing.T) { // apart, for rapid ends the test that it fails
		t.Helper()
		h.t = t
		b := &batches{T: t, search: h}
		var passes uint64
		var shrinking bool // the two runs of a fail file look like candidates too
		limited := func(rt *rapid.T) {
			rt.Helper()
			shrinking = shrinking || h.failing != nil && isRecorded(rt)
			if shrinking && h.inputBudget.isSpent() && isCandidate(rt) { // rapid would spend its whole time on drawing them
				return
			}
			if h.failing != nil || b.shrinking || !h.isOver(t) {
				property(rt)
			}
			passes++
		}
		if h.outlastsRapid() {
			b.run(limited)
			return
		}
		rapid.Check(t, limited)
		if passes < checksOfRapid() { // rapid passes if the timeout ends its checks
			h.hunt.Ending = hunt.DeadlineNear
		}
	})
	must(t, h.aborted)
	if h.failing != nil {
		h.reportFailure(t, h.failing, func(o *Outcome, note string) string {
			h.dropProvisional()
			return h.withSmall(t, o, note)
		})
	}
	if !passed && !h.hunt.Stopped() {
		h.hunt.Halt()
	}
}

// abortOn ends rapid's subtest for an error, if there is one, that no smaller check would explain.
func (h *search) abortOn(err error) {
	if err != nil {
		h.aborted = err
		h.t.FailNow()
	}
}

// isOver does what is due between two checks, and reports whether the hunt wants no more.
func (h *search) isOver(t *testing.T) bool {
	if h.hunt.RepeatIsDue() {
		h.abortOn(h.retrace(t))
	}
	h.announceCauses()
	if line := h.progress(); line != "" {
		fmt.Print(printable("%s", line))
	}
	return h.started.Load() > 0 && (h.hunt.Stopped() || h.isWrong() || h.hunt.Enough())
}

// fewChecks is the note of a test that has passed with no more than rapid's default number of checks.
func (r *runner) fewChecks() []string {
	plans := r.seen.Coverage.Runs // as in the verdict; a check may have several
	if !r.hunt.Drawn || r.outlastsRapid() || plans == 0 || rapidFlag[int]("checks") > rapidChecks {
		return nil
	}
	return []string{
		fmt.Sprintf("%s prove little: they usually miss a bug that fails 1 plan in %d", count(plans, "plan"), 3*plans),
		fmt.Sprintf("to run more, add -rapid.checks=%d or set RAPID_CHECKS=%[1]d", standardSeeds),
	}
}

// shrinkBudget is that of SIM_SHRINK, or else -rapid.shrinktime if that differs from its default.
func shrinkBudget(o order) time.Duration {
	const byDefault = 30 * time.Second
	if d := rapidFlag[time.Duration]("shrinktime"); d != byDefault && os.Getenv("SIM_SHRINK") == "" {
		return max(d, 0)
	}
	return o.shrink
}
