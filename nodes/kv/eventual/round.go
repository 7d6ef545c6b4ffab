package eventual

import (
	"fmt"
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history/ops"
)

// round is a question of a coordinator to the homes of a key: to keep rows, or what they know.
type round struct {
	id      RoundID
	request *Request
	to      sim.ReplyTo // the client
	key     string
	need    int    // answers that are enough
	rows    []Row  // to be kept
	known   *table // what was found; nil: the round writes
	seats   []seat // in the order in which they were asked
	spare   []sim.NodeID
	began   time.Duration
}

// seat is a server that was asked, and the home that it answers for.
type seat struct {
	at, home sim.NodeID
	answered bool
	replaced bool  // another server was asked to stand in
	found    []Row // a read's answer
}

// overdue is when a round has waited long enough for those that it has asked.
type overdue struct{ ID RoundID }

// onRequest begins an operation, and answers a local read at once.
func (s *Server) onRequest(m *Request) {
	to, key := s.env.ReplyTo(), keyOf(m.Op)
	switch {
	case m.Local && !s.isHome(key):
		s.refuse(to, fmt.Sprintf("%v is not a home of %s", s.env.ID(), key))
	case m.Local:
		s.answer(m, to, s.own().of(key, s.env.Elapsed()))
	case readOnly(m.Op) || s.cfg.Resolve.AsksFirst(m.Op) && !m.Prepared:
		s.begin(&round{request: m, to: to, key: key, need: s.cfg.R, known: newTable(s.cfg.Resolve.Join)})
	default:
		s.write(m, to)
	}
}

// write carries an operation out. One that this server knows already is not repeated, but the
// other replicas may not have it yet.
func (s *Server) write(m *Request, to sim.ReplyTo) {
	dot, rows := Dot{m.Process, m.N}, s.own().of(keyOf(m.Op), s.env.Elapsed())
	if !slices.ContainsFunc(rows, func(r Row) bool { return r.Seen.Has(dot) }) {
		rows = s.cfg.Resolve.Write(m.Op, Writing{dot, m.Context, s.env.Now()})
	}
	if rows == nil {
		s.refuse(to, fmt.Sprintf("a store with %v does not know %s", s.cfg.Resolve, m.Op.Verb()))
		return
	}
	s.begin(&round{request: m, to: to, key: keyOf(m.Op), need: s.cfg.W, rows: rows})
}

// begin asks all homes.
func (s *Server) begin(r *round) {
	s.last++
	r.id, r.began = RoundID{s.env.Incarnation(), s.last}, s.env.Elapsed()
	s.rounds[r.id] = r
	if s.cfg.Sloppy {
		r.spare = s.rank(r.key)[s.cfg.N:]
	}
	for _, home := range s.homes(r.key) {
		s.ask(r, home, home)
	}
	s.wait(r)
}

// ask asks one server in the place of a home. A message to itself is no exception.
func (s *Server) ask(r *round, at, home sim.NodeID) {
	r.seats = append(r.seats, seat{at: at, home: home})
	if r.known == nil {
		s.env.Send(at, &Write{r.id, r.rows, home})
	} else {
		s.env.Send(at, &Read{r.id, r.key})
	}
}

// wait sets the time for stand-ins while there are any, or for giving up.
func (s *Server) wait(r *round) {
	left := r.began + s.cfg.timeout - s.env.Elapsed()
	if len(r.spare) > 0 {
		left = min(left, s.cfg.Patience)
	}
	s.env.Arm(overdue{r.id}, left)
}

// onOverdue lets other servers stand in for the silent ones, or ends the round.
func (s *Server) onOverdue(id RoundID) {
	r := s.rounds[id]
	if r == nil {
		return
	}
	if s.env.Elapsed() >= r.began+s.cfg.timeout {
		s.end(r)
		return
	}
	for i := range r.seats {
		if silent := &r.seats[i]; !silent.answered && !silent.replaced && len(r.spare) > 0 {
			silent.replaced = true
			next := r.spare[0]
			r.spare = r.spare[1:]
			s.ask(r, next, silent.home)
		}
	}
	s.wait(r)
}

// onAnswer counts an answer. A round goes on after it has enough, to find old values.
func (s *Server) onAnswer(from sim.NodeID, id RoundID, found []Row) {
	r := s.rounds[id]
	if r == nil {
		return
	}
	i := slices.IndexFunc(r.seats, func(x seat) bool { return x.at == from })
	if r.seats[i].answered {
		return // a copy
	}
	r.seats[i].answered, r.seats[i].found = true, found
	if r.known != nil {
		r.known.add(found, s.env.Elapsed())
	}
	answers := 0
	for _, x := range r.seats {
		if x.answered {
			answers++
		}
	}
	if answers == r.need {
		s.enough(r)
	}
	if answers == len(r.seats) {
		s.end(r)
	}
}

// enough is when a quorum has answered.
func (s *Server) enough(r *round) {
	switch {
	case r.known == nil:
		s.acknowledge(r)
	case readOnly(r.request.Op):
		s.answer(r.request, r.to, r.known.of(r.key, s.env.Elapsed()))
	default:
		s.prepare(r)
	}
}

// prepare tells a client what its write is to replace, and gives it a stamp that is later than
// all that R replicas and the client know of the row.
func (s *Server) prepare(r *round) {
	m := r.request
	given := Context{Stamp: m.Context.Stamp, Own: m.Context.Own}.and(r.known.get(nameOf(m.Op)).Cell)
	given.Stamp = given.Stamp.after(s.env.Now())
	s.env.Reply(r.to, &Reply{Prepared: true, Context: given})
}

// end forgets a round, and repairs the servers that have answered a read with less than was
// found. One that stood in for a home keeps a hint.
func (s *Server) end(r *round) {
	delete(s.rounds, r.id)
	s.env.Cancel(overdue{r.id})
	if r.known == nil || s.cfg.NoReadRepair {
		return
	}
	for _, x := range r.seats {
		if lacks := s.lacking(r, x); x.answered && len(lacks) > 0 {
			s.env.Reached("eventual.read-repair")
			s.env.Send(x.at, &Write{Rows: lacks, For: x.home})
		}
	}
}

// lacking is the rows that a server has not answered as they are now known.
func (s *Server) lacking(r *round, x seat) (rows []Row) {
	had := newTable(s.cfg.Resolve.Join)
	had.add(x.found, 0)
	for _, h := range r.known.keys[r.key] {
		if had.get(h.Name).hash != h.hash {
			rows = append(rows, h.row(s.env.Elapsed()))
		}
	}
	return rows
}

func (s *Server) refuse(to sim.ReplyTo, why string) { s.env.Reply(to, &Reply{Refused: why}) }

// answer tells a client what was read, and what it has seen with it.
func (s *Server) answer(m *Request, to sim.ReplyTo, rows []Row) {
	reply := &Reply{Answer: s.cfg.Resolve.Answer(m.Op, rows), Context: Context{Own: m.Context.Own}}
	for _, r := range rows {
		reply.Context = reply.Context.and(r.Cell)
	}
	s.env.Reply(to, reply)
}

// acknowledge tells a client that its write is durable at W servers. It has seen no more than
// what it had, and its own write.
func (s *Server) acknowledge(r *round) {
	dot, seen := Dot{r.request.Process, r.request.N}, r.request.Context
	seen.Seen = seen.Seen.With(dot)
	for _, row := range r.rows {
		for _, v := range row.Versions {
			if v.Dot == dot {
				seen.Own, seen.Stamp = v, later(seen.Stamp, v.Stamp)
			}
		}
	}
	s.env.Reply(r.to, &Reply{Answer: ops.Result{OK: true}, Context: seen})
}
