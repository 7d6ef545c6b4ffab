package shard

// reshape cuts and merges the shards that the group owns as the map has them. What the group does
// not own, or has changed since that map, stays as it is.
func (s *State) reshape(to []Shard) {
	for _, shard := range to {
		if s.lacks(shard) {
			s.cut(shard.From)
			s.cut(shard.End)
			s.unite(shard)
		}
	}
}

// lacks reports whether the group owns all keys of a shard, but in other pieces or at earlier
// epochs.
func (s *State) lacks(shard Shard) bool {
	covered := shard.From
	for _, h := range s.held {
		if !h.Serving() || !h.overlaps(shard.Range) {
			continue
		}
		if h.Epoch >= shard.Epoch || h.From > covered {
			return false
		}
		if covered = h.End; covered == "" {
			return true
		}
	}
	return shard.End != "" && covered >= shard.End
}

// cut makes two pieces of the shard that the group owns with this key inside.
func (s *State) cut(at string) {
	for _, h := range s.held {
		if h.Serving() && h.From < at && h.has(at) {
			upper := &Held{Shard: h.Shard, Store: h.Store.Split(at)}
			upper.From, h.End = at, at
			s.put(h)
			s.put(upper)
			return
		}
	}
}

// unite makes one shard of the pieces that lie in its range.
func (s *State) unite(shard Shard) {
	var whole *Held
	inside := func(h *Held) bool { return h.Serving() && h.overlaps(shard.Range) }
	for _, h := range s.held {
		switch {
		case !inside(h):
		case whole == nil:
			whole = h
		default:
			whole.Store.Merge(h.Store)
		}
	}
	s.forget(func(h *Held) bool { return h != whole && inside(h) })
	whole.Shard, whole.Handed = shard, 0
	s.serve(whole)
}
