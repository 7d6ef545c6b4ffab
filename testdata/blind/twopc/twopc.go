// Package twopc is a bank whose accounts are spread over shards, with two-phase
// commit and presumed abort. The first server coordinates; the others are shards.
// A shard locks without waiting, and asks about transactions that stay in doubt.
package twopc

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"

	"example.com/blind/internal/bug"
	"example.com/blind/internal/simlog"
)

const (
	// Initial is the balance with which each account starts.
	Initial = 1000

	voteTimeout  = 150 * time.Millisecond
	inquireAfter = 60 * time.Millisecond
)

type (
	// A Request is executed at most once. Repeat it to learn its outcome.
	Request struct {
		ID   history.ID
		Legs []ops.Leg
	}
	// A Response has the new balances, or none if the transaction was aborted.
	Response struct{ Balances []int64 }

	prepare Request
	vote    struct {
		ID       history.ID
		Balances map[string]int64 // nil means no
	}
	decision struct {
		ID     history.ID
		Commit bool
	}
	inquiry  struct{ ID history.ID }
	votesDue struct{ ID history.ID }
	inDoubt  struct{ ID history.ID }
)

type record struct {
	Kind     string
	ID       history.ID
	Balances map[string]int64 `json:",omitempty"`
	Result   []int64          `json:",omitempty"`
}

var coordinator = sim.Server(1)

func shardOf(env *sim.Env, account string) sim.NodeID {
	return sim.Server(2 + int(account[len(account)-1])%(len(env.Servers())-1))
}

type transaction struct {
	legs     []ops.Leg
	replyTo  sim.ReplyTo
	shards   []sim.NodeID
	balances map[string]int64
}

// A Coordinator decides transactions.
type Coordinator struct {
	log       *simlog.Log
	begun     map[history.ID]bool
	committed map[history.ID][]int64
	active    map[history.ID]*transaction
}

// NewCoordinator returns a coordinator that has not booted yet.
func NewCoordinator() sim.Node {
	return &Coordinator{begun: map[history.ID]bool{}, committed: map[history.ID][]int64{}, active: map[history.ID]*transaction{}}
}

func (c *Coordinator) apply(r record) {
	switch r.Kind {
	case "begin":
		c.begun[r.ID] = true
	case "commit":
		c.committed[r.ID] = r.Result
	}
}

func (c *Coordinator) write(env *sim.Env, r record) {
	c.log.Append(env, r)
	c.log.Sync(env)
	c.apply(r)
}

// Step handles a message or a timer.
func (c *Coordinator) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		c.log = simlog.Open(env, c.apply)
	case Request:
		if c.begun[m.ID] {
			if c.active[m.ID] == nil {
				env.Reply(env.ReplyTo(), Response{c.committed[m.ID]})
			}
			return
		}
		c.write(env, record{Kind: "begin", ID: m.ID})
		t := &transaction{legs: m.Legs, replyTo: env.ReplyTo(), balances: map[string]int64{}}
		c.active[m.ID] = t
		for _, leg := range m.Legs {
			if shard := shardOf(env, leg.Account); !slices.Contains(t.shards, shard) {
				t.shards = append(t.shards, shard)
				env.Send(shard, prepare(m))
			}
		}
		env.Arm(votesDue{m.ID}, voteTimeout)
	case vote:
		t := c.active[m.ID]
		if t == nil {
			return
		}
		for _, leg := range t.legs {
			if balance, ok := m.Balances[leg.Account]; ok {
				t.balances[leg.Account] = balance
			}
		}
		if m.Balances == nil || len(t.balances) == len(t.legs) {
			c.decide(env, m.ID, m.Balances != nil)
		}
	case votesDue:
		c.decide(env, m.ID, false)
	case inquiry:
		if c.active[m.ID] == nil || bug.On("abort-while-voting") {
			env.Send(from, decision{m.ID, c.committed[m.ID] != nil})
		}
	}
}

func (c *Coordinator) decide(env *sim.Env, id history.ID, commit bool) {
	t := c.active[id]
	delete(c.active, id)
	env.Cancel(votesDue{id})
	announce := func() {
		for _, shard := range t.shards {
			env.Send(shard, decision{id, commit})
		}
	}
	if bug.On("commit-before-log") {
		announce()
	} else {
		defer announce()
	}
	var response Response
	if commit {
		for _, leg := range t.legs {
			response.Balances = append(response.Balances, t.balances[leg.Account])
		}
		c.write(env, record{Kind: "commit", ID: id, Result: response.Balances})
	}
	env.Reply(t.replyTo, response)
}

// A Shard keeps accounts.
type Shard struct {
	log      *simlog.Log
	balances map[string]int64
	prepared map[history.ID]map[string]int64
	finished map[history.ID]bool
	locks    map[string]bool
}

// NewShard returns a shard that has not booted yet.
func NewShard() sim.Node {
	return &Shard{
		balances: map[string]int64{},
		prepared: map[history.ID]map[string]int64{},
		finished: map[history.ID]bool{},
		locks:    map[string]bool{},
	}
}

func (s *Shard) apply(env *sim.Env, r record) {
	switch r.Kind {
	case "prepare":
		s.prepared[r.ID] = r.Balances
		for account := range r.Balances {
			s.locks[account] = true
		}
		env.Arm(inDoubt{r.ID}, inquireAfter)
	case "commit", "abort":
		for account, balance := range s.prepared[r.ID] {
			if r.Kind == "commit" {
				s.balances[account] = balance
			}
			delete(s.locks, account)
		}
		delete(s.prepared, r.ID)
		s.finished[r.ID] = true
		env.Cancel(inDoubt{r.ID})
	}
}

func (s *Shard) write(env *sim.Env, r record) {
	s.log.Append(env, r)
	s.log.Sync(env)
	s.apply(env, r)
}

// Step handles a message or a timer.
func (s *Shard) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		s.log = simlog.Open(env, func(r record) { s.apply(env, r) })
		if bug.On("locks-not-recovered") {
			clear(s.locks)
		}
	case prepare:
		if s.finished[m.ID] {
			return
		}
		if s.prepared[m.ID] == nil {
			s.prepare(env, m)
		}
		env.Send(coordinator, vote{m.ID, s.prepared[m.ID]})
	case decision:
		if s.prepared[m.ID] == nil {
			return
		}
		r := record{Kind: "abort", ID: m.ID}
		if m.Commit {
			r.Kind = "commit"
		}
		s.write(env, r)
	case inDoubt:
		env.Send(coordinator, inquiry(m))
		env.Arm(m, inquireAfter)
	}
}

// prepare locks this shard's accounts, unless one is locked or holds too little.
func (s *Shard) prepare(env *sim.Env, m prepare) {
	after := map[string]int64{}
	for _, leg := range m.Legs {
		if shardOf(env, leg.Account) != env.ID() {
			continue
		}
		balance, used := s.balances[leg.Account]
		if !used {
			balance = Initial
		}
		if s.locks[leg.Account] || balance+leg.Amount < 0 {
			return
		}
		after[leg.Account] = balance + leg.Amount
	}
	s.write(env, record{Kind: "prepare", ID: m.ID, Balances: after})
}
