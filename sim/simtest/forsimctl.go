package simtest

import (
	"slices"
	"strings"
	"time"

	"distsim/faults"
	"distsim/internal/testrunner"
	"distsim/sim"
	"distsim/sim/run"
	"distsim/sim/transcript/phrase"
)

func init() {
	testrunner.New = func(config any, build func(*sim.World)) (testrunner.Runner, error) {
		cfg := config.(Config)
		return &forSimctl{cfg.complete(), build}, cfg.check()
	}
}

// forSimctl is a test that simctl runs in its own process; see [testrunner.Runner].
type forSimctl struct {
	cfg   Config
	build func(*sim.World)
}

func (f *forSimctl) Run(plan faults.Plan, opt run.Options) (*run.Result, error) {
	return f.cfg.result(plan, f.build, opt)
}

func (f *forSimctl) RunWithoutFaults(plan faults.Plan, opt run.Options) (*run.Result, error) {
	cfg := f.cfg
	cfg.Faults.Kinds, cfg.Faults.ClientKinds = nil, nil
	return cfg.result(plan, f.build, opt)
}

func (f *forSimctl) Control(watch func(string)) (c testrunner.Control) {
	if !f.cfg.Adapt {
		return c
	}
	control := f.cfg.measure(func(w *sim.World) {
		f.build(w)
		if watch != nil {
			w.AddInvariant(progressOf(watch))
		}
	}).control
	c.Warnings = f.cfg.controlWarnings()
	idle := f.cfg.Judge != nil && control.Coverage != nil && control.Coverage.Operations == 0
	c.Doubtful = control.Failed || idle || len(c.Warnings) > 0
	c.Work = map[string]time.Duration{}
	for name, work := range control.Work {
		c.Work[name] = duration(work)
	}
	return c
}

// progressOf says how far a run has got, and which server has last exited.
func progressOf(watch func(string)) sim.Invariant {
	var next sim.Time
	var exit string
	return sim.Observe(func(w *sim.World, id sim.NodeID) {
		m := w.Internals().Guest(uint32(id))
		if m != nil && len(m.Exits) > 0 && !w.Up(id) {
			exit, next = "; "+m.Exits[len(m.Exits)-1].Why, 0
		}
		if w.Now() >= next {
			next = w.Now() + sim.Time(100*time.Millisecond)
			watch(phrase.Seconds(w.Now()) + " simulated" + exit)
		}
	})
}

func (*forSimctl) CPUTime() time.Duration {
	_, cpu := realMeter()
	return cpu
}

func (f *forSimctl) Defaults() (seeds uint64, cpu time.Duration) {
	return uint64(f.cfg.Seeds), sweepBudget
}

func (f *forSimctl) Budget(workers int) func(*testrunner.Totals) bool {
	b := startBudget(realMeter, workers)
	b.cpu = sweepBudget
	return func(t *testrunner.Totals) bool {
		if b.spent == 0 { // a resumed hunt goes on with what it has left
			b.before = time.Duration(t.SpentNS)
		}
		over := b.after(duration(t.Work), false) == budgetSpent
		t.SpentNS = int64(b.spent)
		if over {
			t.StoppedBy = b.name()
		}
		return over
	}
}

func (f *forSimctl) Conclude(sweep testrunner.Sweep) (lines []string) {
	s := sightings{Totals: *sweep.Totals, coverage: sweep.Coverage, events: sweep.Events, simulated: sweep.Simulated, violated: sweep.Violated}
	sweep.Vacuous = s.vacuous(f.cfg.Judge, sweep.WithoutFaults)
	if !sweep.Failed && sweep.Vacuous == "" {
		sweep.NotTested = s.untested()
		if s.coverage.Runs > 1 {
			sweep.NotTested = slices.Concat(sweep.NotTested, f.neverCrashed(sweep.Totals), slices.DeleteFunc(f.cfg.untested(f.build), needsGo))
		}
	}
	if sweep.Violated && f.cfg.Judge == nil && s.coverage.Runs == 1 { // the failure is why nothing has succeeded
		s.coverage.NeedsSuccess = false
	}
	for line := range strings.Lines(s.covered(f.cfg) + labelledLines("not tested", sweep.NotTested)) {
		lines = append(lines, strings.TrimSuffix(strings.TrimPrefix(line, "  "), "\n"))
	}
	return lines
}

// neverCrashed is a line on the servers that may crash, and have not in any run.
func (f *forSimctl) neverCrashed(t *testrunner.Totals) []string {
	w := sim.New(sim.Config{})
	defer w.Close()
	f.build(w)
	spared := slices.DeleteFunc(slices.Clone(t.Servers), func(name string) bool {
		protected := slices.ContainsFunc(f.cfg.Faults.Protected, func(id sim.NodeID) bool { return w.Trace().NodeNames[id] == name })
		return protected || slices.Contains(t.Restarted, name)
	})
	if len(spared) == 0 || !f.cfg.Faults.Allows("crash") {
		return nil
	}
	return []string{"a crash of " + strings.Join(spared, " or ") + ", which no seed had; run more seeds"}
}

// needsGo reports whether a line of untested names a setting that only a Go test has.
func needsGo(line string) bool { return strings.HasSuffix(line, setStrictDirs) }

func (f *forSimctl) Report(r *run.Result, want *faults.Expect) string {
	o := outcomeOf(r, true)
	o.stories = r.Stories()
	if differences, sameInputs := r.Differences(want); sameInputs && len(differences) > 0 {
		o = o.unsteady(differences[0].String())
	}
	o.withoutRecords = true
	return o.Report()
}
