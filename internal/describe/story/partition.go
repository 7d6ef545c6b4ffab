package story

import (
	"fmt"
	"slices"
	"strings"

	"distsim/internal/text/english"
	"distsim/internal/text/phrase"
	"distsim/sim"
)

// Cut is a link that is cut although its ends are not on different sides, as in a ring or a
// one-way partition.
type Cut struct {
	From   string `json:"from"`
	To     string `json:"to"`
	OneWay bool   `json:"one_way,omitempty"` // To still reaches From
}

// Partition is a stretch of a run in which the same links are cut. Sides, Neither and Cuts are
// as in a Map.
type Partition struct {
	From, To uint64 // records; To 0: until the run ends
	Sides    [][]string
	Neither  []string
	Cuts     []Cut
}

// Partitions lists the stretches in which links are cut, in order. Faults that overlap make
// several stretches.
func (t *Teller) Partitions() []Partition {
	var changes []uint64 // the records after which a link is cut or restored
	for _, w := range t.trace.Walls {
		if changes = append(changes, w.Began); w.Ended != 0 {
			changes = append(changes, w.Ended)
		}
	}
	slices.Sort(changes)
	changes = slices.Compact(changes)
	var out []Partition
	for i, after := range changes {
		p := t.links(func(w *sim.Wall) bool { return cutDuring(w, after+1) }).partition()
		if len(p.Sides) < 2 && len(p.Cuts) == 0 {
			continue
		}
		if p.From = after; !t.settledAt(after) {
			p.From++
		}
		if i+1 < len(changes) {
			p.To = changes[i+1]
		}
		if p.From <= t.trace.Len && (p.To == 0 || p.From < p.To || !t.changesLinks(p.To)) {
			out = append(out, p)
		}
	}
	return out
}

// changesLinks reports whether a record is the start or the end of a fault.
func (t *Teller) changesLinks(seq uint64) bool {
	r := t.trace.At(seq)
	return r != nil && (r.Kind == sim.KindFault || r.Kind == sim.KindHeal)
}

// settledAt reports whether the links at a record stay as they are until the next record. A
// flapping link changes without a record.
func (t *Teller) settledAt(seq uint64) bool {
	return !slices.ContainsFunc(t.trace.Walls, func(w sim.Wall) bool { return t.cutAt(&w, seq) != cutDuring(&w, seq+1) })
}

// cutDuring reports whether a wall stood when a record was made.
func cutDuring(w *sim.Wall, seq uint64) bool {
	return w.Began < seq && (w.Ended == 0 || seq <= w.Ended)
}

// cutAt is cutDuring, except that the start or end of a fault has taken effect at its own record.
func (t *Teller) cutAt(w *sim.Wall, seq uint64) bool {
	if w.Began != seq && w.Ended != seq || !t.changesLinks(seq) {
		return cutDuring(w, seq)
	}
	now := t.trace.At(seq).At
	return w.BeganAt <= now && (w.Ended != seq || w.EndedAt > now)
}

// linksAt is the network at a record.
func (t *Teller) linksAt(seq uint64) *links {
	return t.links(func(w *sim.Wall) bool { return t.cutAt(w, seq) })
}

// links says which links of a network are cut.
type links struct {
	nodes []sim.NodeID // servers, then clients
	cut   [][]bool     // by the indexes of sender and receiver; a nil row has no cut
}

// links is the network with some of the run's walls.
func (t *Teller) links(stands func(*sim.Wall) bool) *links {
	l := &links{nodes: slices.Concat(t.servers, t.clients)}
	l.cut = make([][]bool, len(l.nodes))
	for i := range t.trace.Walls {
		if w := &t.trace.Walls[i]; stands(w) {
			l.add(w)
		}
	}
	return l
}

func (l *links) add(w *sim.Wall) {
	if w.Groups == nil {
		l.cutAll(w.From, w.To)
	}
	for i, from := range w.Groups {
		for j, to := range w.Groups {
			if i != j && from != nil && to != nil {
				l.cutAll(from, to)
			}
		}
	}
}

// cutAll cuts the links from some nodes to others; nil means all.
func (l *links) cutAll(from, to []sim.NodeID) {
	indexes := func(ids []sim.NodeID) []int {
		return l.where(func(i int) bool { return ids == nil || slices.Contains(ids, l.nodes[i]) })
	}
	receivers := indexes(to)
	for _, a := range indexes(from) {
		if l.cut[a] == nil {
			l.cut[a] = make([]bool, len(l.nodes))
		}
		for _, b := range receivers {
			l.cut[a][b] = a != b
		}
	}
}

func (l *links) isCut(from, to int) bool { return l.cut[from] != nil && l.cut[from][to] }

// intact reports whether a node has all its links.
func (l *links) intact(node int) bool {
	for other := range l.nodes {
		if l.isCut(node, other) || l.isCut(other, node) {
			return false
		}
	}
	return true
}

func (l *links) where(keep func(node int) bool) (nodes []int) {
	for i := range l.nodes {
		if keep(i) {
			nodes = append(nodes, i)
		}
	}
	return nodes
}

func (l *links) ids(nodes []int) (ids []sim.NodeID) {
	for _, i := range nodes {
		ids = append(ids, l.nodes[i])
	}
	return ids
}

// sides are groups of nodes between which no message passes in either direction. Nodes that have
// all their links are in none, and neither are clients if they alone connect the servers.
func (l *links) sides() [][]int {
	sides := l.components(l.where(func(i int) bool { return !l.intact(i) }))
	if len(sides) < 2 {
		sides = l.components(l.where(func(i int) bool { return l.nodes[i].IsServer() && !l.intact(i) }))
	}
	if len(sides) < 2 {
		return [][]int{l.where(func(int) bool { return true })}
	}
	return sides
}

// components groups the nodes that are connected to each other in at least one direction.
func (l *links) components(left []int) (groups [][]int) {
	for len(left) > 0 {
		group := []int{left[0]}
		left = left[1:]
		for i := 0; i < len(group); i++ {
			left = slices.DeleteFunc(left, func(other int) bool {
				connected := !l.isCut(group[i], other) || !l.isCut(other, group[i])
				if connected {
					group = append(group, other)
				}
				return connected
			})
		}
		slices.Sort(group)
		groups = append(groups, group)
	}
	return groups
}

// partition describes every cut link: by the sides, or else as a Cut.
func (l *links) partition() (p Partition) {
	side := make([]int, len(l.nodes)) // from 1; 0: neither
	for i, members := range l.sides() {
		p.Sides = append(p.Sides, phrase.Nodes(l.ids(members)))
		for _, node := range members {
			side[node] = i + 1
		}
	}
	for a, from := range l.nodes {
		if side[a] == 0 {
			p.Neither = append(p.Neither, from.String())
		}
		for b, cut := range l.cut[a] {
			apart, oneWay := side[a] != side[b] && side[a] != 0 && side[b] != 0, !l.isCut(b, a)
			if cut && !apart && (oneWay || a < b) {
				p.Cuts = append(p.Cuts, Cut{from.String(), l.nodes[b].String(), oneWay})
			}
		}
	}
	return p
}

// maxCutsListed is how many single links a note names.
const maxCutsListed = 8

// shape says which links a fault cuts, where its own words leave that open.
func (t *Teller) shape(f *fault) string {
	p := t.links(func(w *sim.Wall) bool { return w.Began == f.Fault && t.cutAt(w, f.Fault) }).partition()
	switch {
	case f.Kind == "partition_one_way":
		return "one-way partition"
	case f.Kind == "majorities_ring" && len(p.Cuts) > 0 && len(p.Cuts) <= maxCutsListed:
		var cuts []string
		for _, c := range p.Cuts {
			cuts = append(cuts, c.From+"-"+c.To)
		}
		return "cuts " + strings.Join(cuts, " ")
	case f.Kind != "partition" && f.Kind != "bridge" || len(p.Sides) < 2 || len(slices.Concat(p.Sides...)) == 2:
		return ""
	}
	var sides []string
	for _, side := range p.Sides {
		sides = append(sides, strings.Join(side, " "))
	}
	return strings.Join(sides, " | ") + t.reachAll(f, len(sides))
}

// reachAll is a clause about the nodes that keep all their links when a partition begins, if any.
func (t *Teller) reachAll(f *fault, sides int) string {
	now := t.linksAt(f.Fault)
	ids := now.ids(now.where(func(i int) bool { return now.intact(i) && !f.Hits(now.nodes[i]) }))
	if len(ids) == 0 {
		return ""
	}
	who, which := phrase.Nodes(ids), "all"
	if servers := len(ids) - len(t.clients); len(t.clients) > 1 && servers >= 0 && ids[servers].IsClient() {
		who = append(who[:servers], "all clients")
	}
	if sides == 2 {
		which = "both"
	}
	return fmt.Sprintf("; %s %s %s sides", english.And(who), english.Agree(len(ids), "reaches", "reach"), which)
}
