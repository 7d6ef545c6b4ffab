package shrink

import (
	"errors"
	"fmt"

	"distsim/faults"
	"distsim/internal/text/english"
)

// Found is a small failure.
type Found struct {
	Plan   faults.Plan
	Seen   Seen
	Before Size // of the failure that the search began with
	Runs   int
	Work   uint64 // the records of those runs; only Search counts them

	// Least reports whether nothing single can go; false when the budget ran out first, or the search was
	// stopped.
	Least bool

	// CutShort reports that the search did not end by itself: it was stopped, or the budget ended single
	// removals, or many faults are left and it ended the passes that remove many at once. Stopped says that SearchOptions.Stop ended it.
	CutShort, Stopped bool

	// Another says that Plan violates the property by another anomaly than the first failure, which may be another bug.
	// With guests, go test and simctl set it if Plan stalls with another cause or wait.
	Another bool

	Budget uint64 // that the search had

	// Steps counts the deliveries, timers, crashes and restarts up to the failure, and StepsBefore those of the one that the
	// search began with. Only reduce.Minimize counts them, for handlers.
	Steps, StepsBefore int

	// Unpinned is the same failure with few faults, if Plan pins its schedule; see faults.Expect.
	Unpinned *Found
}

// Size is how much there is to a failure.
type Size struct {
	Faults     int    `json:"faults"`     // and overrides
	Operations int    `json:"operations"` // begun before the failure
	Records    uint64 `json:"records"`    // up to there
}

// String is the size in a line: 1 fault, 3 operations, 176 records.
func (s Size) String() string {
	return fmt.Sprintf("%s, %s, %s", english.Plural(s.Faults, "fault"), english.Plural(s.Operations, "operation"), english.Plural(int(s.Records), "record"))
}

// Size is that of the failure.
func (f *Found) Size() Size {
	return Size{Faults: len(f.Plan.Faults) + len(f.Plan.Overrides), Operations: f.operations() + f.Seen.Kept, Records: f.Seen.Records}
}

// Small is what a person can take in at a glance: 6 faults and overrides, 8 operations, 500 records.
// Of a costly run it is 3 faults and 8 operations.
func (f *Found) Small() bool {
	s := f.Size()
	if f.Seen.Costly {
		return s.Faults <= 3 && f.operations() <= 8
	}
	return s.Faults <= 6 && f.operations() <= 8 && s.Records < 500
}

// operations counts those before the failure that a search can remove.
func (f *Found) operations() (n int) {
	if f.Plan.Workload != nil {
		return len(f.Plan.Workload.Calls)
	}
	for _, q := range f.Seen.Asked {
		n += q.Ops
	}
	return n
}

// weight is what a search lowers. A fault is worth 60 records, an operation or a stalled line 20.
func (f *Found) weight() int {
	records := int(min(f.Seen.Records, 1<<30))
	if f.Seen.Costly {
		records /= costlyRecords
	}
	n := 60*(len(f.Plan.Faults)+len(f.Plan.Overrides)) + 20*f.operations() + records
	for _, e := range f.Plan.Faults {
		if stall, ok := e.Fault.(faults.Stall); ok {
			n += 20 * len(stall.Lines)
		}
	}
	if !f.Plan.Calm {
		n += 60
	}
	return n
}

// weight is that of a failure in this search.
func (s *searcher) weight(f *Found) int {
	const fault, operation = 1 << 14, 1 << 7
	if !s.o.FaultsFirst {
		return f.weight()
	}
	n := fault*f.Size().Faults + operation*f.operations() + f.weight()
	if !f.Plan.Calm { // it has faults that the plan does not list
		n += 2 * fault
	}
	return n
}

// small reports whether this search need not leap.
func (s *searcher) small(f *Found) bool {
	if s.o.FaultsFirst {
		return f.Plan.Calm && f.Size().Faults <= 3 && f.operations() <= 8
	}
	return f.Small()
}

// Two ways for a plan not to be shrunk.
var (
	ErrDrawn = errors.New("this plan's faults are generated from its seed; record the run first, so that they are listed")
	ErrHolds = errors.New("the plan does not fail")
)
