package txn

import (
	"fmt"
	"slices"

	"distsim/sim/history/ops"
)

// compareList compares a read with the longest earlier one of its list. One must be a prefix of the other.
func (a *analysis) compareList(s step) {
	k, list := &a.keys[s.key], s.read.List
	n := min(len(list), len(k.longest))
	if !slices.Equal(list[:n], k.longest[:n]) {
		k.tangled = true
		a.writersOf(s.txn, s.key, list) // for the anomalies of its elements
		a.found(incompatibleOrder, func() string {
			i := 0
			for list[i] == k.longest[i] {
				i++
			}
			return fmt.Sprintf("%v read %s as element %d of %s, but %v read %s there",
				a.id(s.txn), short(list[i]), i+1, short(k.name), a.id(k.reader), short(k.longest[i]))
		}, s.txn, k.reader)
	} else if len(list) > n {
		k.longest, k.reader = list, s.txn
	}
}

// writersOf finds the append behind each element of a list that t read, and reports the elements that
// cannot be there. It returns false if there are any.
func (a *analysis) writersOf(t node, id keyID, list []string) ([]version, bool) {
	order, clean := make([]version, 0, len(list)), true
	fault := func(name, why string, others ...node) {
		clean = false
		a.found(name, func() string {
			return fmt.Sprintf("%v read %s, %s", a.id(t), shortRead(ops.TxnRead{Key: a.keys[id].name, List: list}), why)
		}, append([]node{t}, others...)...)
	}
	for i, element := range list {
		v := a.writeOf(id, element)
		switch w := &a.writes[v]; {
		case v == initial:
			fault(garbageRead, fmt.Sprintf("but no transaction appended %s", short(element)))
			continue
		case w.position != 0:
			fault(duplicateElements, fmt.Sprintf("which has %s twice although %v appended it once", short(element), a.id(w.txn)), w.txn)
		case a.failed(w.txn):
			fault(abortedRead, fmt.Sprintf("but %v, which appended %s, aborted", a.id(w.txn), short(element)), w.txn)
		case w.previous != initial && a.writes[w.previous].position == 0:
			fault(incompatibleOrder, fmt.Sprintf("but %v appended %s before %s", a.id(w.txn), short(a.writes[w.previous].value), short(element)), w.txn)
		}
		a.writes[v].position, order = int32(i+1), append(order, v)
	}
	for _, v := range order {
		a.writes[v].position = 0
	}
	return order, clean
}

// orderLists takes the order of each list's versions from its longest read.
func (a *analysis) orderLists() {
	for id := range a.keys {
		k := &a.keys[id]
		if len(k.longest) == 0 {
			continue
		}
		order, clean := a.writersOf(k.reader, keyID(id), k.longest)
		if k.tangled = k.tangled || !clean; k.tangled {
			continue
		}
		k.order = order
		for i, v := range order {
			a.writes[v].position, a.committed[a.writes[v].txn] = int32(i+1), true
			if i > 0 {
				a.linkWrites(order[i-1], v, 0)
			}
		}
	}
}

// versionOfList is the version that a read returned. It links the reader to the next append, if a read
// shows that. known is false if the key has no order.
func (a *analysis) versionOfList(s step) (v version, known bool) {
	k, n := &a.keys[s.key], len(s.read.List)
	if k.tangled {
		return initial, false
	}
	if n > 0 {
		v = k.order[n-1]
	}
	if own := a.firstWriteAfter(k); own != initial && a.writes[own].position != 0 && int(a.writes[own].position) <= n {
		a.readOwnFuture(s, own)
	}
	switch {
	case v != initial && a.writes[v].txn == s.txn: // its write dependencies say more
	case n < len(k.order):
		a.linkOverwrite(s.txn, v, k.order[n], 0)
	default:
		a.usesOf(k, v).addReader(s.txn)
	}
	return v, true
}

// latest is the newest version of a key whose place is known.
func (k *key) latest() version {
	if len(k.order) == 0 {
		return initial
	}
	return k.order[len(k.order)-1]
}
