package conns

import (
	"slices"

	"distsim/internal/guests"
	"distsim/internal/lazyregexp"
)

// The commands that begin and end a transaction of SQL or Redis.
var (
	opening = lazyregexp.New(`(?i)^(begin|start transaction|multi)\b`)
	closing = lazyregexp.New(`(?i)^(commit|end|rollback( work| transaction)?$|abort|prepare transaction|exec|discard)($| )`)
)

// TransactionAfter is the request that began the transaction which is open after the requests that were sent before a record, or nil.
// PostgreSQL says so itself in its replies; otherwise the commands tell.
func (c *Conn) TransactionAfter(seq uint64) (begin *Message) {
	var latest *Message
	for _, m := range c.Messages {
		if n := len(m.Exchanges); m.session != nil && n > 0 && m.Exchanges[n-1].Asked == latest {
			begin = c.beginning(m.session)
		}
		if !m.ToServer || m.Sent.Seq > seq {
			continue
		}
		latest = m
		for _, part := range m.Commands() {
			if opening.MatchString(part) {
				begin = m
			} else if closing.MatchString(part) {
				begin = nil
			}
		}
	}
	return begin
}

// beginning is the request that began the transaction of a session, or nil.
func (c *Conn) beginning(s *guests.Session) *Message {
	if x := c.Exchange(s.Transaction); x != nil {
		return x.Asked
	}
	return nil
}

// EndsTransaction reports whether a request commits a transaction, or rolls it back.
func (m *Message) EndsTransaction() bool {
	return slices.ContainsFunc(m.Commands(), closing.MatchString)
}
