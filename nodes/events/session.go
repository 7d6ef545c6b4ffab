package events

import (
	"fmt"
	"time"

	"distsim/nodes/client"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// Session is how the code of a Proc uses the store. Every call is an operation in the history, and is
// sent again until it is answered or its deadline has passed. Then ok is false, and an append
// may have taken effect or may yet.
type Session struct {
	timeout  time.Duration // of one attempt, beside the wait of a ReadAll; Open sets 300ms
	Deadline time.Duration // of one call: no attempt begins later; Open sets 3s

	p       *sim.Proc
	servers *client.Servers
}

// pause is how long a client waits if no server knows a leader: an election may be under way.
const pause = 20 * time.Millisecond

// Open returns a Session for the client that runs p.
func Open(p *sim.Proc) *Session {
	return &Session{300 * time.Millisecond, 3 * time.Second, p, client.NewServers(p.Servers(), p.ID().Ordinal())}
}

// Append appends events to a stream, all of them or none. The answer is a conflict if the stream
// does not have the expected version.
func (s *Session) Append(stream string, expect ops.Expected, data ...string) (answer ops.EventAnswer, ok bool) {
	return s.Do(s.p.NextOp(), ops.EventOp{Kind: ops.AppendEvents, Stream: stream, Expect: expect, Data: data})
}

// Read reads a stream from a version on, at most limit events; 0: all.
func (s *Session) Read(stream string, from, limit int64) (answer ops.EventAnswer, ok bool) {
	return s.Do(s.p.NextOp(), ops.EventOp{Kind: ops.ReadStream, Stream: stream, From: from, Limit: limit})
}

// ReadAll reads the events of all streams from a position on, at most limit; 0: all. If there is
// none yet, the server waits for one, at most as long as wait says. The call takes at most
// Deadline + timeout + wait: one attempt may begin right before the deadline.
func (s *Session) ReadAll(from, limit int64, wait time.Duration) (answer ops.EventAnswer, ok bool) {
	return s.Do(s.p.NextOp(), ops.EventOp{Kind: ops.ReadAll, From: from, Limit: limit, Wait: wait})
}

// Do asks for any operation, under a name from NextOp. It panics if the operation's Check fails.
func (s *Session) Do(id history.ID, op ops.EventOp) (answer ops.EventAnswer, ok bool) {
	if err := op.Check(); err != nil {
		panic(fmt.Sprintf("events: %v: %v", op, err))
	}
	asked := client.Begin(s.p, id, op, s.Deadline)
	s.servers.Prefer(s.p.Via())
	for asked.Next() {
		reply, heard := sim.Call[*Reply](s.p, s.servers.Target, &Request{id, op}, s.timeout+op.Wait)
		switch {
		case !heard:
			s.servers.Next()
		case reply.Refused: // perhaps a late copy, and an earlier one is in the log
			asked.InDoubt("the server does not lead")
			s.redirect(reply)
		default:
			asked.OK(reply.Answer)
			return reply.Answer, true
		}
	}
	return answer, false
}

// redirect turns to the leader that a server names, or to the next server after a pause.
func (s *Session) redirect(r *Reply) {
	if !s.servers.Follow(r.Leader, uint64(r.Term)) {
		s.servers.Next()
		s.p.Sleep(pause)
	}
}
