// Package caspaxos is a key-value store without a leader. Each operation is one
// round of CASPaxos on its key, and each server is a proposer and an acceptor.
package caspaxos

import (
	"time"

	"distsim/sim"
	"distsim/sim/history/ops"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/simlog"
)

const (
	phaseTimeout = 50 * time.Millisecond
	tries        = 3 // of the first phase; the second is never repeated
)

// A Ballot names a round.
type Ballot struct {
	N    int
	Node sim.NodeID
}

func (b Ballot) less(c Ballot) bool { return b.N < c.N || b.N == c.N && b.Node < c.Node }

type (
	// A Request is executed at most once. Each client counts Seq upwards.
	Request struct {
		Seq int
		Op  ops.Op
	}
	// A Response is neither Done nor Refused if the outcome is unknown.
	Response struct {
		Done, Refused bool
		Result        ops.Result
	}

	prepare struct {
		Key    string
		Ballot Ballot
	}
	promise struct {
		Key              string
		Ballot, Accepted Ballot
		Value            string
	}
	accept struct {
		Key    string
		Ballot Ballot
		Value  string
	}
	accepted prepare
	reject   struct {
		Key              string
		Ballot, Promised Ballot
	}
	expired struct{ Key string }
)

type record struct {
	Kind   string
	Key    string
	Ballot Ballot
	Value  string
	Client sim.NodeID
	Seq    int
}

type slot struct {
	promised, accepted Ballot
	value              string
}

type round struct {
	Request
	client    sim.NodeID
	replyTo   sim.ReplyTo
	try       int
	ballot    Ballot
	accepting bool
	votes     map[sim.NodeID]bool
	newest    promise
	result    ops.Result
}

// A Server is one replica.
type Server struct {
	log     *simlog.Log
	counter int
	slots   map[string]slot
	seen    map[sim.NodeID]int // each client's last request
	rounds  map[string]*round
}

// New returns a server that has not booted yet.
func New() sim.Node {
	return &Server{slots: map[string]slot{}, seen: map[sim.NodeID]int{}, rounds: map[string]*round{}}
}

func (s *Server) apply(r record) {
	s.counter = max(s.counter, r.Ballot.N)
	sl := s.slots[r.Key]
	switch r.Kind {
	case "round":
		s.seen[r.Client] = max(s.seen[r.Client], r.Seq)
	case "promise":
		sl.promised = r.Ballot
	case "accept":
		sl.accepted, sl.value = r.Ballot, r.Value
		if !bug.On("accept-without-promise") {
			sl.promised = r.Ballot
		}
	}
	s.slots[r.Key] = sl
}

func (s *Server) write(env *sim.Env, r record) {
	s.log.Append(env, r)
	if r.Kind != "promise" || !bug.On("promise-unsynced") {
		s.log.Sync(env)
	}
	s.apply(r)
}

// Step handles a message or a timer.
func (s *Server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.log = simlog.Open(env, s.apply)
	case Request:
		if m.Seq <= s.seen[from] {
			return
		}
		if s.rounds[m.Op.Key] != nil {
			s.write(env, record{Kind: "round", Client: from, Seq: m.Seq}) // a duplicate must not run later
			env.Reply(env.ReplyTo(), Response{Refused: true})
			return
		}
		s.rounds[m.Op.Key] = &round{Request: m, client: from, replyTo: env.ReplyTo()}
		s.begin(env, s.rounds[m.Op.Key])
	case prepare:
		if sl := s.slots[m.Key]; m.Ballot.less(sl.promised) {
			env.Send(from, reject{m.Key, m.Ballot, sl.promised})
		} else {
			s.write(env, record{Kind: "promise", Key: m.Key, Ballot: m.Ballot})
			env.Send(from, promise{m.Key, m.Ballot, sl.accepted, sl.value})
		}
	case accept:
		if sl := s.slots[m.Key]; m.Ballot.less(sl.promised) {
			env.Send(from, reject{m.Key, m.Ballot, sl.promised})
		} else {
			s.write(env, record{Kind: "accept", Key: m.Key, Ballot: m.Ballot, Value: m.Value})
			env.Send(from, accepted{m.Key, m.Ballot})
		}
	case promise:
		s.promised(env, from, m)
	case accepted:
		if r := s.rounds[m.Key]; r != nil && r.accepting && r.ballot == m.Ballot && r.vote(env, from) {
			s.finish(env, r, Response{Done: true, Result: r.result})
		}
	case reject:
		s.counter = max(s.counter, m.Promised.N) // the timeout is the back-off
	case expired:
		if r := s.rounds[m.Key]; r.accepting || r.try == tries {
			s.finish(env, r, Response{Refused: !r.accepting})
		} else {
			s.begin(env, r)
		}
	}
}

func (s *Server) begin(env *sim.Env, r *round) {
	r.try++
	r.ballot, r.votes, r.newest = Ballot{s.counter + 1, env.ID()}, map[sim.NodeID]bool{}, promise{}
	s.write(env, record{Kind: "round", Ballot: r.ballot, Client: r.client, Seq: r.Seq})
	broadcast(env, r.Op.Key, prepare{r.Op.Key, r.ballot})
}

func (s *Server) promised(env *sim.Env, from sim.NodeID, m promise) {
	r := s.rounds[m.Key]
	if r == nil || r.accepting || m.Ballot != r.ballot && !bug.On("stale-promise") {
		return
	}
	if r.newest.Accepted.less(m.Accepted) {
		r.newest = m
	}
	if !r.vote(env, from) {
		return
	}
	value := r.newest.Value
	r.result = ops.Result{OK: true}
	switch r.Op.Kind {
	case ops.Get:
		r.result = ops.Result{Value: value, Found: value != ""}
	case ops.Put:
		value = r.Op.Value
	case ops.Append:
		value += r.Op.Value
	}
	r.accepting, r.votes = true, map[sim.NodeID]bool{}
	broadcast(env, m.Key, accept{m.Key, r.ballot, value})
}

// vote counts a server, and reports whether there is a majority.
func (r *round) vote(env *sim.Env, from sim.NodeID) bool {
	r.votes[from] = true
	return len(r.votes) > len(env.Servers())/2
}

func (s *Server) finish(env *sim.Env, r *round, response Response) {
	env.Cancel(expired{r.Op.Key})
	delete(s.rounds, r.Op.Key)
	env.Reply(r.replyTo, response)
}

func broadcast(env *sim.Env, key string, m sim.Message) {
	for _, to := range env.Servers() {
		env.Send(to, m)
	}
	env.Arm(expired{key}, env.Duration("timeout", sim.Uniform(phaseTimeout, 2*phaseTimeout)))
}
