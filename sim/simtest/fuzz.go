package simtest

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"pgregory.net/rapid"

	"distsim/sim"
)

// Fuzz lets go test -fuzz search for a failing plan, guided by code coverage. Rapid generates a plan
// from the bytes of each input, as in [Check]; plain go test runs the corpus in testdata/fuzz/<Fuzz…>.
// A failing plan is shrunk, reported and saved in testdata/sim/<Fuzz…>, to be replayed with SIM_PLAN.
// Saved plans do not run first, because go test already adds the failing input to the corpus.
func Fuzz(f *testing.F, cfg Config, build func(w *sim.World)) {
	f.Helper()
	cfg.byRapid = true
	o, err := environment(1)
	var space Config
	if err == nil {
		space, err = cfg.space(build)
	}
	if err != nil {
		fatalf(f, "simtest: %v", err)
	}
	finds := &finds{runner: newRunner(f, cfg, func(_ testing.TB, w *sim.World) { add(build, w) })}
	if finds.served(f) {
		f.SkipNow()
	}
	if o.plan != "" {
		finds.breakAt = o.breakAt
		finds.rerun(f, finds.site.locate(o.plan), true)
		f.SkipNow() // testing wants that, or a call of f.Fuzz; a failure stays one
	}
	h := newHunt(cfg, space, build)
	f.Fuzz(rapid.MakeFuzz(func(t *rapid.T) {
		one := *h
		one.known = map[string]*verdict{}
		defer func() {
			if one.failing != nil {
				logf(t, "%s", finds.tell(&one))
			}
		}()
		one.property(t)
	}))
}

// finds keeps the plans that a fuzz target comes to.
type finds struct {
	*runner
	last string // the file that this process wrote last
}

// tell says what the smallest failing plan shows, and keeps it.
func (f *finds) tell(h *search) string {
	how, outcome, err := h.explain()
	if err != nil {
		return "simtest: " + err.Error()
	}
	f.replace(f.site.fileFor(f.planOf(outcome)))
	return outcome.Report() + f.save(outcome, how)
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
	}
	if f.last != file {
		f.last = ""
	}
	if !exists(file) {
		f.last = file
	}
}
