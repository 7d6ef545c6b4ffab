package eventual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Version is what one write has left.
type Version struct {
	Dot     Dot
	Stamp   Stamp
	Value   string
	Deleted bool // the write was a delete
}

// Cell is what a replica knows of a row: versions in the order of their dots, and which
// writes it has taken into account. Every version's dot is among these. Cells are never
// changed in place.
type Cell struct {
	Versions []Version
	Seen     Vector
}

// dead reports whether a cell holds no value: it is a tombstone.
func (c Cell) dead() bool { return c.newest().Deleted }

// newest is the version with the latest stamp, and of equal ones with the greatest dot; a cell
// without versions has a deleted one.
func (c Cell) newest() Version {
	if len(c.Versions) == 0 {
		return Version{Deleted: true}
	}
	return slices.MaxFunc(c.Versions, func(v, w Version) int {
		return cmp.Or(v.Stamp.compare(w.Stamp), v.Dot.compare(w.Dot))
	})
}

// Name is where a row stands: a key, and for a set or map the element or field.
type Name struct{ Key, Field string }

func (n Name) compare(m Name) int {
	return cmp.Or(cmp.Compare(n.Key, m.Key), cmp.Compare(n.Field, m.Field))
}

// String prints k1, or k1.field.
func (n Name) String() string {
	if n.Field == "" {
		return n.Key
	}
	return n.Key + "." + n.Field
}

// Row is a cell as replicas send it to each other.
type Row struct {
	Name
	Cell
	Age time.Duration // of a tombstone: since the delete, as far as the sender knows
}

// String prints k1="a"|"b", or k1=deleted.
func (r Row) String() string {
	var values []string
	for _, v := range r.Versions {
		if !v.Deleted {
			values = append(values, fmt.Sprintf("%q", v.Value))
		}
	}
	if values == nil {
		return r.Name.String() + "=deleted"
	}
	return r.Name.String() + "=" + strings.Join(values, "|")
}

// keepLatest joins two cells by last-write-wins.
func keepLatest(a, b Cell) Cell {
	both := Cell{slices.Concat(a.Versions, b.Versions), a.Seen.Join(b.Seen)}
	if len(both.Versions) > 1 {
		both.Versions = []Version{both.newest()}
	}
	return both
}

// keepConcurrent joins two cells causally: a version goes if the other side has taken it into
// account and no longer holds it.
func keepConcurrent(a, b Cell) Cell {
	var kept []Version
	for _, v := range a.Versions {
		i := slices.IndexFunc(b.Versions, func(w Version) bool { return w.Dot == v.Dot })
		switch {
		case i >= 0 && b.Versions[i].Stamp.compare(v.Stamp) > 0:
			kept = append(kept, b.Versions[i])
		case i >= 0 || !b.Seen.Has(v.Dot):
			kept = append(kept, v)
		}
	}
	for _, v := range b.Versions {
		if !a.Seen.Has(v.Dot) {
			kept = append(kept, v)
		}
	}
	slices.SortFunc(kept, func(v, w Version) int { return v.Dot.compare(w.Dot) })
	return Cell{kept, a.Seen.Join(b.Seen)}
}
