package challenge

import (
	"slices"
	"strings"

	"distsim/cmd/simctl/internal/moves"
	"distsim/faults"
	"distsim/internal/run"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// termAt is the highest term of any server at an instant.
func termAt(r *run.Result, at sim.Time) (term int64) {
	for _, record := range r.Trace.Records() {
		for _, f := range record.Fields {
			if record.At <= at && f.Name == "raft.term" {
				term = max(term, f.Int)
			}
		}
	}
	return term
}

// faultLeft objects to nodes that stay down, paused or partitioned until the simulator heals them.
func faultLeft(r *run.Result) string {
	for _, e := range r.Plan.Faults {
		if e.For == 0 && !slices.Contains([]faults.Kind{"clock_drift", "clock_step", "fire_timer"}, e.Fault.Kind()) {
			return "It counts only with all servers running and connected: restart, resume or heal."
		}
	}
	return ""
}

// changes lists the records of the fault phase in which a field of a view gets a value that fits.
func changes(r *run.Result, name string, fits func(sim.Field) bool) (found []sim.Record) {
	end := moves.FaultPhase(r).To
	for _, record := range r.Trace.Records() {
		if record.At <= end && slices.ContainsFunc(record.Fields, func(f sim.Field) bool { return f.Name == name && fits(f) }) {
			found = append(found, record)
		}
	}
	return found
}

// termBegins is when the first server reaches a term; 0: not in the fault phase.
func termBegins(r *run.Result, term int64) sim.Time {
	if found := changes(r, "raft.term", func(f sim.Field) bool { return f.Int >= term }); len(found) > 0 {
		return found[0].At
	}
	return 0
}

// showing lists the nodes that have a text in a field at some time of the fault phase.
func showing(r *run.Result, name, text string) (nodes []sim.NodeID) {
	for _, record := range changes(r, name, func(f sim.Field) bool { return strings.Contains(f.Text, text) }) {
		if !slices.Contains(nodes, record.Node) {
			nodes = append(nodes, record.Node)
		}
	}
	return nodes
}

// targets lists the nodes that faults of some kinds were injected into.
func targets(r *run.Result, kinds ...string) (nodes []sim.NodeID) {
	for _, s := range r.Trace.Struck {
		if slices.Contains(kinds, s.Kind) {
			nodes = append(nodes, s.Nodes...)
		}
	}
	return nodes
}

func has(r *run.Result, kinds ...faults.Kind) bool {
	return slices.ContainsFunc(r.Plan.Faults, func(e faults.Entry) bool { return slices.Contains(kinds, e.Fault.Kind()) })
}

// driftsBefore reports whether a drift beyond a bound begins before an instant.
func driftsBefore(r *run.Result, at sim.Time, boundPPM int64) bool {
	return slices.ContainsFunc(r.Plan.Faults, func(e faults.Entry) bool {
		drift, ok := e.Fault.(faults.ClockDrift)
		return ok && e.At < at && max(drift.PPM, -drift.PPM) > boundPPM
	})
}

func violates(property string) func(*run.Result) bool {
	return func(r *run.Result) bool { return violation(r, property) != nil }
}

func writeAcknowledged(r *run.Result) bool {
	return slices.ContainsFunc(r.Operations, func(o history.Op) bool {
		result, _ := o.Output.(ops.Result)
		return o.Outcome == history.OK && result.OK
	})
}

func bothClientsAsk(r *run.Result) bool {
	return len(r.Plan.Workload.Of(1)) > 0 && len(r.Plan.Workload.Of(2)) > 0
}

// whyNotBlocked explains a participant whose long doubt does not count.
func whyNotBlocked(r *run.Result) string {
	stopped := targets(r, "pause", "crash")
	for _, id := range showing(r, "transactions", "prepared") {
		if slices.Contains(stopped, id) {
			return "The time for which " + id.String() + " is paused or down does not count: it is not waiting for the coordinator then."
		}
	}
	return ""
}

// whyOneHolder explains clock faults that leave the lease safe.
func whyOneHolder(r *run.Result) string {
	switch {
	case has(r, "clock_step") && !has(r, "clock_drift"):
		return "A jump moves only the time of day. Leases use the monotonic clock, which never jumps: change a clock's rate."
	case has(r, "clock_drift") && !has(r, "partition", "isolate", "crash") && len(showing(r, "section", "l")) > 0:
		return "The holder renews its lease as long as it reaches the servers."
	}
	return ""
}

// overwritten finds a follower that takes the log of a leader without a committed entry. That leader may never commit
// in the entry's place, because a server that knows of the commit ends the run with a panic.
func overwritten(r *run.Result) *run.Finding {
	incomplete := violation(r, "raft.leader-completeness")
	if incomplete == nil {
		return nil
	}
	leader := r.Trace.At(incomplete.Seq).Node
	for _, record := range changes(r, "raft.log.lastTerm", func(sim.Field) bool { return true }) {
		if record.Seq > incomplete.Seq && record.Kind == sim.KindDeliver && record.Peer == leader && record.Node != leader {
			found := *incomplete
			found.At = record.At
			found.Detail += ", and overwrites it on " + record.Node.String()
			return &found
		}
	}
	return nil
}
