// Package extent says which steps of a run make up the counterexample of a finding. A step is a delivery, a timer,
// a crash or a restart. The run must have kept its records.
package extent

import (
	"cmp"

	"distsim/checker"
	"distsim/internal/run"
	"distsim/sim"
)

// Steps returns the records of the steps from the start of the fault phase up to the violation. For a liveness
// violation they end with the fault phase at the latest. The record of a restart is its boot.
func Steps(r *run.Result, f *run.Finding) (steps []uint64) {
	first, last := Span(r, f)
	for seq := first; seq <= last; seq++ {
		if IsStep(&r.Trace.At(seq).Core) {
			steps = append(steps, seq)
		}
	}
	return steps
}

// IsStep reports whether a record begins a step. A node's first boot is none.
func IsStep(c *sim.Core) bool {
	return c.Kind == sim.KindDeliver || c.Kind == sim.KindTimer || c.Kind == sim.KindCrash || c.Kind == sim.KindBoot && c.Inc > 1
}

// Span returns the first and the last record among which Steps looks. A run that fails before its fault
// phase counts from its start.
func Span(r *run.Result, f *run.Finding) (first, last uint64) {
	records := r.Trace.Records()
	first, last = faultPhase(records)
	if end := cmp.Or(f.Seq, last); f.Verdict == checker.Stalled && end >= first {
		return first, min(last, end)
	}
	last = f.Seq
	for _, op := range f.Ops {
		last = max(last, op.Invoked, op.Returned)
	}
	if last == 0 || last > uint64(len(records)) {
		last = uint64(len(records))
	}
	if last < first {
		return 1, last
	}
	return first, last
}

// faultPhase returns its first and last record, or those of the run if it has none.
func faultPhase(records []sim.Record) (first, last uint64) {
	for i := range records {
		switch r := &records[i]; {
		case r.Kind != sim.KindPhase:
		case first == 0 && r.Text == "chaos":
			first = r.Seq
		case first != 0 && (r.Text == "core" || r.Text == "quiet" || r.Text == "audit"):
			return first, r.Seq - 1
		}
	}
	return max(first, 1), uint64(len(records))
}
