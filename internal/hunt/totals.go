package hunt

import (
	"slices"

	"distsim/checker"
	"distsim/internal/run"
)

// Totals are what the summary of a test needs beside the coverage.
type Totals struct {
	Properties []string `json:"properties"` // that some run had, sorted
	Checked    []string `json:"checked"`    // those that some run has exercised and decided
	Work       uint64   `json:"work"`       // of the guests; see run.Facts.GuestWork

	Counted uint64 `json:"counted_work,omitempty"` // see CountedWork

	EndedEarly uint64 `json:"ended_early,omitempty"` // runs that a failure has ended before their checks

	Servers   []string `json:"servers,omitempty"`   // by name, sorted
	Restarted []string `json:"restarted,omitempty"` // those that have booted again in some run

	SpentNS   int64  `json:"spent_ns,omitempty"`   // of the budget of CPU time
	StoppedBy string `json:"stopped_by,omitempty"` // what has ended the test before its last seed

	Unrepeated bool `json:"unrepeated,omitempty"` // the limit has left no time to check that a seed repeats

	NoFaults      bool     `json:"no_faults,omitempty"` // the user has asked for only that run
	WithoutFaults bool     `json:"fails_without_faults,omitempty"`
	Vacuous       string   `json:"vacuous,omitempty"` // why the runs prove nothing, which fails the test
	NotTested     []string `json:"not_tested,omitempty"`

	Plans []SavedPlan `json:"saved_plans,omitempty"` // that ran before the seeds

	Summary []string `json:"-"` // its labelled lines; nil if the test is not at hand, as for a stored hunt
}

// TotalsOf returns those of one run.
func TotalsOf(r *run.Result) *Totals {
	t := &Totals{Work: r.GuestWork, Counted: CountedWork(r)}
	for i := range r.Properties {
		p := &r.Properties[i]
		t.Properties = append(t.Properties, p.Name)
		if !p.Vacuous && p.Verdict != checker.Unknown {
			t.Checked = append(t.Checked, p.Name)
		}
	}
	if r.EndedEarly {
		t.EndedEarly = 1
	}
	for _, id := range r.Servers {
		name := r.Trace.NodeNames[id]
		if name == "" || r.World == nil {
			continue
		}
		if m := r.World.Internals().Guest(uint32(id)); m != nil && m.Completed { // a job, which stays down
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
	t.Counted += other.Counted
	t.EndedEarly += other.EndedEarly
}

// union is sorted, and never nil.
func union(a, b []string) []string {
	all := append(append([]string{}, a...), b...)
	slices.Sort(all)
	return slices.Compact(all)
}
