package causal

import (
	"slices"

	"distsim/sim"
)

// accept makes a client's write this replica's next update and tells the others.
func (s *Server) accept(m *Request) {
	self := s.env.ID()
	u := &Update{Origin: self, N: s.applied.Of(self) + 1, Stamp: Stamp{m.Time, m.ID}, After: m.Seen, Op: m.Op}
	news := &Updates{[]*Update{u}}
	s.save(news.List)
	for _, id := range s.env.Servers() {
		if id != self {
			s.env.Send(id, news)
		}
	}
}

// onUpdates takes up what is new.
func (s *Server) onUpdates(m *Updates) {
	if fresh := slices.DeleteFunc(slices.Clone(m.List), s.knows); len(fresh) > 0 {
		s.save(fresh)
		s.answerWaiting()
	}
}

// knows reports whether an update was applied here or is held.
func (s *Server) knows(u *Update) bool {
	return u.N <= s.applied.Of(u.Origin) ||
		slices.ContainsFunc(s.held, func(h *Update) bool { return h.Origin == u.Origin && h.N == u.N })
}

// save writes updates to the log and takes them up. What is sent from now on waits for the disk.
func (s *Server) save(updates []*Update) {
	for _, u := range updates {
		s.log.Append(u.encode(s.log.Begin()))
		s.take(u)
	}
	s.log.Sync()
	s.env.Send(s.env.ID(), durable{s.log.End()})
}

// take applies an update and all that waited for it, or holds it.
func (s *Server) take(u *Update) {
	if s.cfg.Apply == OnArrival {
		s.show(u)
	}
	s.held = append(s.held, u)
	for i := s.nextReady(); i >= 0; i = s.nextReady() {
		next := s.held[i]
		s.held = slices.Delete(s.held, i, i+1)
		s.apply(next)
	}
}

func (s *Server) nextReady() int { return slices.IndexFunc(s.held, s.ready) }

// ready reports whether all that must come before an update was applied.
func (s *Server) ready(u *Update) bool {
	return u.N == s.applied.Of(u.Origin)+1 && s.applied.Covers(u.After)
}

func (s *Server) apply(u *Update) {
	s.applied = s.applied.With(u.Origin, u.N)
	s.updates[u.Origin] = append(s.updates[u.Origin], u)
	s.show(u)
}

// show lets clients see an update, unless its key has a later one.
func (s *Server) show(u *Update) {
	id := u.Stamp.ID
	s.time, s.latest[id.Client] = max(s.time, u.Stamp.Time), max(s.latest[id.Client], id.N)
	if old := s.data[u.Op.Key]; old == nil || old.Stamp.compare(u.Stamp) < 0 {
		s.data[u.Op.Key] = u
	}
}

// onExchangeDue tells the next replica in turn what this one has.
func (s *Server) onExchangeDue() {
	s.env.Arm(exchangeDue{}, s.cfg.Exchange)
	s.log.Seal()
	others := slices.DeleteFunc(slices.Clone(s.env.Servers()), func(id sim.NodeID) bool { return id == s.env.ID() })
	if len(others) > 0 {
		s.partner = (s.partner + 1) % len(others)
		s.env.Send(others[s.partner], &Have{s.applied})
	}
}

// onHave sends a replica what it lacks, by time: an update comes after all that it depends on.
func (s *Server) onHave(from sim.NodeID, m *Have) {
	var missing []*Update
	for _, origin := range s.env.Servers() {
		if have := m.Applied.Of(origin); have < len(s.updates[origin]) {
			missing = append(missing, s.updates[origin][have:]...)
		}
	}
	if len(missing) > 0 {
		slices.SortStableFunc(missing, func(a, b *Update) int { return a.Stamp.compare(b.Stamp) })
		s.env.Send(from, &Updates{missing})
	}
}
