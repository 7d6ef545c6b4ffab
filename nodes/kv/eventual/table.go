package eventual

import (
	"maps"
	"slices"
	"time"
)

// table is a set of rows: those that a replica holds, or keeps for another one.
type table struct {
	join func(a, b Cell) Cell
	keys map[string][]held // by key, in the order of their fields
}

// held is a row in a table.
type held struct {
	Name
	Cell
	died time.Duration // of a tombstone: when the row was deleted, on this machine's monotonic clock
	hash uint64        // 0: the table has no such row
}

func newTable(join func(a, b Cell) Cell) *table { return &table{join, map[string][]held{}} }

func (t *table) find(n Name) (int, bool) {
	return slices.BinarySearchFunc(t.keys[n.Key], n, func(h held, n Name) int { return h.Name.compare(n) })
}

func (t *table) get(n Name) held {
	if i, found := t.find(n); found {
		return t.keys[n.Key][i]
	}
	return held{Name: n}
}

// set replaces a row; one without a hash is removed.
func (t *table) set(h held) {
	i, found := t.find(h.Name)
	rows := t.keys[h.Key]
	switch {
	case h.hash != 0 && found:
		rows[i] = h
	case h.hash != 0:
		t.keys[h.Key] = slices.Insert(rows, i, h)
	case found && len(rows) == 1:
		delete(t.keys, h.Key)
	case found:
		t.keys[h.Key] = slices.Delete(rows, i, i+1)
	}
}

// merged is what the table would hold of a row if it joined r. A tombstone that comes of a join
// of two others begins anew.
func (t *table) merged(r Row, now time.Duration) held {
	old, hash := t.get(r.Name), fingerprint(r.Name, r.Cell)
	h := held{r.Name, r.Cell, 0, hash}
	if old.hash != 0 && old.hash != hash {
		h.Cell = t.join(old.Cell, r.Cell)
		h.hash = fingerprint(h.Name, h.Cell)
	}
	switch {
	case !h.dead():
	case h.hash == old.hash:
		h.died = old.died
	case h.hash == hash:
		h.died = now - r.Age
	default:
		h.died = now
	}
	return h
}

// add joins rows to the table.
func (t *table) add(rows []Row, now time.Duration) {
	for _, r := range rows {
		t.set(t.merged(r, now))
	}
}

// of is the rows of a key, to be sent.
func (t *table) of(key string, now time.Duration) (rows []Row) {
	for _, h := range t.keys[key] {
		rows = append(rows, h.row(now))
	}
	return rows
}

// all is every row, in order.
func (t *table) all() (rows []held) {
	for _, key := range slices.Sorted(maps.Keys(t.keys)) {
		rows = append(rows, t.keys[key]...)
	}
	return rows
}

func (h held) row(now time.Duration) Row {
	r := Row{Name: h.Name, Cell: h.Cell}
	if h.dead() {
		r.Age = now - h.died
	}
	return r
}

func (h held) listed() Listed { return Listed{h.Name, h.hash} }

// size is the number of rows.
func (t *table) size() (n int) {
	for _, rows := range t.keys { //simlint:allow maprange a sum
		n += len(rows)
	}
	return n
}
