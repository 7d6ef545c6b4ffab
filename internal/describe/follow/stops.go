package follow

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
)

// killsOf are those of the processes that have outlasted their grace period, up to a record.
func killsOf(t *sim.Trace, end uint64) (kills []*Event) {
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		if r := &records[i]; r.Kind == sim.KindCrash && sigterm(t, r) != nil {
			note := fmt.Sprintf("%v after the signal; it loses what it has not written", between(sigterm(t, r), r))
			kills = append(kills, &Event{Event: activity.EventAt(r, "is killed at the end of its grace period"), note: note})
		}
	}
	return kills
}

// sigterm is the fault that has asked a process to end, if a later record kills it; otherwise nil.
func sigterm(t *sim.Trace, kill *sim.Record) *sim.Record {
	if !strings.HasPrefix(kill.Text, "is terminated") {
		return nil
	}
	for _, f := range slices.Backward(t.Struck) {
		signals := faultkind.Is(f.Kind, faultkind.Signals)
		if signals && f.Fault < kill.Seq && slices.Contains(f.Nodes, kill.Node) {
			if fault := t.At(f.Fault); fault.At < kill.At {
				return fault
			}
			break
		}
	}
	return nil
}

func stopVerb(stop *sim.Record) string {
	switch {
	case stop.Kind == sim.KindHalt:
		return "exits"
	case stop.Text != "":
		return "is killed"
	}
	return "crashes"
}

// stopAfter is the record that ends the process of another, if that comes before the violation.
func (f *follower) stopAfter(r *sim.Record) *sim.Record {
	for _, stop := range f.stops {
		if stop.Seq > r.Seq && stop.Node == r.Node {
			return stop
		}
	}
	return nil
}

// crashesAndExits lists those up to a record.
func crashesAndExits(t *sim.Trace, end uint64) (stops []*sim.Record) {
	records := t.Records()
	for i := range min(end, uint64(len(records))) {
		if r := &records[i]; r.Kind == sim.KindCrash || r.Kind == sim.KindHalt {
			stops = append(stops, r)
		}
	}
	return stops
}

// tellStop makes the end of a process evidence.
func (f *follower) tellStop(stop *sim.Record) {
	i, known := f.find(stop.Seq)
	if !known {
		f.insert(&Event{Event: &activity.Event{Record: stop, Content: stopVerb(stop)}}, 0)
	}
	f.events[i].Decisive, f.score[i] = true, forEvidence
}
