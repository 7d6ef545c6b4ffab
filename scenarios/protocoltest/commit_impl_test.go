package protocoltest_test

import (
	"slices"
	"time"

	"distsim/sim"
	"distsim/sim/history"
	"distsim/sim/history/ops"
)

const voteTimeout = 200 * time.Millisecond

type (
	begin struct {
		ID   history.ID
		Legs []ops.Leg
	}
	prepare begin
	ballot  struct {
		ID       history.ID
		Yes      bool
		Balances map[string]int64
	}
	decision struct {
		ID       history.ID
		Status   string
		Balances []int64
	}
	inquiry    struct{ ID history.ID }
	votesDue   inquiry
	inquiryDue inquiry
)

// coordinator persists every decision, and aborts what it has not decided before a crash.
type coordinator struct {
	bug     string
	owners  map[string]sim.NodeID
	disk    journal[decision]
	open    map[history.ID]*round
	decided map[history.ID]decision
}

type round struct {
	client   sim.ReplyTo
	legs     []ops.Leg
	balances []int64 // -1 until the leg's participant has voted
}

func (c *coordinator) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		c.open = map[history.ID]*round{}
		c.decided = map[history.ID]decision{}
		c.disk.open(env, func(d decision) { c.decided[d.ID] = d })
	case begin:
		c.onBegin(env, m)
	case ballot:
		c.onBallot(env, m)
	case votesDue:
		c.onVotesDue(env, m.ID)
	case inquiry:
		c.decide(env, decision{ID: m.ID, Status: "aborted"})
		env.Send(from, c.decided[m.ID])
	}
}

func (c *coordinator) onBegin(env *sim.Env, m begin) {
	if d, ok := c.decided[m.ID]; ok {
		env.Reply(env.ReplyTo(), d)
		return
	}
	c.open[m.ID] = &round{env.ReplyTo(), m.Legs, slices.Repeat([]int64{-1}, len(m.Legs))}
	for _, id := range env.Servers() {
		if legs := c.share(id, m.Legs); len(legs) > 0 {
			env.Send(id, prepare{m.ID, legs})
		}
	}
	env.Arm(votesDue{m.ID}, voteTimeout)
}

func (c *coordinator) onBallot(env *sim.Env, m ballot) {
	r := c.open[m.ID]
	if r == nil || !m.Yes {
		c.decide(env, decision{ID: m.ID, Status: "aborted"})
		return
	}
	for i, leg := range r.legs {
		if balance, ok := m.Balances[leg.Account]; ok {
			r.balances[i] = balance
		}
	}
	if !slices.Contains(r.balances, -1) {
		c.decide(env, decision{m.ID, "committed", r.balances})
	}
}

func (c *coordinator) onVotesDue(env *sim.Env, id history.ID) {
	if c.bug == "silence means yes" {
		c.decide(env, decision{id, "committed", c.open[id].balances})
	}
	c.decide(env, decision{ID: id, Status: "aborted"})
}

// decide does nothing if the transaction is decided.
func (c *coordinator) decide(env *sim.Env, d decision) {
	if _, ok := c.decided[d.ID]; ok {
		return
	}
	c.decided[d.ID] = d
	c.disk.write(d, c.bug != "unsynced decision")
	r := c.open[d.ID]
	if r == nil {
		return
	}
	delete(c.open, d.ID)
	env.Cancel(votesDue{d.ID})
	env.Reply(r.client, d)
	for _, id := range env.Servers() {
		if len(c.share(id, r.legs)) > 0 {
			env.Send(id, d)
		}
	}
}

func (c *coordinator) share(id sim.NodeID, legs []ops.Leg) []ops.Leg {
	return slices.DeleteFunc(slices.Clone(legs), func(leg ops.Leg) bool { return c.owners[leg.Account] != id })
}

// participant votes no if an account is locked.
type participant struct {
	bug      string
	balances map[string]int64
	disk     journal[branch]
	branches map[history.ID]branch
	locked   map[string]bool
}

type branch struct {
	ID     history.ID
	Status string
	Legs   []ops.Leg
}

func (p *participant) Step(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case sim.Boot:
		p.branches = map[history.ID]branch{}
		p.locked = map[string]bool{}
		p.disk.open(env, func(b branch) { p.apply(env, b) })
	case prepare:
		p.onPrepare(env, from, m)
	case decision:
		p.finish(env, m.ID, m.Status)
	case inquiryDue:
		p.onInquiryDue(env, m)
	}
}

func (p *participant) onPrepare(env *sim.Env, from sim.NodeID, m prepare) {
	if _, known := p.branches[m.ID]; known && p.bug != "prepares twice" {
		return
	}
	after := map[string]int64{}
	for _, leg := range m.Legs {
		after[leg.Account] = p.balances[leg.Account] + leg.Amount
		if after[leg.Account] < 0 || p.locked[leg.Account] && p.bug != "no locks" {
			env.Send(from, ballot{ID: m.ID})
			return
		}
	}
	b := branch{m.ID, "prepared", m.Legs}
	p.apply(env, b)
	p.disk.write(b, p.bug != "unsynced prepare")
	env.Send(from, ballot{m.ID, true, after})
}

func (p *participant) onInquiryDue(env *sim.Env, m inquiryDue) {
	if p.bug == "unilateral abort" {
		p.finish(env, m.ID, "aborted")
		return
	}
	if p.bug == "unlocks in doubt" {
		clear(p.locked)
		return
	}
	env.Send(sim.Server(1), inquiry(m))
	if p.bug != "one inquiry" {
		env.Arm(m, 2*voteTimeout)
	}
}

func (p *participant) finish(env *sim.Env, id history.ID, status string) {
	if b := p.branches[id]; b.Status == "prepared" {
		b.Status = status
		p.apply(env, b)
		p.disk.write(b, true)
	}
}

func (p *participant) apply(env *sim.Env, b branch) {
	p.branches[b.ID] = b
	for _, leg := range b.Legs {
		p.locked[leg.Account] = b.Status == "prepared"
		if b.Status == "committed" {
			p.balances[leg.Account] += leg.Amount
		}
	}
	if b.Status == "prepared" {
		env.Arm(inquiryDue{b.ID}, 2*voteTimeout)
	} else {
		env.Cancel(inquiryDue{b.ID})
	}
}
