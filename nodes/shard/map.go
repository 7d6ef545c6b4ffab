package shard

import (
	"errors"
	"fmt"
	"slices"
	"sort"
	"strings"

	"distsim/nodes/wal/record"
)

// Map says which group owns which keys. It is immutable: a change makes another one. The map
// is the intent, which the groups follow: what a group executes is up to its own state.
type Map struct {
	Version uint64
	Last    int     // the highest shard ID so far
	Shards  []Shard // in the order of their keys, which they cover without gaps
}

// firstMap cuts the keys and deals the shards to the groups in turn.
func firstMap(cfg *Config) *Map {
	m := &Map{Version: 1, Last: len(cfg.Cuts) + 1}
	from := ""
	for i, cut := range append(slices.Clone(cfg.Cuts), "") {
		m.Shards = append(m.Shards, Shard{ID: i + 1, Range: Range{from, cut}, Epoch: 1, Group: 1 + i%cfg.Groups})
		from = cut
	}
	return m
}

// Find is the shard that holds a key.
func (m *Map) Find(key string) Shard {
	behind := sort.Search(len(m.Shards), func(i int) bool { return m.Shards[i].From > key })
	return m.Shards[behind-1]
}

// Shard finds a shard by its ID.
func (m *Map) Shard(id int) (s Shard, ok bool) {
	if i := m.index(id); i >= 0 {
		return m.Shards[i], true
	}
	return s, false
}

func (m *Map) index(id int) int {
	return slices.IndexFunc(m.Shards, func(s Shard) bool { return s.ID == id })
}

// of lists the shards that a group owns.
func (m *Map) of(group int) (own []Shard) {
	for _, s := range m.Shards {
		if s.Group == group {
			own = append(own, s)
		}
	}
	return own
}

// After is the map with a change made to it; nil if the change does not fit the map: it was
// made before, or decided about an earlier state of the shard.
func (m *Map) After(c *Change) *Map {
	i := m.index(c.Shard)
	if i < 0 || m.Shards[i].Epoch != c.Epoch {
		return nil
	}
	next := &Map{Version: m.Version + 1, Last: m.Last, Shards: slices.Clone(m.Shards)}
	if !next.change(i, c) {
		return nil
	}
	return next
}

func (m *Map) change(i int, c *Change) bool {
	s := &m.Shards[i]
	rests := s.To == 0
	switch {
	case c.Kind == Split && rests && c.At > s.From && s.has(c.At):
		m.split(i, c.At)
	case c.Kind == Merge && rests && i+1 < len(m.Shards) && m.Shards[i+1].Group == s.Group && m.Shards[i+1].To == 0:
		s.End, s.Epoch = m.Shards[i+1].End, max(s.Epoch, m.Shards[i+1].Epoch)+1
		m.Shards = slices.Delete(m.Shards, i+1, i+2)
	case c.Kind == Move && rests && c.Group != s.Group:
		s.To = c.Group
	case c.Kind == Moved && s.To == c.Group:
		s.Group, s.To, s.Epoch = s.To, 0, s.Epoch+1
	default:
		return false
	}
	return true
}

func (m *Map) split(i int, at string) {
	m.Last++
	m.Shards[i].Epoch++
	upper := m.Shards[i]
	upper.ID, upper.From, m.Shards[i].End = m.Last, at, at
	m.Shards = slices.Insert(m.Shards, i+1, upper)
}

// Summary describes the map in a transcript.
func (m *Map) Summary() string {
	var b strings.Builder
	fmt.Fprintf(&b, "map %d:", m.Version)
	for i, s := range m.Shards {
		if i > 0 {
			b.WriteByte(',')
		}
		fmt.Fprintf(&b, " %v of g%d", s.Range, s.Group)
		if s.To != 0 {
			fmt.Fprintf(&b, " (moving to g%d)", s.To)
		}
	}
	return b.String()
}

func (m *Map) encode() []byte {
	return appendShards(record.AppendInt(record.AppendUint(nil, m.Version), m.Last), m.Shards)
}

func decodeMap(b []byte) (*Map, error) {
	d := record.Decode(b)
	m := &Map{Version: d.Uint(), Last: d.Int(), Shards: readShards(&d)}
	if !d.End() {
		return nil, errors.New("shard: cannot decode a shard map")
	}
	return m, nil
}
