// Package testrunner lets simctl run a simtest.Config as a go test does, without a testing.T. It also has
// the rules that such a test shares with a hunt of it.
package testrunner

import (
	"cmp"
	"slices"
	"time"

	"distsim/checker"
	"distsim/faults"
	"distsim/sim"
	"distsim/sim/run"
)

// New makes the runner of a simtest.Config, whose build must be safe for parallel runs. Package simtest sets it.
var New func(config any, build func(*sim.World)) (Runner, error)

// A Runner is one test. Its methods may be called in parallel.
type Runner interface {
	// Run runs a plan.
	Run(faults.Plan, run.Options) (*run.Result, error)

	// RunWithoutFaults runs a seed for which no fault is generated.
	RunWithoutFaults(faults.Plan, run.Options) (*run.Result, error)

	// Control makes the run that measures the time scale, once. It has no faults, checker or audit.
	// It calls watch, which may be nil, with how far it has got.
	Control(watch func(progress string)) Control

	// CPUTime is what this process and its guests have used.
	CPUTime() time.Duration

	// Defaults are the number of seeds and the CPU time, either of which ends the test.
	Defaults() (seeds uint64, cpu time.Duration)

	// Budget starts the default budget of CPU time. The function is called after each seed, by one
	// goroutine at a time. It updates the totals, and reports whether the budget is spent.
	Budget(workers int) func(*Totals) bool

	// Conclude fills in Vacuous and NotTested, and returns the labelled lines of the summary.
	Conclude(Sweep) []string

	// Report describes a run with its records as go test does without shrinking, but for the raw trace. It is the rerun of a plan
	// that expects something.
	Report(*run.Result, *faults.Expect) string
}

// Control is what the run without faults has shown.
type Control struct {
	Warnings []string
	Doubtful bool // something in it has gone wrong

	Work map[string]time.Duration // the estimated CPU time of each guest, by name
}

// A Sweep is what the seeds of a test have shown.
type Sweep struct {
	*Totals
	Coverage  run.Coverage
	Events    uint64
	Simulated time.Duration
	Violated  bool // some run has a violation, if only a known one
	Failed    bool // the test has failed for that
}

// Totals are what the summary of a test needs beside the coverage.
type Totals struct {
	Properties []string `json:"properties"` // that some run had, sorted
	Checked    []string `json:"checked"`    // those that some run has exercised and decided
	Work       uint64   `json:"work"`       // of the guests; see run.Facts.GuestWork

	Servers   []string `json:"servers,omitempty"`   // by name, sorted
	Restarted []string `json:"restarted,omitempty"` // those that have booted again in some run

	SpentNS   int64  `json:"spent_ns,omitempty"`   // of the default budget
	StoppedBy string `json:"stopped_by,omitempty"` // what has ended the test before its last seed

	WithoutFaults bool     `json:"fails_without_faults,omitempty"`
	Vacuous       string   `json:"vacuous,omitempty"` // why the runs prove nothing, which fails the test
	NotTested     []string `json:"not_tested,omitempty"`
}

// Of returns the totals of one run.
func Of(r *run.Result) *Totals {
	t := &Totals{Work: r.GuestWork}
	for i := range r.Properties {
		p := &r.Properties[i]
		t.Properties = append(t.Properties, p.Name)
		if !p.Vacuous && p.Verdict != checker.Unknown {
			t.Checked = append(t.Checked, p.Name)
		}
	}
	for _, id := range r.Servers {
		name := r.Trace.NodeNames[id]
		if name == "" || r.World == nil {
			continue
		}
		t.Servers = append(t.Servers, name)
		if r.World.Incarnation(id) > 1 {
			t.Restarted = append(t.Restarted, name)
		}
	}
	return t
}

// Add adds those of other runs.
func (t *Totals) Add(other *Totals) {
	t.Properties = union(t.Properties, other.Properties)
	t.Checked = union(t.Checked, other.Checked)
	t.Servers = union(t.Servers, other.Servers)
	t.Restarted = union(t.Restarted, other.Restarted)
	t.Work += other.Work
}

// union is sorted, and never nil.
func union(a, b []string) []string {
	all := append(append([]string{}, a...), b...)
	slices.Sort(all)
	return slices.Compact(all)
}

// repeatWork is what repeating seeds with guests may cost by default, unless the cheapest alone costs more.
const repeatWork = 2_000_000

// TooExpensive lists the seeds of those first runs that the determinism check leaves out.
func TooExpensive(first []*run.Result) (seeds []uint64) {
	first = slices.SortedFunc(slices.Values(first), func(a, b *run.Result) int {
		return cmp.Or(cmp.Compare(a.GuestWork, b.GuestWork), cmp.Compare(a.Plan.Seed, b.Plan.Seed))
	})
	var work uint64
	for i, r := range first {
		work += r.GuestWork
		if i > 0 && work > repeatWork {
			seeds = append(seeds, r.Plan.Seed)
		}
	}
	return seeds
}
