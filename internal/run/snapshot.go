package run

import (
	"slices"
	"time"

	"distsim/checker"
	"distsim/internal/describe/nodenames"
	"distsim/internal/describe/waits"
	"distsim/internal/guests"
	"distsim/sim"
)

// The chain of waits of a liveness violation needs to know what the processes of guests wait for. Only a run that may
// be shown asks them.

func (t *attempt) takesSnapshots() bool {
	return (t.opt.Records || t.settings.KeepsRecords) && !t.opt.Brief && t.world.Internals().Evidence().Stacks
}

// snapshot notes what all guests wait for as their time is up, before the run goes on.
func (t *attempt) snapshot() {
	if !t.takesSnapshots() || t.overtime.takenBack || t.overtime.unrecovered {
		return
	}
	trace := t.world.Trace()
	if last := waits.FinalSnapshot(trace); last == nil || last.At != time.Duration(t.world.Now()) {
		trace.Snapshots = append(trace.Snapshots, snapshotOf(t.world, true))
	}
}

// snapshotIfStalled is snapshot for a violation after which the run has not gone on.
func (t *attempt) snapshotIfStalled() {
	reported := slices.ContainsFunc(t.world.Violations(), waits.Explains)
	found := slices.ContainsFunc(t.result.Findings, func(f Finding) bool { return f.Verdict == checker.Stalled })
	if reported || found {
		t.snapshot()
	}
}

// snapshotOf leaves out native programs unless it is final: their stacks are expensive, and say little about an interpreter.
func snapshotOf(w *sim.World, final bool) guests.Snapshot {
	s := guests.Snapshot{Record: w.Trace().Len, At: time.Duration(w.Now()), Final: final}
	for _, m := range w.Internals().Guests() {
		if node, ok := w.Node(sim.NodeID(m.ID)).(guests.Inspected); ok && (final || !m.Native()) {
			if state, running := node.Inspect(); running {
				s.Nodes = append(s.Nodes, state)
			}
		}
	}
	return s
}

// mostBaselines is how many faults of a run get a snapshot.
const mostBaselines = 16

// baselines is an invariant that always holds. It takes a snapshot as a fault begins, before the guests react to it.
type baselines struct{ faults, taken int }

// watchFaults lets a report compare the goroutines of a stuck guest with those that it had before.
func (t *attempt) watchFaults() {
	if t.takesSnapshots() {
		t.world.AddInvariant(new(baselines))
	}
}

// Name is empty: it is in no list of properties.
func (*baselines) Name() string { return "" }

func (b *baselines) Check(w *sim.World, _ sim.NodeID) *sim.Violation {
	if trace := w.Trace(); len(trace.Struck) > b.faults && b.taken < mostBaselines {
		b.faults = len(trace.Struck)
		b.taken++
		trace.Snapshots = append(trace.Snapshots, snapshotOf(w, false))
	}
	return nil
}

// addStacksOfWaits gives each liveness violation the stacks of its chain of waits.
func addStacksOfWaits(trace *sim.Trace, findings []Finding) {
	for i := range findings {
		if f := &findings[i]; waits.FinalSnapshot(trace) != nil && waits.Explains(f.violation()) {
			f.Evidence.Stack = f.Stack
			f.Stack = waits.Stacks(trace, f.violation(), nodenames.Of(trace).In)
		}
	}
}

// violation is marked as stalled also if a checker has found it.
func (f *Finding) violation() sim.Violation {
	v := f.Violation
	v.Stalled = f.Verdict == checker.Stalled
	return v
}
