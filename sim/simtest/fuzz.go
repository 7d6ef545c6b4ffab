package simtest

import (
	"flag"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"
	"time"

	"pgregory.net/rapid"

	"distsim/faults"
	"distsim/sim"
)

// Fuzz lets go test -fuzz search for a failing plan, guided by code coverage. Each input gives a seed, which has the run
// that it has in [Run] and [Check]. One that is long enough also gives a list of faults (see [Plans]), which the fuzzer
// can change a little at a time. Plain go test runs the corpus in testdata/fuzz/<Fuzz…>.
// A failing plan is shrunk, reported and saved in testdata/sim/<Fuzz…>, to be replayed with SIM_PLAN.
// Saved plans do not run first, because go test already adds the failing input to the corpus.
func Fuzz(f *testing.F, cfg Config, build func(w *sim.World)) {
	f.Helper()
	h := &finds{search: newSearch(f, cfg, build)}
	lists, _ := h.lists(f)
	if h.served(f) {
		f.SkipNow()
	}
	if h.order.plan != "" {
		h.rerun(f, h.site.locate(h.order.plan), true)
		f.SkipNow() // testing wants that, or a call of f.Fuzz; a failure stays one
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		for _, plan := range fuzzedPlans(t, lists, input) {
			h.tryFuzzed(t, plan)
		}
	})
}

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
	if f.hung != nil {
		t.Skip(notAfterHang)
	}
	f.broken = ""
	failed := f.run(t, plan)
	if failed == nil {
		return
	}
	outcome, note := f.recorded(t, f.reduced(t, failed, f.shrink, fuzzShrinkTime))
	f.replace(f.site.fileFor(f.planOf(outcome)))
	errorf(t, "%s%s", outcome.Report(), f.save(outcome, note))
	t.FailNow()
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
		_ = os.Remove(filepath.FromSlash(pageFile(f.last)))
	}
	if f.last != file {
		f.last = ""
	}
	if !exists(file) {
		f.last = file
	}
}
