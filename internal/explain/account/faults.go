package account

import (
	"slices"
	"strings"

	"distsim/internal/describe/faultindex"
	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// missed reports whether it matters that a message does not arrive: its receiver goes on without it or is part of
// the violation, or no node gets it and its sender's timer fires. Any other loss only keeps an idle node idle.
func (x *index) missed(send *sim.Record) bool {
	arrives := func(r *sim.Record) bool { return r.Type == send.Type && r.Peer != r.Node && x.delivery(r) != nil }
	if twin := x.twin(send); x.delivery(send) != nil || twin != nil && x.delivery(twin) != nil {
		return false
	}
	if len(x.callsAfter(send.Peer, send.Seq)) > 0 {
		return true
	}
	if send.Peer.IsClient() {
		return false
	}
	over := len(x.steps) == 0 || send.Cause >= x.steps[len(x.steps)-1]
	involved := slices.Contains(x.finding.Nodes, send.Peer) && !x.isPaused(send.Peer, send.Seq)
	return involved && !over || x.lastTimer[send.Node] > send.Seq && !slices.ContainsFunc(x.effects[send.Cause], arrives)
}

// delayed reports whether the plan makes a message or a sync take longer than any does without a fault, and that much
// time passes before the violation.
func (x *index) delayed(r *sim.Record) bool {
	longest := sim.Time(x.values.Latency)
	if r.Kind == sim.KindSync {
		longest = sim.Time(x.values.Sync)
	}
	took := min(sim.Time(x.override(r, sim.ForLatency)), x.trace.At(x.end).At-r.At)
	return x.values.Steps != nil && took > longest
}

// repeats returns the earlier delivery of the same message, or nil.
func (x *index) repeats(delivery *sim.Record) *sim.Record {
	if twin := x.twin(x.trace.At(delivery.Cause)); twin != nil {
		if first := x.delivery(twin); first != nil && first.Seq < delivery.Seq {
			return first
		}
	}
	return nil
}

// ordersSteps reports whether a fault is a pause in a plan that fixes the order of events. Any other plan has no such
// pauses, so each of its faults counts, as in its outline.
func (x *index) ordersSteps(f *faultindex.Fault) bool {
	return f.Kind == "pause" && len(x.result.Plan.Overrides) > 0
}

// silences reports whether a fault is a pause that only keeps nodes idle.
func (x *index) silences(f *faultindex.Fault) bool {
	return x.ordersSteps(f) && !slices.ContainsFunc(f.Nodes, func(node sim.NodeID) bool { return x.holdsUp(f, node) })
}

// holdsUp reports whether a pause delays something that a node then does, other than a timer of its first step that is no timeout.
func (x *index) holdsUp(f *faultindex.Fault, node sim.NodeID) bool {
	later := x.callsAfter(node, f.Fault)
	active := len(later) < len(x.calls[node])
	end := x.trace.At(x.resumed(f))
	if end == nil || end.Seq > x.end { // the violation may rest on a state that the pause has kept
		return active && len(x.finding.Ops) == 0 && slices.Contains(x.finding.Nodes, node)
	}
	for seq := end.Seq; seq <= x.end && x.trace.At(seq).At == end.At; seq++ {
		r := x.trace.At(seq)
		if r.Node == node && (r.Kind == sim.KindDeliver || x.timesOut(r) || active && (r.Kind == sim.KindTimer || r.Kind == sim.KindSend)) {
			return true
		}
	}
	return false
}

// continues reports whether one pause begins before another of the same nodes has let them take a step.
func (x *index) continues(next, f *faultindex.Fault) bool {
	if !x.ordersSteps(f) || next.Kind != "pause" || next.Fault <= f.Fault || !slices.Equal(next.Nodes, f.Nodes) {
		return false
	}
	return !f.EndedBy(next.Fault)
}

// resumed is the record that ends a fault, or the chain of pauses that it begins; 0 if none does.
func (x *index) resumed(f *faultindex.Fault) uint64 {
	if f.Kind != "pause" {
		return f.Ended
	}
	for _, next := range x.faults {
		if f.Ended != 0 && x.continues(next, f) && (next.Ended == 0 || next.Ended > f.Ended) {
			f = next
		}
	}
	return f.Ended
}

// shown reports whether a fault is part of the account.
func (x *index) shown(f *faultindex.Fault) bool {
	return !x.silences(f) && !slices.ContainsFunc(x.faults, func(earlier *faultindex.Fault) bool { return x.continues(f, earlier) })
}

// tally has the noun of each fault.
type tally []string

// countFaults lists those of the plan, and then the single events that none of them accounts for.
func (x *index) countFaults() (t tally, records []uint64) {
	until := x.last
	if check := faultindex.LivenessCheck(x.trace); check != 0 { // later faults are those of the check
		until = min(until, check)
	}
	for _, f := range x.faults {
		if f.Fault <= until && x.shown(f) {
			t, records = append(t, strings.ReplaceAll(f.Kind, "_", " ")), append(records, f.Fault)
		}
	}
	if plan := x.result.Plan; plan.Calm && len(plan.Overrides) == 0 && plan.Reseed == nil { // nothing else goes wrong
		return t, records
	}
	for seq := x.first; seq <= x.last; seq++ {
		if noun := x.mishap(x.trace.At(seq)); noun != "" {
			t, records = append(t, noun), append(records, seq)
		}
	}
	return t, records
}

// mishap names what has gone wrong with a single message or sync; "" if nothing that matters has.
func (x *index) mishap(r *sim.Record) string {
	switch r.Kind {
	case sim.KindSend:
		return x.mishapOfMessage(r)
	case sim.KindSync:
		if x.override(r, sim.ForFailure)+x.override(r, sim.ForPhantom)+x.override(r, sim.ForMisdirect) > 0 {
			return "faulty sync"
		}
		if x.slowSync(r) {
			return "slow sync"
		}
	}
	return ""
}

// slowSync reports whether a sync is delayed, and not cut short by a crash within the usual time.
func (x *index) slowSync(sync *sim.Record) bool {
	if !x.delayed(sync) {
		return false
	}
	for seq := sync.Seq; seq <= x.end && x.trace.At(seq).At-sync.At <= sim.Time(x.values.Sync); seq++ {
		if r := x.trace.At(seq); r.Kind == sim.KindCrash && r.Node == sync.Node {
			return false
		}
	}
	return true
}

func (x *index) mishapOfMessage(send *sim.Record) string {
	delivery := x.delivery(send)
	switch {
	case delivery != nil && x.repeats(delivery) != nil && !x.faults.InForce(send.Seq, "duplicate", "straggler"):
		return "duplicated message"
	case delivery == nil && (send.Copy != 0 || !x.missed(send)):
	case send.Fate == sim.Lost && (x.override(send, sim.ForLoss) > 0 || !x.faults.InForce(send.Seq, "loss")):
		return "lost message"
	case x.override(send, sim.ForCorrupt) > 0:
		return "corrupted message"
	case x.delayed(send) || x.override(send, sim.ForReorder) > 0:
		return "late message"
	}
	return ""
}

// String counts the faults by kind: "1 crash, 2 lost messages".
func (t tally) String() string {
	counts := map[string]int{}
	var nouns []string
	for _, noun := range t {
		counts[noun]++
		nouns = appendNew(nouns, noun)
	}
	for i, noun := range nouns {
		plural := noun + "s"
		if strings.HasSuffix(noun, "sh") || strings.HasSuffix(noun, "s") {
			plural = noun + "es"
		}
		nouns[i] = english.Count(counts[noun], noun, plural)
	}
	return strings.Join(nouns, ", ")
}

// faultNotes says what the heading has counted, and what it has not.
func (x *index) faultNotes(t tally) (notes []string) {
	if len(t) > 1 {
		notes = append(notes, "Faults: "+t.String()+".")
	}
	idle := x.faults.Where(func(f *faultindex.Fault) bool { return f.Fault <= x.last && x.silences(f) }).Nodes()
	for seq := x.first; seq <= x.last; seq++ {
		if r := x.trace.At(seq); r.Kind == sim.KindSend && r.Fate == sim.Lost && !x.missed(r) {
			idle = append(idle, r.Peer)
		}
	}
	if len(idle) > 0 {
		slices.Sort(idle)
		notes = append(notes, "Not shown: pauses and losses that only keep a node idle ("+phrase.JoinNodes(slices.Compact(idle), " ")+").")
	}
	return notes
}

func appendNew[T comparable](list []T, x T) []T {
	if slices.Contains(list, x) {
		return list
	}
	return append(list, x)
}
