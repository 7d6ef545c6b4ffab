package events

import (
	"maps"
	"slices"

	"distsim/nodes/events/segment"
	"distsim/nodes/raft"
	"distsim/nodes/raft/invariant"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

// part is the name of the Raft node within a server.
const part = "raft"

// Server is a machine of the event store: a Store over a Raft node, which runs as the part
// called raft.
type Server struct {
	cfg       raft.Config
	env       *sim.Env
	raft      *raft.Node
	store     *Store
	appending map[history.ID]sim.ReplyTo // appends in the log that wait here for their answer
	reads     reads
}

// New is the build function of a server; for World.AddServer.
func New(cfg raft.Config) func() sim.Node {
	return func() sim.Node {
		return &Server{cfg: cfg, store: NewStore(), appending: map[history.ID]sim.ReplyTo{}}
	}
}

// Invariants are those of the servers' Raft group.
func Invariants() []sim.Invariant { return raft.Invariants(part) }

// Step answers clients; the Raft part handles its own messages.
func (s *Server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.store.Open(env)
		s.env, s.raft = env, raft.New(s.cfg, s.store, s)
		env.Part(part).Attach(s.raft)
	case *Request:
		s.onRequest(m)
	case waitOver:
		s.onWaitOver(m)
	case segment.Written:
		s.store.saved()
	}
}

func (s *Server) onRequest(m *Request) {
	switch {
	case !s.raft.Leads():
		s.refuse(s.env.ReplyTo())
	case m.Op.Kind == ops.AppendEvents:
		s.onAppend(m)
	default:
		s.read(reading{op: m.Op, to: s.env.ReplyTo()})
	}
}

// onAppend puts an append into the log, and Applied answers. One that has been applied is answered
// at once.
func (s *Server) onAppend(m *Request) {
	if answer, ok := s.store.Answer(m.ID); ok {
		s.env.Reached("repeated append")
		s.env.Reply(s.env.ReplyTo(), &Reply{Answer: answer})
		return
	}
	if _, ok := s.raft.Propose(encodeCommand(m)); !ok {
		s.refuse(s.env.ReplyTo())
		return
	}
	s.appending[m.ID] = s.env.ReplyTo()
}

// Applied answers the client that waits for the append here, and wakes subscriptions.
func (s *Server) Applied(_ *raft.Entry, result any) {
	r := result.(Applied)
	if to, waits := s.appending[r.ID]; waits {
		delete(s.appending, r.ID)
		s.env.Reply(to, &Reply{Answer: r.Answer})
	}
	s.wake()
}

// Restored answers the clients whose appends have come in a snapshot, and wakes subscriptions.
func (s *Server) Restored(raft.Index) {
	for _, id := range slices.SortedFunc(maps.Keys(s.appending), byID) {
		if answer, ok := s.store.Answer(id); ok {
			s.env.Reply(s.appending[id], &Reply{Answer: answer})
			delete(s.appending, id)
		}
	}
	s.wake()
}

// Deposed refuses the reads that wait. Appends may still be committed by the next leader, and are
// answered if they are.
func (s *Server) Deposed() { s.refuseReads() }

// refuse tells a client who leads, if that is known.
func (s *Server) refuse(to sim.ReplyTo) {
	r := &Reply{Refused: true, Leader: s.raft.Leader()}
	if r.Leader != 0 {
		r.Term = s.raft.Term()
	}
	s.env.Reply(to, r)
}

// View shows the Raft node and how many events there are.
func (s *Server) View(v *sim.View) {
	if s.raft != nil {
		v.Part(part, s.raft)
		v.Int("events", s.store.last())
		v.Int("events.saved", s.store.segments.Last())
	}
}

// Group is the server's Raft node as the invariants see it.
func (s *Server) Group(name string) invariant.Node {
	if s.raft == nil || name != part {
		return nil
	}
	return s.raft.Group(name)
}

// Store is the state machine, for tests that look behind the service.
func (s *Server) Store() *Store { return s.store }
