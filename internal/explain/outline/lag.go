package outline

import (
	"fmt"
	"slices"
	"strconv"

	"distsim/internal/describe/story"
	"distsim/internal/run/elections"
	"distsim/internal/text/phrase"
	"distsim/sim"
	"distsim/sim/history"
)

// lag notes that a new leader has given the impossible result before it had applied as much as an earlier leader, which has
// answered another operation of the verdict. It reads the field "applied" of their Views. Otherwise it is "".
func (b *builder) lag() string {
	ops := b.finding.Ops
	if len(ops) < 2 || ops[0].Returned != b.end().Record {
		return ""
	}
	now := b.reply(ops[0])
	for _, op := range ops[1:] {
		earlier := b.reply(op)
		if now == nil || earlier == nil || !b.succeeds(now, earlier) {
			continue
		}
		has, known := b.applied(now)
		if had, _ := b.applied(earlier); known && has < had {
			return b.names.In(fmt.Sprintf("%v has applied up to %d, where %v had applied %d", now.Node, has, earlier.Node, had))
		}
	}
	return ""
}

// reply is the record in which a server has sent the response to an operation; nil if there is none.
func (b *builder) reply(op history.Op) *sim.Record {
	returned := b.trace.At(op.Returned)
	if returned == nil {
		return nil
	}
	response := b.trace.At(returned.Cause)
	if response == nil || response.Kind != sim.KindDeliver || !response.Peer.IsServer() {
		return nil
	}
	return b.trace.At(response.Cause)
}

// succeeds reports whether the node of a record has followed that of an earlier one, and has been elected between the two.
func (b *builder) succeeds(now, earlier *sim.Record) bool {
	followed := func(x story.Belief) bool { return x.Node == now.Node && x.Leader == earlier.Node && x.Record < now.Seq }
	between := func(e elections.Election) bool {
		return e.Won.Node == now.Node && earlier.Seq < e.Won.Seq && e.Won.Seq < now.Seq
	}
	return now.Node != earlier.Node && slices.ContainsFunc(b.teller.Beliefs(), followed) &&
		slices.ContainsFunc(elections.Of(b.trace, b.teller), between)
}

// applied is that field of a node's View after the step of a record. It is not known if the View has none, or several.
func (b *builder) applied(at *sim.Record) (index int, known bool) {
	field := ""
	for _, r := range b.trace.Records()[:at.Seq] {
		for _, f := range r.Fields {
			if r.Node != at.Node || phrase.LastName(f.Name) != "applied" {
				continue
			}
			n, err := strconv.Atoi(f.Value())
			if err != nil || field != "" && field != f.Name {
				return 0, false
			}
			field, index = f.Name, n
		}
	}
	return index, field != ""
}
