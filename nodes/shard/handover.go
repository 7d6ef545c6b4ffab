package shard

import "distsim/nodes/kv"

// seal ends the ownership of a shard: from here on the group refuses all that is meant for it, and
// what it holds is what the new owner begins with. While transactions are under way it only refuses
// new ones, and must be asked again.
func (s *State) seal(shard Shard) any {
	h := s.find(shard.ID, shard.Epoch)
	if h == nil || !h.Serving() {
		return nil
	}
	if s.votes.LocksIn(h.has) {
		if !h.leaving {
			h.leaving = true
			s.put(h)
		}
		return nil
	}
	h.Status, h.To, h.Handed, h.leaving = Sealed, shard.To, h.contents(), false
	s.put(h)
	return h
}

// take adds a piece to a shard that arrives. With the last one the group owns the shard. Pieces of
// earlier attempts, and repeated ones, change nothing.
func (s *State) take(m *Copy) *CopyReply {
	if s.had(m) {
		return s.progress(m)
	}
	h := s.find(m.Shard.ID, m.Shard.Epoch)
	if m.N == 0 && (h == nil || m.Attempt > h.attempt) {
		s.forget(func(old *Held) bool { return old == h })
		h = &Held{Shard: m.Shard, Status: Arriving, Store: kv.NewStore(), attempt: m.Attempt}
	}
	if h == nil || m.Attempt != h.attempt || m.N != h.next {
		return s.progress(m)
	}
	for _, p := range m.Pairs {
		h.Store.Take(p)
	}
	h.next++
	if !m.Last {
		s.put(h)
		return s.progress(m)
	}
	s.arrive(h, m)
	return &CopyReply{Shard: m.Shard.ID, Epoch: m.Shard.Epoch, Attempt: m.Attempt, Next: m.N + 1, Done: true}
}

// had reports whether the group has owned the shard since it was given away at this epoch.
func (s *State) had(m *Copy) bool { return s.latest[m.Shard.ID] > m.Shard.Epoch }

// arrive makes the group the owner. What it still had of these keys, from when it owned them
// before, is out of date.
func (s *State) arrive(h *Held, m *Copy) {
	if err := h.Store.TakeRequests(m.Requests); err != nil {
		panic(err)
	}
	s.forget(func(old *Held) bool { return old != h && old.Status == Sealed && old.overlaps(h.Range) })
	h.Handed, h.attempt, h.next = h.contents(), 0, 0
	h.Epoch++
	s.serve(h)
}

// progress says how much of a shard the group has.
func (s *State) progress(m *Copy) *CopyReply {
	r := &CopyReply{Shard: m.Shard.ID, Epoch: m.Shard.Epoch, Attempt: m.Attempt, Done: s.had(m)}
	if h := s.find(m.Shard.ID, m.Shard.Epoch); h != nil && h.Status == Arriving && h.attempt == m.Attempt {
		r.Next = h.next
	}
	return r
}

// drop forgets a shard that has moved away.
func (s *State) drop(shard Shard) {
	s.forget(func(h *Held) bool { return h.ID == shard.ID && h.Epoch == shard.Epoch && h.Status == Sealed })
}
