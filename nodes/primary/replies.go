package primary

import "slices"

// Reply is a primary's ok for a write. It may never reach the client.
type Reply struct {
	Process, N int // of the request
	Entry      Entry

	retry bool // it has written nothing, so it replaces no earlier write
}

// requestID names a numbered request.
type requestID struct{ process, n int }

// noteExecuted remembers a write. The sessions cannot tell: they have only the latest request of each process, and
// the earlier ones may have gone to another primary.
func (s *Server) noteExecuted(request session) {
	if request.n > 0 {
		s.executed = append(s.executed, requestID{request.process, request.n})
	}
}

// Discarded lists the replies whose writes this server threw away when it stepped down, oldest first.
func (s *Server) Discarded() []Reply { return s.discarded }

// brokenReplies lists the replies of this reign of which a store that was just copied knows nothing. That store has
// neither executed the write, nor a later one of this reign to its key.
func (s *Server) brokenReplies() (broken []Reply) {
	survives := func(r Reply) bool {
		return s.get(r.Entry.Key) == r.Entry || slices.Contains(s.executed, requestID{r.Process, r.N})
	}
	for i, r := range s.replied {
		replaces := func(later Reply) bool { return !later.retry && later.Entry.Key == r.Entry.Key && survives(later) }
		if !survives(r) && !slices.ContainsFunc(s.replied[i+1:], replaces) {
			broken = append(broken, r)
		}
	}
	return broken
}
