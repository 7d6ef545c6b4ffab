package outline

import (
	"fmt"
	"slices"
	"strings"

	"distsim/checker"
	"distsim/internal/describe/causalslice"
	"distsim/internal/describe/story"
	"distsim/internal/run/elections"
	"distsim/sim"
	"distsim/sim/history"
)

// addLeaders tells who begins to lead, and on whose replies. Of many leaders it tells the latest.
func (b *builder) addLeaders() {
	const most, mostOfALongRun, long = 6, 2, 1000
	turns := slices.DeleteFunc(elections.Of(b.trace, b.teller), func(e elections.Election) bool { return e.Won.Seq > b.last })
	shown := most
	if b.last > long && len(b.result.Operations) > fewOperations {
		shown = mostOfALongRun
	}
	for _, turn := range turns[max(len(turns)-shown, 0):] {
		r := turn.Won
		text, note := b.teller.Event(r.Seq, b.finding.Subject)
		rank := ofLeader
		if slices.ContainsFunc(b.summary.Steps, func(s story.Step) bool { return s.Record == r.Seq }) {
			rank = ofSummary
		}
		b.add(r.Seq, text+b.voters(turn.Since, r), note, rank)
	}
}

func (b *builder) hasLeader() bool {
	return slices.ContainsFunc(b.teller.Beliefs(), func(x story.Belief) bool { return x.Leads })
}

// voters names the senders of the messages like the one that has made a node the leader, since an earlier record.
func (b *builder) voters(since uint64, won *sim.Record) string {
	var nodes []string
	for _, r := range b.trace.Records()[since:won.Seq] {
		if r.Kind == sim.KindDeliver && r.Node == won.Node && r.Peer != r.Node && r.Type == won.Type && r.Text == won.Text {
			nodes = append(nodes, r.Peer.String())
		}
	}
	if len(nodes) == 0 {
		return ""
	}
	slices.Sort(nodes)
	return fmt.Sprintf(", on %s from %s", b.typeOf(won), strings.Join(slices.Compact(nodes), " "))
}

const fewOperations = 4

// addOperations tells all of a few, except those that only repeat the call of the culprit. Of many it tells those of the verdict, or else the last ones on its item.
func (b *builder) addOperations() {
	const few = fewOperations
	begun := slices.DeleteFunc(slices.Clone(b.result.Operations), func(op history.Op) bool { return op.Invoked > b.last })
	rank := ofState
	switch {
	case len(begun) <= few:
		begun = slices.DeleteFunc(begun, b.repeatsCulprit)
	case len(b.finding.Ops) > 0:
		begun, rank = b.finding.Ops[:min(len(b.finding.Ops), few)], ofSummary
	default:
		begun = slices.DeleteFunc(begun, func(op history.Op) bool { return !b.mentionsItem(b.trace.At(op.Invoked).Text) })
		begun = begun[max(len(begun)-few, 0):]
	}
	for _, op := range begun {
		b.addStep(b.teller.Operation(op, b.last), rank)
	}
}

// addLastGrant tells who got the lock last, and whether they released it, if the violation is that someone waits in vain.
func (b *builder) addLastGrant() {
	named := b.finding.Ops
	waitsInVain := b.finding.Verdict == checker.Stalled || len(named) > 0 && named[0].Outcome != history.OK
	if !waitsInVain || b.grant != nil { // an unread grant has its own rows
		return
	}
	for _, r := range slices.Backward(b.trace.Records()[:b.last]) {
		granted := strings.Contains(r.Text, ") -> granted")
		if r.Kind != sim.KindReturn || !granted && !strings.HasSuffix(r.Text, ") -> released") || len(b.items()) > 0 && !b.mentionsItem(r.Text) {
			continue
		}
		if i := slices.IndexFunc(b.result.Operations, func(op history.Op) bool { return op.Returned == r.Seq }); i >= 0 {
			b.addStep(b.teller.Operation(b.result.Operations[i], b.last), ofSummary)
		}
		if granted {
			return
		}
	}
}

// addDecision follows the message that violates an invariant back to the step that chose to send it, or to send the request
// that it answers. In a protocol with a leader, the rows of the leaders say more.
func (b *builder) addDecision() {
	last := b.trace.At(b.end().Record)
	if last.Kind != sim.KindDeliver || last.Peer == last.Node || len(b.finding.Ops) > 0 || b.finding.Verdict == checker.Stalled || b.hasLeader() {
		return
	}
	sender := func(delivery *sim.Record) *sim.Record { return b.trace.At(b.trace.At(delivery.Cause).Cause) }
	step := sender(last)
	if step != nil && step.Kind == sim.KindDeliver && step.Peer == last.Node {
		last, step = step, sender(step)
	}
	if step == nil || step.Kind == sim.KindBoot || slices.ContainsFunc(b.rows, func(r row) bool { return r.Record == last.Cause }) {
		return
	}
	invokes := func(r sim.Record) bool { return r.Kind == sim.KindInvoke && r.Cause == step.Seq }
	if !slices.ContainsFunc(b.trace.Records()[step.Seq:last.Seq], invokes) { // the operation has its own row
		b.add(step.Seq, fmt.Sprintf("%v sends %s to %v", step.Node, b.typeOf(last), last.Node), b.occasion(step, b.message), ofState)
	}
}

// sentBeforeCrash completes the note "via n1" of an operation whose response has outlived its sender; "" for any other row.
func (b *builder) sentBeforeCrash(s story.Step) string {
	r := b.trace.At(s.Record)
	response := b.trace.At(r.Cause)
	if r.Kind != sim.KindReturn || response == nil || response.Kind != sim.KindDeliver || s.Note != b.names.In("via "+response.Peer.String()) {
		return ""
	}
	crashes := func(x sim.Record) bool { return x.Kind == sim.KindCrash && x.Node == response.Peer }
	if !slices.ContainsFunc(b.trace.Records()[response.Cause:response.Seq], crashes) {
		return ""
	}
	return ", which replied before its crash"
}

// addSource tells, of a protocol without a leader, the last message between servers that has led to the impossible result.
func (b *builder) addSource() {
	if len(b.finding.Ops) == 0 || b.hasLeader() {
		return
	}
	culprit := b.finding.Ops[0]
	for r := b.trace.At(culprit.Returned); r != nil && r.Seq > culprit.Invoked; r = b.trace.At(r.Cause) {
		if r.Kind == sim.KindDeliver && r.Node.IsServer() && r.Peer.IsServer() && r.Peer != r.Node {
			b.addDelivery(r, ofState)
			return
		}
	}
}

// repeatsCulprit reports whether an operation has the call of the one with the impossible result, and no part in the verdict.
func (b *builder) repeatsCulprit(op history.Op) bool {
	named := b.finding.Ops
	return len(named) > 0 && op.Call() == named[0].Call() && !slices.ContainsFunc(named, func(x history.Op) bool { return x.ID == op.ID })
}

// items are the key, lock or ID that the violation is about, or else the words with digits in its text that name no node.
func (b *builder) items() (all []string) {
	if b.finding.Subject != "" {
		return []string{b.finding.Subject}
	}
	text := b.finding.Detail
	if len(b.finding.Ops) > 0 { // the headline has their key
		text = b.summary.Headline
	}
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(` ,;:()[]{}"=`, r) }) {
		_, notANode := sim.ParseNodeID(word)
		isName := strings.ContainsAny(word, "0123456789") && !strings.ContainsAny(word[:1], "0123456789+-")
		if isName && notANode != nil {
			all = append(all, strings.TrimSuffix(word, "."))
		}
	}
	return all
}

func (b *builder) mentionsItem(text string) bool {
	return slices.ContainsFunc(b.items(), func(item string) bool { return causalslice.Mentions(text, item) })
}

// addEarlierViolations tells those of invariants, which often are the mechanism. One on other nodes than the
// failure and its faults may be unrelated, and is left out.
func (b *builder) addEarlierViolations() {
	involved := slices.Concat(b.finding.Nodes, b.faults.Where(b.needs.names).Nodes())
	for _, op := range b.finding.Ops {
		if r := b.trace.At(op.Returned); r != nil && b.trace.At(r.Cause) != nil {
			involved = append(involved, b.trace.At(r.Cause).Peer)
		}
	}
	for _, f := range b.result.Findings {
		related := slices.ContainsFunc(f.Nodes, func(id sim.NodeID) bool { return slices.Contains(involved, id) })
		if related && f.Property != b.finding.Property && f.Verdict == checker.Violated && len(f.Ops) == 0 && 0 < f.Seq && f.Seq < b.end().Record {
			detail, _, _ := strings.Cut(f.Evidence.Claim(f.Detail), "\n")
			b.add(f.Seq, detail, "violates "+f.Property, ofLeader)
		}
	}
}
