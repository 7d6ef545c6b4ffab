package hunt

import (
	"time"

	"distsim/faults"
	"distsim/internal/doubt"
	"distsim/internal/plan/matrix"
	"distsim/internal/run"
	"distsim/sim"
)

// A Test is what simctl hunts: a scenario, or a simtest.Config without a testing.T. Its methods may be called in parallel.
type Test interface {
	// Run runs a plan.
	Run(faults.Plan, run.Options) (*run.Result, error)

	// RunWithoutFaults runs a seed for which no fault is generated.
	RunWithoutFaults(faults.Plan, run.Options) (*run.Result, error)

	// Control makes the run that measures the time scale, once. It has no faults, checker or audit.
	// It calls watch, which may be nil, with how far it has got.
	Control(watch func(progress string)) Control

	// KeepIn gives the test a store for its baseline, or nil. It precedes all runs.
	KeepIn(Store)

	// Baseline encodes what the run that measures the test has shown, for a process of the same build. It is nil unless the
	// test has a fault matrix.
	Baseline() []byte

	// WithBaseline returns the same test with the Baseline of another process, so that it need not make that run.
	WithBaseline(data []byte) Test

	// Traits says how it is hunted.
	Traits() Traits

	// Summarize adds to the totals of a sweep what only the test knows: their Facts and NotTested.
	Summarize(*Sweep)

	// Report describes a run with its records as go test does without shrinking, but for the raw trace. It is the rerun of a plan
	// that expects something. Unless stop is nil, further reruns test the faults until it returns true.
	Report(r *run.Result, want *faults.Expect, stop func() bool) string
}

// Traits are what differs between the hunts of tests.
type Traits struct {
	Seeds  uint64 // by default
	Repeat RepeatRule

	// Measured says that a Control precedes its seeds, and that its report has Totals. Such seeds are costly, so a
	// failure is announced at once, and runs again only to be reported.
	Measured bool
}

// Unmeasured has the methods of a Test that only a measured one needs.
type Unmeasured struct{}

func (Unmeasured) Control(func(string)) Control                           { return Control{} }
func (Unmeasured) KeepIn(Store)                                           {}
func (Unmeasured) Baseline() []byte                                       { return nil }
func (Unmeasured) Summarize(*Sweep)                                       {}
func (Unmeasured) Report(*run.Result, *faults.Expect, func() bool) string { return "" }

// A Store keeps the results of a test's runs between commands. Its methods may be called in parallel.
type Store interface {
	// Load returns what was saved under a name, if the test and all that its runs have looked at are unchanged.
	Load(name string) (data []byte, ok bool)

	// Save keeps data that was computed from some finished worlds, unless their inputs are not fully known.
	// The name must cover what the caller has chosen for those runs, such as their seeds, semantics and options.
	Save(name string, data []byte, worlds ...*sim.World)
}

// Control is what the run that measures a test has shown.
type Control struct {
	Remarks  doubt.List
	Stored   bool // an earlier command has made the run
	Doubtful bool // something in it has gone wrong

	Work map[string]time.Duration // the estimated CPU time of each guest, by name

	// Shared is the part of that which the cache of boots will spare most seeds.
	Shared time.Duration

	Matrix *matrix.Matrix // nil: the test has none
	Pace   Pace
}

// A Pace is the CPU time that some work has taken on this machine. The zero Pace was not measured.
type Pace struct {
	CPU  time.Duration
	Work uint64
}

// Spent is the time that something has taken.
type Spent struct{ CPU, Wall time.Duration }

// Options are what simctl adds to a hunt.
type Options struct {
	CPU   CPULimit
	Meter Meter       // that also reads other processes; nil: RealMeter
	Plans []SavedPlan // that have run; one that fails ends the hunt before its seeds, unless it keeps going

	Known Known // with what their plans have shown; the hunt counts in a copy

	Gaps       Gaps // in the seeds; not with a Shard or a crew
	Shard      Shard
	OnlyMatrix bool // a test with a fault matrix runs the seeds of that, in place of the default ones and their budget

	Prepared Spent // by the command before its seeds

	NoFaults bool // a test makes only its run without faults

	Counts func(property string) bool // reports whether its violation decides the verdict; nil: all do

	Notef func(format string, args ...any) // for a test; must be set

	// Check, if set, is called before the costly preparation of a test. Its error ends the hunt.
	Check func() error
}
