package outline

import (
	"slices"
	"strings"

	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/faultindex"
	"distsim/internal/describe/story"
	"distsim/internal/describe/wallclock"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// skew says by how much a fault makes a clock wrong; "" for any other.
func (b *builder) skew(f *faultindex.Fault) string {
	if !f.OnClock() || f.Kind == "clock_freeze" || len(f.Nodes) != 1 {
		return ""
	}
	if namesAmount := strings.ContainsAny(strings.ReplaceAll(f.Words, f.Nodes[0].String(), ""), "0123456789"); namesAmount {
		return ""
	}
	_, end := b.clocks.Effects(f.Fault)
	return b.clocks.Read(f.Nodes[0], end, f.BeganAt).Label()
}

// showClocks adds readings to the last step at which a clock fault of the outline makes any clock wrong. That is mostly the violation.
func (b *builder) showClocks(steps []story.Step) {
	skewed := b.faults.Where(b.needs.names).Where((*faultindex.Fault).OnClock).Nodes()
	for i, s := range slices.Backward(steps) {
		isWrong := func(node sim.NodeID) bool { return !b.clocks.Read(node, s.Record, sim.Time(s.AtNS)).Exact() }
		isOfFault := b.faults.At(s.Record) != nil || slices.ContainsFunc(b.faults, func(f *faultindex.Fault) bool { return f.Ended == s.Record })
		if slices.ContainsFunc(skewed, isWrong) && (s.Impossible || !isOfFault) {
			steps[i].Clocks = b.readings(s, skewed)
			return
		}
	}
}

// readings has the clocks of the timekeepers at a step, those of skewed or involved nodes that read otherwise, and the true time.
func (b *builder) readings(s story.Step, skewed []sim.NodeID) string {
	const most = 4
	var texts []string
	var shown []wallclock.Reading
	parties := b.timekeepers(skewed)
	for i, node := range slices.Concat(parties, skewed, b.finding.Nodes) {
		reading := b.clocks.Read(node, s.Record, sim.Time(s.AtNS))
		text := node.String() + " " + b.clocks.Describe(reading)
		isNews := i < len(parties) || !slices.Contains(shown, reading)
		if isNews && len(texts) < most && !slices.Contains(texts, text) {
			texts, shown = append(texts, text), append(shown, reading)
		}
	}
	return b.names.In(strings.Join(texts, ", ")) + "; true time " + b.clocks.True(sim.Time(s.AtNS))
}

// timekeepers are the nodes of the violation whose clocks may disagree. The servers that have answered its operations stand
// in for their clients, unless those hold locks or are the only ones with skew.
func (b *builder) timekeepers(skewed []sim.NodeID) (nodes []sim.NodeID) {
	for _, op := range b.finding.Ops {
		_, isLock := op.Input.(ops.Lock)
		if isLock || !slices.ContainsFunc(skewed, sim.NodeID.IsServer) {
			return b.finding.Nodes
		}
		if r := b.trace.At(op.Returned); r != nil && b.trace.At(r.Cause) != nil && b.trace.At(r.Cause).Peer.IsServer() {
			nodes = append(nodes, b.trace.At(r.Cause).Peer)
		}
	}
	if nodes != nil {
		return nodes
	}
	for _, id := range b.result.Servers { // an assertion has only the node of its step, but may name others
		if causalslice.Mentions(b.finding.Detail, id.String()) {
			nodes = append(nodes, id)
		}
	}
	nodes = append(nodes, b.finding.Nodes...)
	if step := b.trace.At(b.end().Record); step != nil && step.Kind == sim.KindDeliver && slices.Contains(skewed, step.Peer) {
		nodes = append(nodes, step.Peer) // its message may have a timestamp
	}
	return nodes
}
