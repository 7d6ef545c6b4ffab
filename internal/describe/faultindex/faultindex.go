// Package faultindex lists the faults of a trace: when each began, took effect and ended, and which nodes it hit.
// Summaries, outlines, accounts, explanations and chains of waits all read their faults here, so they agree on these facts.
//
// Which faults bear on a violation is not a fact of the trace. Package story guesses it, and package outline tests it by reruns.
//
//   - faultindex.go: the list, and the searches in it
//   - fault.go: what is known about one fault
package faultindex

import (
	"slices"

	"distsim/sim"
)

// An Index has a fault for each element of sim.Trace.Struck, in the same order, which is that of their beginnings.
type Index []*Fault

// Of reads the faults of a trace. If the trace has not kept its records, they have no times and no ends.
func Of(t *sim.Trace) Index {
	if len(t.Struck) == 0 {
		return nil
	}
	x, byRecord := make(Index, len(t.Struck)), map[uint64]*Fault{}
	for i, s := range t.Struck {
		f := &Fault{Struck: s}
		f.BeganAt, f.EffectAt = timeOf(t, f.Fault), timeOf(t, f.Effect())
		x[i], byRecord[f.Fault] = f, f
	}
	records := t.Records()
	for i := range records {
		if r := &records[i]; r.Kind == sim.KindHeal && byRecord[r.Cause] != nil {
			f := byRecord[r.Cause]
			f.Ended, f.EndedAt = r.Seq, r.At
		}
	}
	return x
}

func timeOf(t *sim.Trace, record uint64) sim.Time {
	if r := t.At(record); r != nil {
		return r.At
	}
	return 0
}

// First returns the earliest fault that matches, or nil.
func (x Index) First(matches func(*Fault) bool) *Fault {
	if i := slices.IndexFunc(x, matches); i >= 0 {
		return x[i]
	}
	return nil
}

// Last returns the latest fault that matches, or nil.
func (x Index) Last(matches func(*Fault) bool) *Fault {
	for _, f := range slices.Backward(x) {
		if matches(f) {
			return f
		}
	}
	return nil
}

// Where returns the faults that match, in a new slice.
func (x Index) Where(matches func(*Fault) bool) Index {
	return slices.DeleteFunc(slices.Clone(x), func(f *Fault) bool { return !matches(f) })
}

// At returns the fault that begins at a record, or nil.
func (x Index) At(record uint64) *Fault {
	return x.First(func(f *Fault) bool { return f.Fault == record })
}

// InForce reports whether a fault of one of the kinds is in force right after a record.
func (x Index) InForce(record uint64, kinds ...string) bool {
	return slices.ContainsFunc(x, func(f *Fault) bool { return f.InForce(record) && slices.Contains(kinds, f.Kind) })
}

// Nodes lists the targets of all faults. A node occurs once for each fault on it.
func (x Index) Nodes() (nodes []sim.NodeID) {
	for _, f := range x {
		nodes = append(nodes, f.Nodes...)
	}
	return nodes
}

// LivenessCheck returns the record with which the liveness check begins, or 0 if the run has none. The check injects
// all later faults itself, so no plan lists them.
func LivenessCheck(t *sim.Trace) uint64 {
	begins := func(r sim.Record) bool { return r.Kind == sim.KindPhase && r.Text == "core" }
	return uint64(slices.IndexFunc(t.Records(), begins) + 1)
}
