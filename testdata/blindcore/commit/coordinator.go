// Package commit is a bank on two-phase commit with presumed abort and no-wait locks.
// Its safety does not depend on clocks. Decisions are kept for ever, to answer late duplicates.
package commit

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"

	"example.com/blindcore/internal/bug"
	"example.com/blindcore/internal/journal"
)

const (
	voteTimeout  = 200 * time.Millisecond
	inquireEvery = 100 * time.Millisecond
)

type status string

const (
	prepared  status = "prepared"
	committed status = "committed"
	aborted   status = "aborted"
)

// Messages and timers.
type (
	begin struct {
		ID   history.ID
		Legs []ops.Leg
	}
	prepare begin
	vote    struct {
		ID       history.ID
		Yes      bool
		Balances []balance
	}
	decision struct {
		ID       history.ID
		Status   status
		Balances []int64 // in the order of the legs
	}
	inquire    struct{ ID history.ID }
	voteTimer  struct{ ID history.ID }
	doubtTimer struct{ ID history.ID }
)

// ballot is a transaction that is collecting votes.
type ballot struct {
	client   sim.ReplyTo
	legs     []ops.Leg
	voters   []sim.NodeID
	balances map[string]int64 // from the yes votes so far
}

type coordinator struct {
	journal journal.Journal[decision]
	owners  map[string]sim.NodeID
	open    map[history.ID]*ballot
	decided map[history.ID]decision
}

func newCoordinator(owners map[string]sim.NodeID) sim.Node {
	return &coordinator{owners: owners, open: map[history.ID]*ballot{}, decided: map[history.ID]decision{}}
}

func (c *coordinator) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		c.journal.Open(env, func(d decision) { c.decided[d.ID] = d })
	case begin:
		c.onBegin(env, m)
	case vote:
		c.onVote(env, m)
	case voteTimer:
		c.decide(env, decision{ID: m.ID, Status: aborted})
	case inquire:
		if c.open[m.ID] != nil {
			if bug.On("commit/inquiry-aborts-open") {
				env.Send(from, decision{ID: m.ID, Status: aborted})
			}
			return
		}
		if _, ok := c.decided[m.ID]; !ok { // lost in a crash; a retry must not revive it
			if bug.On("commit/abort-not-recorded") {
				env.Send(from, decision{ID: m.ID, Status: aborted})
				return
			}
			c.journal.Write(decision{ID: m.ID, Status: aborted})
		}
		env.Send(from, c.decided[m.ID])
	default:
		c.journal.Handle(m)
	}
}

func (c *coordinator) onBegin(env *sim.Env, m begin) {
	if d, ok := c.decided[m.ID]; ok {
		env.Reply(env.ReplyTo(), d)
		return
	}
	if b := c.open[m.ID]; b != nil {
		b.client = env.ReplyTo()
		return
	}
	b := &ballot{client: env.ReplyTo(), legs: m.Legs, balances: map[string]int64{}}
	c.open[m.ID] = b
	legs := map[sim.NodeID][]ops.Leg{}
	for _, leg := range m.Legs {
		owner := c.owners[leg.Account]
		if !slices.Contains(b.voters, owner) {
			b.voters = append(b.voters, owner)
		}
		legs[owner] = append(legs[owner], leg)
	}
	for _, voter := range b.voters {
		env.Send(voter, prepare{m.ID, legs[voter]})
	}
	env.Arm(voteTimer{m.ID}, voteTimeout)
}

func (c *coordinator) onVote(env *sim.Env, m vote) {
	b := c.open[m.ID]
	if b == nil {
		return
	}
	if !m.Yes {
		c.decide(env, decision{ID: m.ID, Status: aborted})
		return
	}
	for _, next := range m.Balances {
		b.balances[next.Account] = next.Amount
	}
	if len(b.balances) == len(b.legs) {
		d := decision{ID: m.ID, Status: committed}
		for _, leg := range b.legs {
			d.Balances = append(d.Balances, b.balances[leg.Account])
		}
		c.decide(env, d)
	}
}

// decide logs a decision and announces it once. A participant that misses it inquires.
func (c *coordinator) decide(env *sim.Env, d decision) {
	b := c.open[d.ID]
	delete(c.open, d.ID)
	env.Cancel(voteTimer{d.ID})
	c.journal.Write(d)
	for _, voter := range b.voters {
		env.Send(voter, d)
	}
	env.Reply(b.client, d)
}
