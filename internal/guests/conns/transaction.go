package conns

import (
	"slices"

	"distsim/internal/lazyregexp"
)

// The commands that begin and end a transaction of SQL or Redis.
var (
	opening = lazyregexp.New(`(?i)^(begin|start transaction|multi)\b`)
	closing = lazyregexp.New(`(?i)^(commit|end|rollback$|abort|prepare transaction|exec|discard)($| )`)
)

// TransactionAfter is the request that began the transaction which is open after the requests that were sent before a record, or nil.
func (c *Conn) TransactionAfter(seq uint64) (begin *Message) {
	for _, m := range c.Messages {
		if !m.ToServer || m.Sent.Seq > seq {
			continue
		}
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

// EndsTransaction reports whether a request commits a transaction, or rolls it back.
func (m *Message) EndsTransaction() bool {
	return slices.ContainsFunc(m.Commands(), closing.MatchString)
}
