package simtest

import (
	"flag"
	"hash/crc32"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/hunt"
	"distsim/sim"
)

// Fuzz lets go test -fuzz search for a failing plan, guided by code coverage. Each input gives a seed, which has the run
// that it has in [Run] and [Check]. One that is long enough also gives a list of faults (see [Plans]), which the fuzzer
// can change a little at a time.
// A failing plan is shrunk, reported and saved in testdata/sim/<Fuzz…>, to be replayed with SIM_PLAN.
//
// Plain go test runs the corpus in testdata/fuzz/<Fuzz…>. It also does what Run does, with at most 30 seeds unless the
// environment asks for more. Package testing forbids the use of f in a run, so nodes assert with a panic.
func Fuzz(f *testing.F, cfg Config, build func(w *sim.World)) {
	f.Helper()
	h := &finds{search: newSearch(f, cfg, build)}
	if h.served(f) {
		f.SkipNow()
	}
	lists, _ := h.lists(f)
	h.hunt = hunt.Begin(hunt.Settings{Known: h.readKnown(f), Drawn: true, FailsUndecided: true, Repeat: h.repeatRule(true)})
	o, fuzzing := h.order, flag.Lookup("test.fuzz").Value.String() != ""
	switch {
	case o.plan != "":
		h.rerun(f, h.site.locate(o.plan), true)
		f.SkipNow() // testing wants that, or a call of f.Fuzz; a failure stays one
	case !fuzzing:
		f.Add([]byte(seedsInput))
	case o.isNumbered() || o.isTimed() || o.keepGoing != nil:
		say(f, "simtest: "+f.Name()+": with -fuzz, the fuzzer chooses the runs, stops at a failure and obeys -fuzztime; the SIM_ variables for that are ignored\n")
	}
	plain := newSearch(f, cfg, build)
	plain.cfg = h.cfg   // with its measurements
	plain.workers = nil // a copy of the process would not come to its subtest
	if !o.isNumbered() && !o.isTimed() {
		plain.order.to = min(o.to, fuzzSeeds)
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		h.root, h.t, plain.root = t, t, t
		switch {
		case string(input) == seedsInput && !fuzzing && h.hunt.Stopped():
			t.Skip("no seed is run, because an input has failed")
		case string(input) == seedsInput && !fuzzing:
			plain.test(t)
		case o.chosen && !fuzzing:
			t.Skip("the environment chooses other runs")
		default:
			for _, plan := range fuzzedPlans(t, lists, input) {
				h.tryFuzzed(t, plan)
			}
		}
	})
}

// A fuzz target can have subtests only for its inputs, so one input stands for its saved plans and its first seeds.
const (
	seedsInput = "simtest: saved plans and seeds"
	fuzzSeeds  = 30
)

// fuzzedPlans are those of an input.
func fuzzedPlans(t *testing.T, lists *rapid.Generator[faults.Plan], input []byte) (plans []faults.Plan) {
	t.Helper()
	rapid.MakeFuzz(func(t *rapid.T) {
		t.Helper()
		defer func() { _ = recover() }() // that is how rapid says that its input has ended
		plans = append(plans, lists.Draw(t, "plan"))
	})(t, input)
	head := input[:min(len(input), 4)] // or the fuzzer could not shorten an input without changing its run
	return append(plans, seedPlan(1+uint64(crc32.ChecksumIEEE(head))%(1<<seedBits)))
}

// finds keeps the plans that a fuzz target comes to.
type finds struct {
	*search
	last string // the file that this process wrote last
}

// fuzzShrinkTime is well below the ten seconds after which the fuzzer gives up on an input.
const fuzzShrinkTime = 4 * time.Second

// tryFuzzed fails t with what a plan shows, if it fails, and keeps it.
func (f *finds) tryFuzzed(t *testing.T, plan faults.Plan) {
	t.Helper()
	if f.final != nil && f.final.outcome.hangsForGood() {
		t.Skip(f.whyNotRun())
	}
	f.broken, f.final = "", nil
	if failed := f.run(t, plan); failed != nil {
		f.reportFailure(t, f.reduced(t, failed, f.order.shrink, fuzzShrinkTime), func(o *Outcome, note string) string {
			f.replace(f.site.fileFor(f.planOf(o)))
			return f.save(o, note)
		})
		t.FailNow()
	}
	if v := f.hunt.Mistakes(&f.seen.Coverage); v.Standing != nil {
		errorf(t, "simtest: %s", strings.Join(v.Explain(1, doubt.InGo), "\n"))
		t.FailNow()
	}
	if f.hunt.RepeatIsDue() {
		must(t, f.retrace(t))
	}
	if u, ran := f.hunt.Undecided, f.started.Load(); u.AreTooMany(max(ran, defaultSeeds)) {
		fatalf(t, "simtest: inconclusive: %s", u.Describe(ran))
	}
}

// replace forgets the plan before, if this process works for go test -fuzz: that one
// makes a failing input smaller and smaller, and of one find one plan is enough.
func (f *finds) replace(file string) {
	worker := flag.Lookup("test.fuzzworker")
	if worker == nil || worker.Value.String() != "true" {
		return
	}
	if f.last != "" && f.last != file {
		_ = os.Remove(filepath.FromSlash(f.last)) // it is only one too many
		removePage(filepath.FromSlash(pageFile(f.last)))
	}
	if f.last != file {
		f.last = ""
	}
	if !exists(file) {
		f.last = file
	}
}
