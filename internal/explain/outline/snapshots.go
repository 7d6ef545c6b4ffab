package outline

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/describe/values"
	"distsim/internal/lazyregexp"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

var snapshots = lazyregexp.New(`(?i)snap|checkpoint|compact`)

// addSnapshots tells the last snapshot of each server that the violation names. A stall of the user's nodes has its own rows.
func (b *builder) addSnapshots() {
	for _, node := range b.finding.Nodes {
		if node.IsServer() && b.stall == nil {
			b.addSnapshot(node)
		}
	}
}

// addSnapshot tells the last one that a server has taken or received, and whether it has since restarted with it.
func (b *builder) addSnapshot(node sim.NodeID) {
	var restart *sim.Record // the first since
	for seq := b.last; seq > 0; seq-- {
		r := b.trace.At(seq)
		if r.Node != node {
			continue
		}
		if r.Kind == sim.KindBoot {
			restart = r
			continue
		}
		about := b.snapshotChanges(r)
		if len(about) == 0 {
			continue
		}
		if r.Kind == sim.KindDeliver && r.Peer != node && snapshots.MatchString(b.typeOf(r)) {
			b.add(seq, fmt.Sprintf("%v gets %s from %v", node, b.typeOf(r), r.Peer), listed(about, values.Change.String), ofState)
		} else {
			b.addChange(r, about, background)
		}
		if restart != nil {
			b.addReload(restart, r)
		}
		return
	}
}

// addReload says that a server has restarted with the snapshot of an earlier step, if its fields show that.
func (b *builder) addReload(restart, taken *sim.Record) {
	if _, read := b.values.Steps[restart.Seq]; !read || len(b.snapshotChanges(restart)) > 0 {
		return
	}
	text, note := b.teller.Event(restart.Seq, b.finding.Subject)
	b.add(restart.Seq, text, note, ofState)
	if i := slices.IndexFunc(b.rows, func(r row) bool { return r.Record == restart.Seq }); i >= 0 {
		b.rows[i].Note = joined("with its snapshot of "+phrase.Seconds(taken.At), b.rows[i].Note)
	}
}

// snapshotChanges are those of a step in fields that are named after snapshots. It leaves out their encoded contents, and
// what a library notes about the snapshots of peers.
func (b *builder) snapshotChanges(r *sim.Record) []values.Change {
	all := slices.Clone(b.values.Steps[r.Seq].Changes)
	if slices.ContainsFunc(r.Fields, func(f sim.Field) bool { return snapshots.MatchString(f.Name) }) {
		all = b.changesOf(r)
	}
	all = slices.DeleteFunc(all, func(c values.Change) bool {
		return !snapshots.MatchString(c.Field) || isDeep(c) && strings.Contains(c.Field, "].")
	})
	isEncoded := func(c values.Change) bool { return strings.Contains(c.To, `\"`) || strings.Contains(c.To, " bytes #") }
	if plain := slices.DeleteFunc(slices.Clone(all), isEncoded); len(plain) > 0 {
		return plain
	}
	return all
}
