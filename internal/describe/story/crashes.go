package story

import (
	"cmp"
	"slices"

	"distsim/internal/describe/causalslice"
	"distsim/internal/guests/guesttrace"
	"distsim/sim"
	"distsim/sim/history"
)

// endedBy is the fault that has ended a process at a record, or nil.
func (t *Teller) endedBy(r *sim.Record) *fault {
	if r.Kind != sim.KindCrash && r.Kind != sim.KindHalt {
		return nil
	}
	return t.stoppedBy(r)
}

// ownCrash is the last fault before a violation that has ended a process of one of its nodes.
func (t *Teller) ownCrash(v sim.Violation) []moment {
	for r := t.trace.At(v.Seq); r != nil; r = t.trace.At(r.Seq - 1) {
		if f := t.endedBy(r); f != nil && slices.Contains(v.Nodes, r.Node) {
			return []moment{t.weighted(f, evidence)}
		}
	}
	return nil
}

// reaches reports whether a chain of messages leads from a boot to a process that runs on one of some nodes at a later record.
func (t *Teller) reaches(boot *sim.Record, nodes []sim.NodeID, end uint64) bool {
	reached := map[sim.NodeID]bool{boot.Node: true}
	for r := boot; r != nil && r.Seq <= end; r = t.trace.At(r.Seq + 1) {
		switch {
		case r.Kind == sim.KindBoot && slices.Contains(nodes, r.Node):
			reached[r.Node] = false
		case r.Kind == sim.KindDeliver && reached[r.Peer] && !guesttrace.Noise(t.trace, r):
			reached[r.Node] = true
		}
	}
	return slices.ContainsFunc(nodes, func(id sim.NodeID) bool { return reached[id] })
}

// absentEffects are the anomalies in which some work lacks an effect.
var absentEffects = []string{"missing effect", "partial effect", "lost effect", "missing commit", "missing compensation"}

// crashesOfHolders are up to two faults that have ended a process which had handled the missing work of a violation:
// those that came soonest after that.
//
//	1.0s  n2 receives from n1: mail c1.3
//	1.2s  n2 crashes
func (t *Teller) crashesOfHolders(v sim.Violation, ops []history.Op) (moments []moment) {
	s, _ := serviceOf(v)
	if len(ops) == 0 || !s.work || !slices.Contains(absentEffects, s.anomaly) {
		return nil
	}
	handles, last := t.recordsOfWork(s.clue), map[sim.NodeID]*sim.Record{}
	var crashes []*fault
	delay := map[*fault]sim.Time{}
	for r := t.trace.At(1); r != nil && r.Seq < ops[0].Returned; r = t.trace.At(r.Seq + 1) {
		switch f := t.endedBy(r); {
		case r.Kind == sim.KindBoot:
			delete(last, r.Node)
		case handles[r.Seq] && r.Node.IsServer():
			last[r.Node] = r
		case f != nil && last[r.Node] != nil && !slices.Contains(crashes, f):
			crashes, delay[f] = append(crashes, f), r.At-last[r.Node].At
		}
	}
	slices.SortStableFunc(crashes, func(a, b *fault) int { return cmp.Compare(delay[a], delay[b]) })
	for i, f := range crashes[:min(len(crashes), 2)] {
		moments = append(moments, t.weighted(f, []int{decisive, evidence}[i]))
	}
	return moments
}

// recordsOfWork are the log lines with an ID, and both ends of the requests that have it or get it in their replies.
func (t *Teller) recordsOfWork(id string) map[uint64]bool {
	records := map[uint64]bool{}
	for _, e := range t.wholeRun() {
		switch m := e.Message; {
		case e.IsMessage() && causalslice.Mentions(m.Text+" "+m.Answer, id):
			records[m.Sent.Seq], records[e.Seq] = true, true
		case e.Kind == sim.KindLog && causalslice.Mentions(e.Content, id):
			records[e.Seq] = true
		}
	}
	return records
}
