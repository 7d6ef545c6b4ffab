package txn

import (
	"fmt"
	"slices"

	"distsim/checker"
	"distsim/sim/history/ops"
)

// An append that no read has can only follow all that some read has. That order closes cycles, but nobody has seen it.
// What was seen is that the append is missing.

// isUnread reports whether a link leads to an append that no read has.
func (a *analysis) isUnread(l link) bool {
	w := &a.writes[l.newer]
	return (l.kind == ww || l.kind == rw) && l.newer != initial && a.keys[w.key].isList() && w.position == 0
}

// A miss is a read that lacks an append, although it began after that had committed.
type miss struct {
	append version
	reader node
	read   *ops.TxnRead
	lost   bool // the read has a later append, so it is not merely stale
}

// missOf finds the most telling such read for an append that no read has.
func (a *analysis) missOf(v version) (m miss, found bool) {
	w := &a.writes[v]
	for s := range a.steps {
		if s.read == nil || s.key != w.key || !a.precedes(w.txn, s.txn) {
			continue
		}
		m, found = miss{append: v, reader: s.txn, read: s.read}, true
		m.lost = slices.ContainsFunc(a.keys[w.key].order[:len(s.read.List)], func(other version) bool {
			return a.precedes(w.txn, a.writes[other].txn) && a.writes[other].txn != s.txn
		})
		if m.lost {
			break
		}
	}
	return m, found
}

// markMiss gives the first dependency of a cycle that rests on a missed append the facts about that. A read that may
// only be stale counts if the cycle is about real time, since other levels allow it.
// It returns their sentence and the reader that it names, or "".
func (a *analysis) markMiss(s scope, cycle []link, dependencies []checker.Dependency) (sentence string, reader node) {
	for i, l := range cycle {
		if !a.isUnread(l) {
			continue
		}
		if m, found := a.missOf(l.newer); found && (m.lost || s.ordering == realTimeOrder) {
			dependencies[i].Missing, dependencies[i].Lost = a.describeMiss(m), m.lost
			return dependencies[i].Missing, m.reader
		}
		if s != (scope{writeCycles, unordered}) {
			continue
		}
		read, unread := &a.writes[cycle[(i+1)%len(cycle)].older], &a.writes[l.newer] // the next link begins with an append that was read
		if reader := a.readerOfPart(read, unread); reader != none {
			dependencies[i].Missing = fmt.Sprintf("%v read the %s that %v appended to %s, but not the %s that it appended to %s, and no read has that",
				a.id(reader), short(read.value), a.id(read.txn), short(a.keys[read.key].name), short(unread.value), short(a.keys[unread.key].name))
			return dependencies[i].Missing, reader
		}
	}
	return "", none
}

func (a *analysis) describeMiss(m miss) string {
	w := &a.writes[m.append]
	return fmt.Sprintf("%v committed its append of %s to %s, but %v later read %s, and no read has it",
		a.id(w.txn), short(w.value), short(a.keys[w.key].name), a.id(m.reader), shortRead(*m.read))
}

// readerOfPart is a transaction that has read one append, and also the key of one that no read has; or none.
func (a *analysis) readerOfPart(read, unread *write) node {
	has, lacks := none, none
	for s := range a.steps {
		switch {
		case s.read == nil || s.txn == read.txn:
		case s.key == read.key && len(s.read.List) >= int(read.position):
			has = s.txn
		case s.key == unread.key:
			lacks = s.txn
		}
		if has == lacks && has != none {
			return has
		}
	}
	return none
}
