package earned

import (
	"slices"
	"time"

	"distsim/faults"
	"distsim/nodes/wal"
	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/simtest"
)

// A flaw changes the server or the clients of any object.
type flaw string

const (
	correct       flaw = "correct"
	refusesAll    flaw = "refuses-everything"
	refusesWrites flaw = "refuses-writes"
	refusesReads  flaw = "refuses-reads"
	readsFirst    flaw = "reads-before-writes"
	oneClient     flaw = "serves-one-client"
	takeTurns     flaw = "clients-take-turns"
	ownKeys       flaw = "clients-have-own-keys"
	stops         flaw = "stops-at-restart"
	hidesLoss     flaw = "no-reads-after-restart"
	forgets       flaw = "forgets-at-restart" // the only one that is not safe
)

// A request stands for an operation of any object.
type request struct {
	ID    history.ID
	Key   string
	Write bool
	Audit bool
	Token int // of the lock that its client holds
}

// value is what a write writes. No other has the same.
func (r request) value() int { return 100*r.ID.Client + r.ID.N }

// A cell is the state of one key.
type cell struct {
	values []int // of all writes, with the current one
	holder int   // the token of a lock that is held
}

// last is the latest value, or 0.
func (c *cell) last() int {
	if len(c.values) == 0 {
		return 0
	}
	return c.values[len(c.values)-1]
}

// An object is a correct service for some checkers.
type object struct {
	input  func(r request) any
	output func(c *cell, r request) any // nil is a refusal

	keyed    bool // it has independent keys
	audited  bool // its checkers need final reads
	noReads  bool // it has only one kind of operation
	isLock   bool // a write takes the lock, or uses it; a read releases it
	fenced   bool // a holder may write
	revealed bool // the answer to a write shows the state, so it can be checked without a read

	comparesReads bool // its checker also demands that final reads agree, which needs no write
}

type reply struct {
	Output any
	Token  int
}

// server syncs each request before it answers, and gives a retry the same answer.
type server struct {
	object
	flaw    flaw
	disk    wal.Journal[request]
	cells   map[string]*cell
	replies map[history.ID]reply
}

func (s *server) Step(env *sim.Env, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.cells, s.replies = map[string]*cell{}, map[history.ID]reply{}
		s.disk.Open(env, "log", s.apply)
		if s.flaw == forgets || s.flaw == hidesLoss {
			clear(s.cells)
		}
	case request:
		if _, known := s.replies[m.ID]; !known && !s.refuses(m, env.Incarnation() > 1) {
			s.disk.Save(m)
			s.apply(m)
		}
		env.Reply(env.ReplyTo(), s.replies[m.ID])
	}
}

func (*server) View(v *sim.View) { v.Text("role", "leader") }

func (s *server) refuses(r request, restarted bool) bool {
	switch s.flaw {
	case refusesWrites:
		return r.Write
	case refusesReads:
		return !r.Write
	case oneClient:
		return r.ID.Client > 1 && !r.Audit
	case stops:
		return restarted
	case hidesLoss:
		return restarted && !r.Write
	}
	return s.flaw == refusesAll
}

func (s *server) apply(r request) {
	if s.cells[r.Key] == nil {
		s.cells[r.Key] = &cell{}
	}
	c, token := s.cells[r.Key], 0
	switch {
	case !r.Write:
		c.holder = 0
	case !s.isLock:
		c.values = append(slices.Clip(c.values), r.value())
	case c.holder == 0:
		c.values = append(slices.Clip(c.values), r.value())
		c.holder, token = len(c.values), len(c.values)
	default:
		token = r.Token
	}
	r.Token = token
	s.replies[r.ID] = reply{s.output(c, r), token}
}

const (
	clients    = 3
	operations = 8 // of each
)

// config restarts the server while the clients work. It has as few seeds as a summary needs to name a gap.
func (o object) config(f flaw, judge simtest.Judge) simtest.Config {
	cfg := simtest.Config{Seeds: 10, Judge: judge, Chaos: time.Second, Quiet: time.Second}
	cfg.Net.Latency = sim.Uniform(time.Millisecond, 3*time.Millisecond)
	cfg.Script = []faults.Entry{{Fault: faults.Crash{Target: faults.On(sim.Server(1))}, At: sim.Time(25 * time.Millisecond), For: time.Millisecond}}
	if o.isLock && f == refusesReads { // a run has only one release
		cfg.Seeds = 20
	}
	if o.audited {
		cfg.Settle = -1
		cfg.Audit = sim.Go(func(p *sim.Proc) { o.audit(p, f) })
	}
	return cfg
}

func (o object) build(f flaw) func(*sim.World) {
	return func(w *sim.World) {
		w.AddServer(func() sim.Node { return &server{object: o, flaw: f} })
		for range clients {
			w.AddClient(sim.Go(func(p *sim.Proc) { o.work(p, f) }))
		}
	}
}

func keyOf(client int, f flaw) string {
	if f == ownKeys {
		return "k" + sim.Client(client).String()
	}
	return "k"
}

func (o object) work(p *sim.Proc, f flaw) {
	client, token := p.ID().Ordinal(), 0
	if f == takeTurns {
		p.Sleep(time.Duration(client-1) * 200 * time.Millisecond)
	}
	for n := 0; n < operations || token > 0; n++ {
		r := request{ID: p.NextOp(), Key: keyOf(client, f), Write: o.noReads || p.Chance("write", 500_000), Token: token}
		p.Sleep(p.Duration("think", sim.Uniform(0, 4*time.Millisecond)))
		switch {
		case o.isLock:
			r.Write = token == 0 || r.Write && o.fenced
		case f == readsFirst:
			r.Write = n >= operations/2
		}
		if f == readsFirst && n == operations/2 {
			p.Sleep(200 * time.Millisecond)
		}
		token = o.do(p, r)
		if f == refusesReads && o.isLock && !r.Write { // it cannot give the lock back
			return
		}
	}
}

// audit reads each key twice, or takes each lock.
func (o object) audit(p *sim.Proc, f flaw) {
	for _, key := range slices.Compact([]string{keyOf(1, f), keyOf(2, f), keyOf(3, f)}) {
		token := o.do(p, request{ID: p.NextOp(), Key: key, Write: o.isLock, Audit: true})
		if token > 0 || !o.isLock {
			o.do(p, request{ID: p.NextOp(), Key: key, Token: token, Audit: true})
		}
	}
}

// do retries until it has an answer, and returns the token that the client then holds.
func (o object) do(p *sim.Proc, r request) (token int) {
	op := p.Invoke(r.ID, o.input(r))
	for {
		answer, ok := sim.Call[reply](p, sim.Server(1), r, 10*time.Millisecond)
		switch {
		case !ok:
		case answer.Output == nil:
			op.Failed("refused")
			return 0
		default:
			op.OK(answer.Output)
			return answer.Token
		}
	}
}
