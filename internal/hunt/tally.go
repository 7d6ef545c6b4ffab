package hunt

import (
	"slices"

	"distsim/checker"
	"distsim/internal/check/outage"
	"distsim/internal/check/witness"
	"distsim/internal/doubt"
	"distsim/internal/run"
	"distsim/sim"
)

// A Tally is the sum of some runs. Every front end counts its seeds in one. simctl also stores it, in the journal of a hunt
// and in the reports of shards and workers, and adds those up. So a new count needs a JSON key, a value in TallyOf and a
// line in Add; without the key, it would be wrong after --resume.
type Tally struct {
	Ran       uint64       `json:"ran"`
	Events    uint64       `json:"events"`
	VirtualNS int64        `json:"virtual_ns"`
	Coverage  run.Coverage `json:"coverage"` // what all runs together have exercised

	Test *Totals `json:"test,omitempty"` // nil unless the runs are those of a go test or a Compose project
}

// TallyOf counts one run. It leaves Test to the caller, which knows whether the run belongs to a test.
func TallyOf(r *run.Result) Tally {
	t := Tally{Ran: 1, Events: r.Events, VirtualNS: int64(r.End)}
	if r.Coverage != nil {
		t.Coverage = *r.Coverage
	}
	return t
}

// Add adds the tally of other runs.
func (t *Tally) Add(other *Tally) {
	t.Ran += other.Ran
	t.Events += other.Events
	t.VirtualNS += other.VirtualNS
	t.Coverage.Add(&other.Coverage)
	if other.Test == nil {
		return
	}
	if t.Test == nil {
		t.Test = &Totals{}
	}
	t.Test.add(other.Test)
}

// Witnessed lists the properties that some run of a test has exercised, except those whose checker could not have failed.
func (t *Tally) Witnessed() []string {
	if t.Test == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(t.Test.Checked), func(name string) bool {
		return t.Coverage.Witnesses.Is(name, witness.Missing) || name == outage.Property && t.missesOutages()
	})
}

// missesOutages reports whether an outage beyond the bound could have gone unnoticed, even if the test accepts that.
func (t *Tally) missesOutages() bool {
	all := t.Coverage.AllDoubts(run.Proves)
	return t.Coverage.Operations == 0 || slices.ContainsFunc([]doubt.Name{doubt.NoFaults, doubt.UnfinishedOutage, doubt.UnjudgedOutage}, all.Has)
}

// Totals are the part of a tally that only a test has.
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

	// Stopped counts the runs in which the liveness check stopped each server. Only a go test has that check, and its
	// tally is never stored.
	Stopped map[sim.NodeID]int `json:"-"`

	Facts *TestFacts `json:"-"` // nil if the test is not at hand, as for a stored hunt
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
	if r.Liveness != nil {
		for _, id := range r.Liveness.Stopped {
			t.countStopped(id, 1)
		}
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

func (t *Totals) add(other *Totals) {
	t.Properties = union(t.Properties, other.Properties)
	t.Checked = union(t.Checked, other.Checked)
	t.Servers = union(t.Servers, other.Servers)
	t.Restarted = union(t.Restarted, other.Restarted)
	t.Work += other.Work
	t.Counted += other.Counted
	t.EndedEarly += other.EndedEarly
	for id, runs := range other.Stopped {
		t.countStopped(id, runs)
	}
}

func (t *Totals) countStopped(server sim.NodeID, runs int) {
	if t.Stopped == nil {
		t.Stopped = map[sim.NodeID]int{}
	}
	t.Stopped[server] += runs
}

// union is sorted, and never nil.
func union(a, b []string) []string {
	all := append(append([]string{}, a...), b...)
	slices.Sort(all)
	return slices.Compact(all)
}
