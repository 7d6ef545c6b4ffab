package story

import (
	"slices"
	"strings"

	"distsim/internal/describe/activity"
	"distsim/internal/plan/faultkind"
	"distsim/sim"
	"distsim/sim/history"
)

// wholeRun are the events of guests, up to the end of the run.
func (t *Teller) wholeRun() []*activity.Event {
	if t.events == nil {
		t.events = activity.Of(t.trace, t.trace.Len)
	}
	return t.events
}

// interrupted says what the one node that a fault stops was doing; "" if nothing, or if it is no guest.
func (t *Teller) interrupted(f *fault) string {
	if !t.packets || len(f.Nodes) != 1 || !faultkind.Is(f.Kind, faultkind.Interrupts) {
		return ""
	}
	return activity.Doing(t.trace, t.wholeRun(), f.Nodes[0], t.trace.At(f.Fault))
}

// stoppedBy is the fault whose beginning has crashed a node at a record, or nil.
func (t *Teller) stoppedBy(crash *sim.Record) *fault {
	return t.faults.First(func(f *fault) bool {
		endsProcess := faultkind.Is(f.Kind, faultkind.Stops|faultkind.Signals)
		return endsProcess && f.BeganAt == crash.At && f.Hits(crash.Node)
	})
}

// firstWords is the line that a guest logs in the step of its restart, unless every boot logs it.
func (t *Teller) firstWords(boot *sim.Record) *activity.Event {
	for _, e := range t.wholeRun() {
		if e.Kind == sim.KindLog && e.Cause == boot.Seq && !e.Routine {
			return e
		}
	}
	return nil
}

// unasked reports whether a client that talks to servers has completed an operation without sending anything.
func (t *Teller) unasked(op history.Op) bool {
	talks := false
	for _, r := range t.trace.Records()[:op.Returned] {
		if r.Kind != sim.KindSend || r.Node != sim.Client(op.ID.Client) {
			continue
		}
		if r.Seq > op.Invoked && strings.Contains(t.trace.NameOf(&r.Core), ":") {
			return false
		}
		talks = true
	}
	end, next := t.trace.At(op.Returned), t.trace.At(op.Returned+1)
	if !talks || end == nil {
		return false
	}
	inOneStep := end.Cause == t.trace.At(op.Invoked).Cause
	sendsNext := next != nil && next.Cause == end.Cause && next.Kind == sim.KindSend
	return inOneStep && !sendsNext
}

// hasGroups reports whether guests normally have several leaders, as shards or independent servers do. That is so if
// several have led before the first fault, or if each has led from its start.
func (t *Teller) hasGroups(leaders []sim.NodeID, seq uint64) bool {
	fromStart := func(id sim.NodeID) bool {
		scenes := t.cast.scenes[id]
		i := slices.IndexFunc(scenes, func(s scene) bool { return s.role != "" })
		follows := func(s scene) bool { return s.seq < seq && s.role != "" && !s.leads() }
		return i >= 0 && scenes[i].leads() && !slices.ContainsFunc(scenes[i:], follows)
	}
	if len(leaders) > 2 || !slices.ContainsFunc(leaders, func(id sim.NodeID) bool { return !fromStart(id) }) {
		return true
	}
	first := t.faults.First((*fault).Disturbs)
	if first == nil || first.Fault > seq {
		return false
	}
	calm := first.Fault - 1
	before := slices.DeleteFunc(slices.Clone(t.servers), func(id sim.NodeID) bool { return !t.cast.at(id, calm).leads() })
	return len(before) > 1
}
