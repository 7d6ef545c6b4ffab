package causal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distsim/nodes/wal"
	"distsim/sim"
	"distsim/sim/history/ops"
)

// Config is how the replicas run. The zero Config is causally consistent.
type Config struct {
	Apply    Apply
	Exchange time.Duration // how often a replica compares its vector with another; 0: 100ms
	wait     time.Duration // how long a request waits for what its client has seen; 0: 50ms
}

const defaultExchange = 100 * time.Millisecond

// Apply is when a replica shows an update.
type Apply uint8

const (
	// InOrder: after everything that the update's client had seen.
	InOrder Apply = iota
	// OnArrival: at once. A client may then see an answer before the question, and lose sight of
	// it at the next replica.
	OnArrival
)

// Server is a replica.
type Server struct {
	cfg     Config
	env     *sim.Env
	log     wal.Log
	partner int // whom to compare vectors with next, among the servers

	applied Vector
	updates map[sim.NodeID][]*Update // those applied, by origin
	held    []*Update                // those that came before something they depend on
	data    map[string]*Update       // the last write to each key
	time    int                      // the latest of a write
	latest  map[int]int              // by client: the number of its latest write
	waiting []waiting                // for what their clients have seen
}

// waiting is a client's request that this replica cannot answer yet.
type waiting struct {
	*Request
	to sim.ReplyTo
}

// Server is the build function of a replica; for World.AddServer.
func (c Config) Server() sim.Node {
	c.Exchange, c.wait = cmp.Or(c.Exchange, defaultExchange), cmp.Or(c.wait, 50*time.Millisecond)
	return &Server{cfg: c, updates: map[sim.NodeID][]*Update{}, data: map[string]*Update{}, latest: map[int]int{}}
}

// Step handles one message.
func (s *Server) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.onBoot(env)
	case *Request:
		s.onRequest(m)
	case overdue:
		s.onOverdue(m)
	case *Updates:
		s.onUpdates(m)
	case exchangeDue:
		s.onExchangeDue()
	case *Have:
		s.onHave(from, m)
	case durable:
		s.log.Marked(m.End)
	}
}

// onBoot takes up the updates that the disk holds, in the order in which they came.
func (s *Server) onBoot(env *sim.Env) {
	s.env = env
	mended, ok := s.log.Open(env, "updates", func(payload []byte) error {
		u, err := decodeUpdate(payload)
		if err == nil {
			s.take(u)
		}
		return err
	})
	if !ok {
		return
	}
	if mended {
		env.Send(env.ID(), durable{s.log.End()})
	}
	env.Arm(exchangeDue{}, s.cfg.Exchange)
}

// onRequest answers a client now, or when this replica has applied what the client has seen.
func (s *Server) onRequest(m *Request) {
	w := waiting{m, s.env.ReplyTo()}
	if s.applied.Covers(m.Seen) {
		s.answer(w)
		return
	}
	s.env.Reached("replica behind its client")
	s.drop(m.ID.Client)
	s.waiting = append(s.waiting, w)
	s.env.Arm(overdue{m.ID.Client}, s.cfg.wait)
}

// drop takes a client's request out of those that wait. It has no other: a second one repeats the
// first or follows it.
func (s *Server) drop(client int) (dropped []waiting) {
	s.waiting = slices.DeleteFunc(s.waiting, func(w waiting) bool {
		if w.ID.Client == client {
			dropped = append(dropped, w)
		}
		return w.ID.Client == client
	})
	return dropped
}

// onOverdue refuses a request that has waited too long.
func (s *Server) onOverdue(m overdue) {
	for _, w := range s.drop(m.Client) {
		s.env.Reply(w.to, &Reply{Refused: true, Seen: s.applied})
	}
}

// answerWaiting answers the requests that this replica is no longer behind.
func (s *Server) answerWaiting() {
	for _, w := range slices.Clone(s.waiting) {
		if s.applied.Covers(w.Seen) {
			s.drop(w.ID.Client)
			s.env.Cancel(overdue{w.ID.Client})
			s.answer(w)
		}
	}
}

// answer carries out a request. A write that is known here already is a repetition.
func (s *Server) answer(w waiting) {
	var result *ops.Result
	switch {
	case w.Op.Kind.ReadOnly():
		result = s.get(w.Op.Key)
	case w.Time > 0:
		if w.ID.N > s.latest[w.ID.Client] {
			s.accept(w.Request)
		}
		result = &ops.Result{OK: true}
	}
	s.env.Reply(w.to, &Reply{Seen: s.applied, Time: s.time, Result: result})
}

func (s *Server) get(key string) *ops.Result {
	if u := s.data[key]; u != nil && u.Op.Kind == ops.Put {
		return &ops.Result{Value: u.Op.Value, Found: true}
	}
	return &ops.Result{}
}

// View shows what the replica has applied.
func (s *Server) View(v *sim.View) {
	v.Text("applied", fmt.Sprint([]int(s.applied)))
	v.Int("held", int64(len(s.held)))
	v.Int("keys", int64(len(s.data)))
}
