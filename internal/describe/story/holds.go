package story

import (
	"fmt"
	"slices"

	"distsim/internal/text/english"
	"distsim/sim"
)

// Holds is the story of a run that keeps its promises, of which there are so many: what the
// faults did to whom led, who took over, and what the old leader could still do.
func (t *Teller) Holds(promises int) *Story {
	moments := []moment{t.outcome(promises)}
	for _, f := range t.faults {
		if len(moments) < mostSteps-2 {
			moments = append(moments, t.survived(f)...)
		}
	}
	for _, f := range t.faults { // none hit a leader: the first ones, then
		if len(moments) < 3 {
			moments = append(moments, t.weighted(f, context))
		}
	}
	if len(t.faults) == 0 {
		moments = append(moments, moment{seq: 1, text: "no fault is injected", weight: context})
	}
	return t.story("", "no property is violated", "", moments)
}

// outcome is how the run ended.
func (t *Teller) outcome(promises int) moment {
	answered := 0
	for _, r := range t.trace.Records() {
		if r.Kind == sim.KindReturn {
			answered++
		}
	}
	m := moment{seq: t.trace.Len, weight: final, note: english.Plural(answered, "operation") + " and " + english.Plural(len(t.faults), "fault")}
	m.text = fmt.Sprintf("all %d properties hold", promises)
	if promises == 1 {
		m.text = "the property holds"
	}
	return m
}

// survived is a fault that hit a leader, and how another one took over; nil if it did not.
func (t *Teller) survived(f *fault) []moment {
	i := slices.IndexFunc(t.servers, func(id sim.NodeID) bool {
		b := t.cast.at(id, f.Fault-1)
		return b.leads() && !b.down && t.hit(id, f)
	})
	if i < 0 {
		return nil
	}
	old := t.servers[i]
	next, seq := t.cast.successor(old, f.Fault)
	if next == 0 || f.EndedBy(seq-1) {
		return nil
	}
	struck, takes := t.struck(f, ""), t.event(seq, "")
	struck.weight, takes.weight = named, evidence
	if !t.cast.at(old, seq).down {
		whom := "no requests"
		if n := t.answers(old, f.Fault, seq); n > 0 {
			whom = english.Plural(n, "request")
		}
		takes.note = fmt.Sprintf("%v has served %s since the fault", old, whom)
	}
	return []moment{struck, takes}
}

// hit reports whether a fault was aimed at a server, or put a wall between it and another.
func (t *Teller) hit(id sim.NodeID, f *fault) bool {
	return f.Hits(id) || t.cutsOff(id, f)
}

// cutsOff reports whether a fault cut a link from a node to a server.
func (t *Teller) cutsOff(id sim.NodeID, f *fault) bool {
	return slices.ContainsFunc(t.servers, func(other sim.NodeID) bool { return t.separates(f, id, other) })
}

// successor is who first took over from a leader after a record, and when.
func (c *cast) successor(old sim.NodeID, seq uint64) (next sim.NodeID, at uint64) {
	for id, scenes := range c.scenes { // the least record wins, whatever the order
		for _, s := range scenes {
			if id != old && s.seq > seq && s.leads() && (at == 0 || s.seq < at) && !c.at(id, s.seq-1).leads() {
				next, at = id, s.seq
			}
		}
	}
	return next, at
}

// answers counts the operations that a machine's answers ended between two records.
func (t *Teller) answers(by sim.NodeID, from, to uint64) int {
	n := 0
	for seq := from; seq <= to; seq++ {
		if r := t.trace.At(seq); r.Kind == sim.KindReturn {
			if d := t.trace.At(r.Cause); d != nil && d.Kind == sim.KindDeliver && d.Peer == by {
				n++
			}
		}
	}
	return n
}
