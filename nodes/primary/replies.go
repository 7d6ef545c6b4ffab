package primary

import "slices"

// Reply is a primary's ok for a write. It may never reach the client.
type Reply struct {
	Process, N int // of the request
	Entry      Entry
}

// Discarded lists the replies whose writes this server threw away when it stepped down, oldest first.
func (s *Server) Discarded() []Reply { return s.discarded }

// brokenReplies lists the replies of this reign of which a store that was just copied knows nothing. That store has
// neither executed the write, nor a later one of this reign to its key.
func (s *Server) brokenReplies() (broken []Reply) {
	survives := func(r Reply) bool { return s.get(r.Entry.Key) == r.Entry || s.sessions.of(r.Process).n == r.N }
	for i, r := range s.replied {
		replaces := func(later Reply) bool { return later.Entry.Key == r.Entry.Key && survives(later) }
		if !slices.ContainsFunc(s.replied[i:], replaces) {
			broken = append(broken, r)
		}
	}
	return broken
}
