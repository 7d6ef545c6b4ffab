package story

import (
	"fmt"
	"slices"
	"time"

	"distsim/internal/lazyregexp"
	"distsim/sim"
	"distsim/sim/history"
)

// failover tells how the leader that acknowledged a write was replaced by the one that answered a later read.
// ops are those of a verdict: the read, and then the write.
func (t *Teller) failover(ops []history.Op) (moments []moment) {
	if len(ops) < 2 || ops[0].Outcome != history.OK || ops[1].Outcome != history.OK {
		return nil
	}
	read, write := ops[0], ops[1]
	_, deposed := t.cast.reign(t.answeredBy(write), read.Returned)
	promoted, ended := t.cast.reign(t.answeredBy(read), read.Returned)
	if deposed < write.Returned || ended != 0 || !t.isTakeover(promoted) || promoted < t.workBegins() { // or it leads another shard
		return nil
	}
	for _, seq := range []uint64{promoted, deposed} {
		m := t.event(seq, "")
		m.weight = takeover
		moments = append(moments, m)
	}
	return moments
}

// workBegins is the record of the first operation or fault. An election before it has replaced nobody.
func (t *Teller) workBegins() uint64 {
	seq := uint64(1)
	for r := t.trace.At(seq); r != nil && r.Kind != sim.KindInvoke && r.Kind != sim.KindFault; r = t.trace.At(seq) {
		seq++
	}
	return seq
}

// article is "a" for a leader of guests that have several at a time, as shards do, and otherwise "the".
func (t *Teller) article(leader sim.NodeID, seq uint64) string {
	role := t.cast.at(leader, seq).role
	leaders := slices.DeleteFunc(slices.Clone(t.servers), func(id sim.NodeID) bool { return t.cast.at(id, seq).role != role })
	if t.packets && len(leaders) > 1 && t.hasGroups(leaders, seq) {
		return "a"
	}
	return "the"
}

// fleeting reports whether a guest leads only while it boots, as a replica of Redis Cluster does.
func (t *Teller) fleeting(boot *sim.Record) bool {
	const booting = sim.Time(500 * time.Millisecond)
	now := t.cast.at(boot.Node, t.recordAfter(boot.Seq, booting))
	return t.packets && !now.leads()
}

var lacksItem = lazyregexp.New(`^lost write: the final read, .*, lacks ("(?:[^"\\]|\\.)*"), although .*?(?: \(([\d,]+ items are lost)\))?$`)

// withoutItems replaces the result of the final read of a set, which is long, with the item that it lacks.
func (t *Teller) withoutItems(read moment, v sim.Violation, op history.Op) moment {
	if m := lacksItem.FindStringSubmatch(v.Detail); m != nil {
		read.text = fmt.Sprintf("%v %s does not list %s", sim.Client(op.ID.Client), plain(op.Call()), plain(m[1]))
		read.note = join2(t.operation(op).note, m[2])
	}
	return read
}
